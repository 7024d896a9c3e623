/** The result of `muchado ci` as data, with its overall verdict and exit code. */

import { EXIT_ERROR, EXIT_INCONCLUSIVE, EXIT_VACUOUS, gravestExitCode } from "../judge/exit-codes.ts";
import { exitCodeOf, type Run, type Verdict, verdictOf } from "../judge/run.ts";
import type { GateFailure } from "./gates.ts";
import type { MutationTestResult } from "./generated-mutants.ts";
import { type MutantWithRuns, mutantResultOf } from "./mutants.ts";

export interface SuiteOutcome {
  readonly tool: { readonly name: string; readonly version: string };
  readonly verdict: Verdict;
  readonly exitCode: number;
  readonly runs: readonly Run[];
  readonly mutants: readonly MutantWithRuns[];
  /** Absent if the configuration generates no mutants. */
  readonly generated?: readonly MutationTestResult[];
  /** The gates that failed. A run may hold and still fail a gate. */
  readonly failures: readonly GateFailure[];
  /** Files of the certificates that were written. */
  readonly certified: readonly string[];
}

/** The exit code of runs, mutants and gates together: the most severe one. */
export function outcomeExitCode({
  runs,
  mutants,
  failures,
}: Pick<SuiteOutcome, "runs" | "mutants"> & { readonly failures: readonly unknown[] }): number {
  const fates = mutants.flatMap((tried) => tried.runs.map(({ run }) => mutantResultOf(run)));
  const codes = [exitCodeOf(runs)];
  if (fates.includes("failed")) codes.push(EXIT_ERROR);
  if (failures.length > 0) codes.push(EXIT_VACUOUS);
  if (fates.includes("inconclusive")) codes.push(EXIT_INCONCLUSIVE);
  return gravestExitCode(codes);
}

/** The verdict of all runs and mutants. A killed mutant does not count as a violation. */
export function outcomeVerdict({ runs, mutants }: Pick<SuiteOutcome, "runs" | "mutants">): Verdict {
  const verdict = verdictOf(runs);
  const isCut = runsIncludingMutants({ runs: [], mutants }).some((run) => run.verdict === "inconclusive");
  return verdict === "holds" && isCut ? "inconclusive" : verdict;
}

/** All runs, those of mutants included. */
export function runsIncludingMutants({ runs, mutants }: Pick<SuiteOutcome, "runs" | "mutants">): Run[] {
  return [...runs, ...mutants.flatMap((tried) => tried.runs.map(({ run }) => run))];
}
