/** The result of a run as data. All reports are derived from it. */

import type { RunAssumption } from "../../base/explanations/assumptions.ts";
import type { FailureBlame } from "../../modelling/model/blame.ts";
import type { Property } from "../../modelling/model/property.ts";
import type { GrowingField } from "../../search/explore/breadth-first/growing-field.ts";
import type { SweepSummary } from "../sweep/summary.ts";
import type { Finding } from "../trace/document-trace.ts";
import type { Trace } from "../trace/trace.ts";
import {
  EXIT_ERROR,
  EXIT_INCONCLUSIVE,
  EXIT_USAGE,
  EXIT_VACUOUS,
  EXIT_VIOLATED,
  gravestExitCode,
} from "./exit-codes.ts";
import type { Proof } from "./proof.ts";
import type { KnownViolationsSummary, Violation } from "./violations.ts";

/** State-space reductions: symmetry of interchangeable ids, symmetry of one role, dead values, and partial order. */
export const REDUCTIONS = ["symmetry", "roles", "dead", "order"] as const;
export type Reduction = (typeof REDUCTIONS)[number];
/** How options and configurations ask for reductions. `all` stands for those that suit the run. */
export type ReductionOptionValue = "none" | "all" | Reduction | `${"symmetry" | "roles"},${"dead" | "order"}`;

/** The property holds within the bounds, is violated, or was still undecided when the run stopped. */
export type Verdict = "holds" | "violated" | "inconclusive";

/** The limit that stopped a run. */
export type SearchLimitKind = "states" | "depth" | "time" | "memory" | "interrupted" | "runs";

/** Describes why an incomplete run ended. */
export function searchStopReasonText(limit: SearchLimitKind | null): string {
  switch (limit) {
    case "interrupted":
      return "interrupted";
    case "runs":
      return "all runs were done";
    case null:
      return "not finished";
    default:
      return `stopped at the limit of ${limit}`;
  }
}

export interface PropertyResult {
  readonly name: string;
  readonly kind: Property<unknown>["kind"];
  /** `vacuous` after a complete run with no witness for a `sometimes`, or in which a `leadsTo` was never triggered. */
  readonly verdict: Verdict | "vacuous";
  /** What is wrong, in a sentence; `null` where nothing is. */
  readonly why: string | null;
  /** For a violation of a built-in rule: what happened, with its values, and then what the rule demands. A line is a sentence or two. */
  readonly explanation?: readonly string[];
  /** The counterexample or witness. It is a shortest one, except with `order` and in simulations. */
  readonly trace: Trace | null;
  /** A caveat on the verdict, for example that the property applied to no state. */
  readonly remark?: string;
  /** The length of the trace, if `trace` is missing because the run stopped while building it. */
  readonly missingSteps?: number;
  /** Set if the property is violated, but only in known ways. */
  readonly isKnown?: true;
}

/** The results of a run that have a trace: at most one for each property. */
export function findingsOf(results: readonly PropertyResult[]): Finding[] {
  return results.flatMap(({ trace, verdict, ...result }) =>
    trace !== null && (verdict === "violated" || verdict === "holds") ? [{ ...result, verdict, trace }] : [],
  );
}

/** The traces of a run, and the bounds that they are of. A counterexample to induction has bounds of its own, and a sweep or inference faults too. */
export function tracesOf({ properties, violations, proof, bounds, faults, expected, sweep }: Run): {
  readonly findings: readonly (Finding & Partial<Pick<Violation, "id" | "bounds" | "faults" | "repeat">>)[];
  readonly bounds: Run["bounds"];
  readonly faults?: Run["faults"];
} {
  const counterexample = proof?.counterexample;
  if (counterexample)
    return { findings: [{ ...counterexample, isUnexpected: true }], bounds: counterexample.bounds };
  const findings =
    violations === undefined
      ? findingsOf(properties)
      : [
          ...findingsOfNew(violations, sweep !== undefined),
          ...findingsOf(properties.filter(({ verdict }) => verdict === "holds")),
        ];
  const isUnexpected = (proof ?? violations) !== undefined && expected === "holds";
  return {
    findings: isUnexpected ? findings.map((one) => ({ ...one, isUnexpected })) : findings,
    bounds,
    ...((sweep ?? proof) && { faults }),
  };
}

/** @param haveOwnBounds whether each may have been found by another check */
function findingsOfNew(violations: readonly Violation[], haveOwnBounds: boolean) {
  return violations.flatMap(
    ({ signature, isKnown, trace, bounds, faults, repeat, cause: _, ...violation }) => {
      if (isKnown || trace === null) return [];
      const place = haveOwnBounds && { bounds, faults, repeat };
      return [{ ...violation, ...place, name: signature.property, verdict: "violated" as const, trace }];
    },
  );
}

/** The properties left undecided when a search stopped at a violation. Omits the events of refinements. */
export function undecidedProperties({
  verdict,
  properties,
}: Pick<Run, "verdict" | "properties">): readonly string[] {
  if (verdict !== "violated") return [];
  const isEvent = (name: string): boolean =>
    properties.some((other) => other.kind === "refines" && name.startsWith(`${other.name}/`));
  return properties.flatMap((one) =>
    one.verdict === "inconclusive" && !isEvent(one.name) ? [one.name] : [],
  );
}

/** The tool or the model failed: an exception in an action or property, a body that broke its contract. */
export interface ToolOrModelFailure {
  readonly message: string;
  /** Which action or property is at fault, and how; absent if none is known to be. */
  readonly blame?: FailureBlame;
  /** `file:line:column` of the line that threw, or else of the declaration of the code at fault. */
  readonly place?: string;
  /** If an `.ado` program has run into an error: its place and message, its source line, and perhaps a hint. */
  readonly programError?: string;
  /** The step at fault and the state that it was taken in, where they are known. */
  readonly step: string | null;
  readonly state: object | null;
  /** The state's fields as a person reads them, each as `field: value`. */
  readonly fields: readonly string[] | null;
  /** The step labels of a shortest path to the state, if known. */
  readonly way: readonly string[] | null;
}

/** A failure with only a message. */
export const failureFromMessage = (message: string): ToolOrModelFailure => ({
  message,
  step: null,
  state: null,
  fields: null,
  way: null,
});

export interface Coverage {
  /** Steps by action. */
  readonly actions: { readonly [action: string]: number };
  /** Steps by fault. */
  readonly faults: { readonly [fault: string]: number };
  /** Steps by abstract event. */
  readonly events: { readonly [event: string]: number };
}

/** Statistics of a simulation. */
export interface SimulationFigures {
  readonly seed: number;
  readonly strategy: string;
  /** The maximum length of a run. */
  readonly maxSteps: number;
  /** Runs that were finished. */
  readonly runs: number;
  /** The number of the run that failed, for `--path`. */
  readonly failingRun: number | null;
  /** How long the trace was when it was found. */
  readonly stepsBeforeShrinking: number | null;
  /** Actions, faults, events and witnesses that never came up. */
  readonly unseen: readonly string[];
}

/** Statistics of a log validation. */
export interface LogFigures {
  /** Events that had to be explained. */
  readonly events: number;
  /** Events that the mapping ignores. */
  readonly others: number;
  readonly explained: number;
  /** Steps that the log does not show. */
  readonly filled: number;
}

/** The result of searching or simulating one model, as `--json` prints it. */
export interface Run {
  /** What the model is called on the command line. */
  readonly target: string;
  /** What a run that holds supports; `null` if the model does not say, or not all properties were checked. */
  readonly theorem: string | null;
  readonly bounds: { readonly [name: string]: number };
  /** The bounds that the run did without: it covers any value of each. Absent if there are none. */
  readonly unbounded?: readonly string[];
  /** How often each fault could happen. */
  readonly faults: { readonly [name: string]: number };
  /** The faults of a library that neither its model nor the run names, so that they never happened. Absent if there are none. */
  readonly otherFaults?: readonly string[];
  readonly workers: number;
  /** The reductions that were applied. */
  readonly reductions: readonly Reduction[];
  /** The groups of ids that were treated as interchangeable. */
  readonly interchangeable: readonly (readonly string[])[];
  /** The ids that were treated as interchangeable in some fields only, if any were. */
  readonly roles?: readonly { readonly ids: readonly string[]; readonly in: readonly string[] }[];
  /** Under dead-value reduction, the fields and messages that were reset where they are dead. */
  readonly dead?: readonly string[];
  /** How often the search began again, because a value that seemed dead was not. The figures are those of the last search. */
  readonly restarts?: number;
  /** What the verdict rests on that was tested and not proved, each as a sentence. Absent if there is nothing. */
  readonly assumptions?: readonly string[];
  /** The id and the summary of each of `assumptions`, in their order. */
  readonly assumed?: readonly RunAssumption[];
  /**
   * Says that `--reduce all` may help a run that was long or inconclusive, that it has found nothing, or why a symmetry was
   * given up. For a library, it names the most varied fields.
   */
  readonly reductionAdvice?: string;
  /** For each piece of code whose spelling may keep values from being dead: its place, and what to write. Absent if there is none. */
  readonly deadValueAdvice?: readonly string[];
  /** Whether whole states were compared; if not, the probability of a collision. */
  readonly exact: boolean;
  readonly collisionProbability: number;
  readonly verdict: Verdict;
  /** The expected verdict. A model that expects a violation fails without one. */
  readonly expected: "holds" | "violated";
  /** What cut the run short. */
  readonly limit: SearchLimitKind | null;
  /** In an inconclusive run, the fields that seem to drive the growth of the state space. Absent if there are none. */
  readonly growing?: readonly GrowingField[];
  /** Everything that should have occurred in a complete run but did not. Each entry weakens the verdict. */
  readonly vacuous: readonly string[];
  readonly failure: ToolOrModelFailure | null;
  readonly properties: readonly PropertyResult[];
  /** The model's default properties that the run has left out. Absent if there are none. */
  readonly uncheckedProperties?: readonly string[];
  /** The properties that `--skip` has left out. Absent if there are none. */
  readonly skipped?: readonly string[];
  /** Each distinct violation. Present only with `--all`, or if some violations are known or named as expected. */
  readonly violations?: readonly Violation[];
  /** Present only if a file has known violations of the target, or is to get them. */
  readonly known?: KnownViolationsSummary;
  /** Notes that accompany the verdict. */
  readonly remarks?: readonly string[];
  /** Doubts about the model itself, whatever the verdict is. Absent if there are none. */
  readonly warnings?: readonly string[];
  /** The bounds that a complete run used up: with larger ones there may be more to see. Absent where there are none. */
  readonly usedUp?: readonly string[];
  /** Fields that the claim reads but no step of a complete run changed. Absent if there are none. */
  readonly unchanged?: readonly string[];
  /** The number of distinct states. A simulation counts visits, including repeated ones. */
  readonly states: number;
  /** Enabled steps, including those that change nothing. A simulation counts those that it looked at. */
  readonly transitions: number;
  /** The length of the longest shortest path or, in a simulation, of the longest run. */
  readonly depth: number;
  /** Wall time since the threads started. A resumed run counts only the time since it resumed. */
  readonly seconds: number;
  /** Memory used by the states and the table, excluding the JavaScript heaps. */
  readonly bytes: number;
  readonly coverage: Coverage;
  /** Set if the result comes from a certificate that is still valid, so nothing was searched. */
  readonly isRecalled?: true;
  /** Present only for a log validation. */
  readonly log?: LogFigures;
  /** Present only for a simulation. */
  readonly simulation?: SimulationFigures;
  /** Present only for a proof. The figures above are then those of its search, and `holds` means proved. */
  readonly proof?: Proof;
  /**
   * Present only for a sweep. The other fields are then those of the check that is violated or has failed. Without one, the run
   * is inconclusive, and `bounds` and `faults` have only the fixed values.
   */
  readonly sweep?: SweepSummary;
  /** The command that repeats the run. */
  readonly repeat: string;
}

/** The combined exit code of several runs; the most severe wins. */
export function exitCodeOf(
  runs: readonly Run[],
  { inconclusive = "fail" }: { inconclusive?: "fail" | "warn" } = {},
): number {
  return gravestExitCode([
    ...(runs.some(({ failure }) => failure !== null) ? [EXIT_ERROR] : []),
    ...(runs.some(({ proof }) => proof?.verdict === "refused") ? [EXIT_USAGE] : []),
    ...(runs.some(isViolation) ? [EXIT_VIOLATED] : []),
    ...(runs.some(({ vacuous }) => vacuous.length > 0) ? [EXIT_VACUOUS] : []),
    ...(runs.some(isRunUndecided) && inconclusive === "fail" ? [EXIT_INCONCLUSIVE] : []),
  ]);
}

/** Whether a run is violated, but only in ways that are known. */
export const hasOnlyKnownViolations = ({ verdict, violations }: Run): boolean =>
  verdict === "violated" && violations !== undefined && violations.every(({ isKnown }) => isKnown);

/**
 * A sweep never ends with "holds", so its table is its answer, unless a suspicion is left. Known violations are an answer only if
 * the search was complete and has decided all else.
 */
export function isRunUndecided(run: Run): boolean {
  const { verdict, limit, properties, sweep } = run;
  if (hasOnlyKnownViolations(run))
    return limit !== null || properties.some((one) => one.verdict === "inconclusive");
  return verdict === "inconclusive" && (!sweep?.held.length || sweep.unconfirmed !== undefined);
}

/** What a report says of each violation that a sweep could not confirm. */
export const unconfirmedViolationTexts = ({ sweep }: Run): string[] =>
  (sweep?.unconfirmed ?? []).map(
    (command) => `a quick search has met a violation or a fault, but its check was stopped; run: ${command}`,
  );

/** The combined verdict of several runs. An expected violation counts as a pass. A known one does not, although its exit code is 0. */
export function verdictOf(runs: readonly Run[]): Verdict {
  if (runs.some(({ verdict, expected }) => verdict === "violated" && expected === "holds")) return "violated";
  return runs.some((run) => run.verdict === "inconclusive" || isRunUndecided(run)) ? "inconclusive" : "holds";
}

const isViolation = (run: Run): boolean =>
  run.verdict === "violated" && run.expected === "holds" && !hasOnlyKnownViolations(run);

/** Whether a run holds and also says something: it is not vacuous, and nothing failed. */
export function holdsNonVacuously({ verdict, vacuous, failure }: Run): boolean {
  return verdict === "holds" && vacuous.length === 0 && failure === null;
}
