/**
 * Derives theorems from two runs: a program whose claim holds on the ADO, and a protocol that refines the ADO.
 * `verdicts/README.md` gives the argument, and `docs/reference/composition.md` its conditions.
 */

import { unrequestedFaultNames } from "../../modelling/model/generated-parts.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import type { Model } from "../../modelling/model/model.ts";
import { isAdoSpecification } from "../../specifications/refine/refines-ado.ts";
import type { Proof } from "./proof.ts";
import type { Run } from "./run.ts";

export interface ComposedTheorem {
  /** The targets of the program's run and the protocol's run. */
  readonly program: string;
  readonly protocol: string;
  /** The conclusion, valid within the bounds of both runs. */
  readonly theorem: string;
  /** Bounds and fault budgets of the program. */
  readonly bounds: { readonly [name: string]: number };
  /** Bounds and fault budgets of the protocol, for the cluster of each object. */
  readonly clusterBounds: { readonly [name: string]: number };
  /** Set if the program is proved: its bounds and faults that may have any value. */
  readonly free?: readonly string[];
  /** Likewise for the protocol. */
  readonly clusterFree?: readonly string[];
  /** Set if the program sends requests, and its run had none that arrives late. */
  readonly assumesNoLateRequests?: true;
}

/** A run, and its model's role in a composed theorem. */
export interface RunWithCompositionRole {
  readonly run: Run;
  readonly composes: Model["composes"];
  /** Names of the properties that say that it refines the ADO. */
  readonly refinements: readonly string[];
  /** Whether the model has the fault `late`, and the run does not try it. */
  readonly omitsLateRequests?: boolean;
}

export function runWithCompositionRole(instance: Instance, run: Run): RunWithCompositionRole {
  const { model, properties, budgets } = instance;
  const refinements = properties.flatMap(([name, property]) =>
    property.kind === "refines" && isAdoSpecification(property.specification) ? [name] : [],
  );
  const omitsLateRequests = budgets.late === 0 || unrequestedFaultNames(instance).includes("late");
  return { run, composes: model.composes, refinements, omitsLateRequests };
}

/** Pairs every program with every protocol, in run order. Skips runs that prove nothing on their own. */
export function composedTheorems(parts: readonly RunWithCompositionRole[]): ComposedTheorem[] {
  const sound = parts.filter(({ run }) => isComplete(run));
  const programs = sound.filter(({ composes, run }) => composes === "program" && actsOnPushes(run));
  const protocols = sound.filter((part) => part.composes === "protocol" && isRefinement(part));
  return programs.flatMap(({ run: program, omitsLateRequests }) =>
    protocols.map(({ run: protocol }) => ({
      program: program.target,
      protocol: protocol.target,
      theorem: `${program.theorem}${callsOf(program)}, over ${protocol.target}`,
      bounds: fixedIn(program),
      clusterBounds: fixedIn(protocol),
      ...(program.proof && { free: freeIn(program.proof) }),
      ...(protocol.proof && { clusterFree: freeIn(protocol.proof) }),
      ...(omitsLateRequests && { assumesNoLateRequests: true as const }),
    })),
  );
}

function fixedIn({ bounds, faults, proof }: Run): ComposedTheorem["bounds"] {
  if (proof === undefined) return { ...bounds, ...faults };
  const absent = Object.keys(faults).filter((name) => !proof.faults.includes(name));
  return { ...proof.fixed, ...Object.fromEntries(absent.map((name) => [name, 0])) };
}

/** A check has its workload in its theorem. */
const callsOf = ({ proof }: Run): string =>
  proof?.program ? `, with calls of ${proof.program.calls.join(", ")}` : "";

const freeIn = ({ free, faults }: Proof): string[] => [...free, ...faults];

/** A single client may use bare operations, but a proof for any number of clients then does not carry over. */
const actsOnPushes = ({ proof }: Run): boolean =>
  proof?.program?.isAtomic !== false || !proof.free.includes("clients");

function isComplete({ verdict, expected, vacuous, failure, theorem, simulation }: Run): boolean {
  const isClean = vacuous.length === 0 && failure === null && simulation === undefined;
  return verdict === "holds" && expected === "holds" && isClean && theorem !== null;
}

/** Does not require that the rounds sort to the published ADO; a separate property checks that. */
function isRefinement({ run, refinements }: RunWithCompositionRole): boolean {
  return run.properties.some(({ name, verdict }) => refinements.includes(name) && verdict === "holds");
}
