/** Finds the functions that a model's steps run, by searching a copy of it with probes. */

import type { AnyNode } from "acorn";
import { addCoverageProbes } from "../../../verdicts/mutate/probes.ts";
import type { ModelScripts } from "./model-scripts.ts";
import type { MutantTrialSearch } from "./trial.ts";
import type { MutantTrialFactory, MutantTrialRunner } from "./trial-pool.ts";

/** The functions of a model's scripts that have run, by when they did. */
export interface FunctionCoverage {
  /** While the model was loaded, or its system was built. */
  readonly built: ReadonlySet<AnyNode>;
  /** In a step at the target's own bounds. */
  readonly stepped: ReadonlySet<AnyNode>;
  /** In a step at larger bounds or budgets. */
  readonly steppedBeyond: ReadonlySet<AnyNode>;
  /** Whether no other function can run at the target's own bounds. */
  readonly isComplete: boolean;
}

export const NO_COVERAGE: FunctionCoverage = {
  built: new Set(),
  stepped: new Set(),
  steppedBeyond: new Set(),
  isComplete: false,
};

export async function measureCoverage(
  files: ModelScripts,
  searches: { readonly own: readonly MutantTrialSearch[]; readonly beyond: readonly MutantTrialSearch[] },
  runTrials: MutantTrialRunner,
): Promise<FunctionCoverage> {
  const { texts, functions } = addCoverageProbes(files.scripts);
  const newMarks = () => new Uint8Array(new SharedArrayBuffer(functions.length));
  const building = newMarks();
  const own = newMarks();
  const beyond = newMarks();
  // A trial ends at its first failure, so each search is a trial of its own.
  const marking =
    (stepping: Uint8Array) =>
    (search: MutantTrialSearch): MutantTrialFactory =>
    async () => ({
      variant: { kind: "probed", module: await files.bundle(texts), marks: { building, stepping } },
      searches: [{ ...search, properties: [], isBeyond: false }],
    });
  const trials = [...searches.own.map(marking(own)), ...searches.beyond.map(marking(beyond))];
  const results = await runTrials(trials, "searches for the code that steps run");
  const marked = (marks: Uint8Array) => new Set(functions.filter((_, probe) => marks[probe] === 1));
  return {
    built: marked(building),
    stepped: marked(own),
    steppedBeyond: marked(beyond),
    isComplete: results
      .slice(0, searches.own.length)
      .every((result) => result?.kind === "passed" && result.cutOff.length === 0),
  };
}
