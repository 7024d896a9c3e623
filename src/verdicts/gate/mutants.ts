/** Compares the runs of mutants with their expected results. */

import { assignmentsText } from "../../modelling/model/assignments.ts";
import type { Mutant, PinnedRun } from "../../modelling/model/catalog.ts";
import type { Run } from "../judge/run.ts";

/** A mutant with its runs: first at the bounds where it should be caught, then at smaller ones where it should not. */
export interface MutantWithRuns {
  readonly mutant: Mutant;
  readonly runs: readonly { readonly at: PinnedRun; readonly run: Run }[];
}

export type MutantResult = "killed" | "survives" | "inconclusive" | "failed";

export function mutantResultOf({ verdict, failure }: Run): MutantResult {
  if (failure !== null) return "failed";
  return verdict === "violated" ? "killed" : verdict === "holds" ? "survives" : "inconclusive";
}

/** A message for each run whose result is not the expected one. Runs that failed or were cut short do not count. */
export function unexpectedMutantRunMessages({ mutant, runs }: MutantWithRuns): string[] {
  return runs.flatMap(({ at, run }, i) => {
    const expected: MutantResult = i === 0 && mutant.survives === undefined ? "killed" : "survives";
    const fate = mutantResultOf(run);
    return fate === expected || fate === "inconclusive" || fate === "failed"
      ? []
      : [`${mutant.model.name} at ${showBounds(at)}: ${fate}, expected ${expected}`];
  });
}

/** `nodes=3, crash=1` */
export function showBounds({ bounds = {}, faults = {} }: PinnedRun): string {
  return assignmentsText({ ...bounds, ...faults }) || "its default bounds";
}
