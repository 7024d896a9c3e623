/** Lists the mutants of a file, and builds none of them yet. The file itself is only read. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { clientCodeOf } from "../../../modelling/model/generated-parts.ts";
import { displayPath } from "../../../modelling/model/stack.ts";
import type { TheoremLoadArguments } from "../../../systems/language/theorem/load-theorem.ts";
import type { UnmutatedCode } from "../../../verdicts/gate/generated-mutants.ts";
import {
  describeMutation,
  type Mutation,
  type MutationDescription,
  mutatedText,
  sourcePlaceAtOffset,
} from "../../../verdicts/mutate/mutation.ts";
import { programMutations } from "../../../verdicts/mutate/program-mutations.ts";
import {
  clientMutations,
  scriptMutations,
  unexecutedFunctions,
  unmutatedFunctions,
} from "../../../verdicts/mutate/script-mutations.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { FunctionCoverage } from "./measure-coverage.ts";
import { isScriptName, type ModelScripts, parseScripts } from "./model-scripts.ts";
import type { ModelVariant } from "./mutant-models.ts";

export interface ListedMutant {
  readonly shown: MutationDescription;
  /** Whether the run of the plan with this index can reach the change. */
  isReachedBy(plan: number): boolean;
  /** Whether no step at the target's own bounds and budgets runs the changed code. Larger ones may still catch it. */
  readonly isDormant: boolean;
  build(): Promise<ModelVariant>;
}

export interface MutantList {
  /** In the order of the source. */
  readonly mutants: readonly ListedMutant[];
  readonly unchanged: readonly UnmutatedCode[];
}

/** @param sources the theorem of each plan */
export function listProgramMutants(sources: readonly TheoremLoadArguments[]): MutantList {
  const { program } = sources[0]!;
  const theorems = program.declarations.flatMap((one) =>
    one.kind === "theorem" && sources.some(({ name }) => name === one.name.text) ? one : [],
  );
  const mutants = programMutations(program, theorems).map(
    (mutation): ListedMutant => ({
      shown: describeMutation(mutation),
      isReachedBy: (plan) => mutation.theorems.includes(sources[plan]!.name),
      isDormant: false,
      build: async () => ({ kind: "program", program, mutation }),
    }),
  );
  return { mutants, unchanged: [] };
}

export function listScriptMutants(
  plans: readonly PlannedRun[],
  files: ModelScripts,
  { built, stepped, steppedBeyond, isComplete }: FunctionCoverage,
): MutantList {
  const { scripts, unparsed } = files;
  const enabled = plans.flatMap(({ instance }) => instance.transitions.map(({ name }) => name));
  const faults = plans.flatMap(({ instance }) => Object.keys(instance.budgets));
  const steps = { names: [...enabled, ...faults], functions: new Set([...stepped, ...steppedBeyond]) };
  const run = new Set([...built, ...stepped]);
  const idle = isComplete ? scripts.flatMap(({ tree }) => unexecutedFunctions(tree, run)) : [];
  const keyOf = ({ source, start }: Mutation): string => `${source.file}:${start}`;
  const active = new Set(scriptMutations(scripts, { names: enabled, functions: stepped }, idle).map(keyOf));
  const mutants = scriptMutations(scripts, steps).map(
    (mutation): ListedMutant => ({
      shown: { ...describeMutation(mutation), file: displayPath(mutation.source.file) },
      isReachedBy: () => true,
      isDormant: !active.has(keyOf(mutation)),
      build: async () => ({
        kind: "script",
        module: await files.bundle(new Map([[mutation.source.file, mutatedText(mutation)]])),
      }),
    }),
  );
  const unchanged = [
    ...unparsed.map((source) => ({ ...sourcePlaceAtOffset(source, 0), why: "not parsed" as const })),
    ...unmutatedFunctions(scripts, steps, built).map((place) => ({ ...place, why: "not run" as const })),
  ];
  return { mutants, unchanged: unchanged.map((one) => ({ ...one, file: displayPath(one.file) })) };
}

/** The mutants of the code that the clients of these plans run. The files of the models, with their services and properties, stay as they are. */
export function listClientMutants(plans: readonly PlannedRun[]): MutantList {
  const codes = plans.map(({ instance }) => clientCodeOf(instance)!);
  const parsed = codes.map((code) => parseScripts([...code.texts()].filter(([file]) => isScriptName(file))));
  // Plans share a mutation only if they have the same text of its file, which their option `replace` may change.
  const found = new Map<string, { readonly mutation: Mutation; readonly plans: number[] }>();
  for (const [plan, { scripts }] of parsed.entries())
    for (const { mutation, isCalled } of clientMutations(scripts, codes[plan]!.operations)) {
      const one = getOrCreate(found, JSON.stringify(mutation), () => ({ mutation, plans: [] }));
      if (isCalled) one.plans.push(plan);
    }
  const mutants = [...found.values()].map(
    ({ mutation, plans: reaching }): ListedMutant => ({
      shown: { ...describeMutation(mutation), file: displayPath(mutation.source.file) },
      isReachedBy: (plan) => reaching.includes(plan),
      isDormant: false,
      build: async () => ({
        kind: "client",
        texts: new Map([[mutation.source.file, mutatedText(mutation)]]),
      }),
    }),
  );
  const unparsed = new Map(parsed.flatMap((one) => one.unparsed.map((source) => [source.file, source])));
  const unchanged = [...unparsed.values()].map((source) => ({
    ...sourcePlaceAtOffset(source, 0),
    file: displayPath(source.file),
    why: "not parsed" as const,
  }));
  return { mutants, unchanged };
}
