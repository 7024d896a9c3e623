/** The result of `muchado mutants --generate` as data, with its exit code. */

import type { Assignments } from "../../modelling/model/assignments.ts";
import { EXIT_INCONCLUSIVE, EXIT_INTERRUPTED, EXIT_VIOLATED, gravestExitCode } from "../judge/exit-codes.ts";
import { exitCodeOf, holdsNonVacuously, type Run, searchStopReasonText } from "../judge/run.ts";
import type { MutationDescription, SourcePlace } from "../mutate/mutation.ts";

export interface MutationTestResult {
  readonly target: string;
  /** The checks of the unchanged target. Unless all of them pass, there are no mutants. */
  readonly runs: readonly Run[];
  readonly mutants: readonly GeneratedMutant[];
  /** The larger bounds at which no mutant was tried, because the target itself fails there. Absent if none is known. */
  readonly failingBeyond?: readonly MutantKillingCheck[];
  /** The code of a model that has no mutants, apart from properties and what builds the model. Absent if there is none. */
  readonly unchanged?: readonly UnmutatedCode[];
  /** Present if the steps call compiled code or a library behind a harness, which has no mutants. */
  readonly hasForeignCode?: true;
  /** What ended the work before every mutant was tried. */
  readonly limit: "time" | "interrupted" | null;
  readonly seconds: number;
  /** The command that repeats it. */
  readonly repeat: string;
}

/**
 * - `caught`: the check fails at the target's own bounds.
 * - `caught beyond`: it passes there, and fails at larger bounds at which the target itself does not.
 * - `survives`: it passes there, and complete searches at larger bounds find nothing.
 * - `not called`: no call, action or fault of the check leads to the changed code.
 * - `undecided`: nothing catches it, but a search was cut off, at the target's bounds or at larger ones.
 * - `not tried`: a limit came first.
 */
export type MutantFate = "caught" | "caught beyond" | "survives" | "not called" | "undecided" | "not tried";

export interface GeneratedMutant extends MutationDescription {
  readonly fate: MutantFate;
  readonly caught: MutantKillingCheck | null;
  /** The searches that leave it undecided. Absent for any other fate. */
  readonly cutOff?: readonly UndecidedMutantSearch[];
}

/** A search of a mutant that has no answer: it reached a limit, or ended with an error at larger bounds. */
export interface UndecidedMutantSearch extends Pick<MutantKillingCheck, "target" | "raised"> {
  /** How many states it had found. Absent unless it has reached its own limit of states or memory. */
  readonly states?: number;
}

/** A function that no step was seen to run, or a file with syntax that only the bundler knows. */
export interface UnmutatedCode extends SourcePlace {
  readonly why: "not run" | "not parsed";
}

/** The check that a mutant fails, or the target itself at larger bounds. */
export interface MutantKillingCheck {
  /** The model or theorem, as `muchado check` takes it. */
  readonly target: string;
  /** The violated property; or else `vacuous`, `error` or `endless`. */
  readonly by: string;
  readonly bounds: Assignments;
  readonly faults: Assignments;
  /** The one bound or fault that was raised, if any. */
  readonly raised: RaisedBound | null;
}

export interface RaisedBound {
  readonly name: string;
  readonly isFault: boolean;
  readonly from: number;
  readonly to: number;
}

/** A survivor alone fails nothing, since its change may be harmless. One that larger bounds catch shows that the bounds are too small. */
export function mutationTestExitCode(all: readonly MutationTestResult[]): number {
  if (all.some(({ limit }) => limit === "interrupted")) return EXIT_INTERRUPTED;
  return gravestExitCode(
    all.flatMap(({ runs, mutants, limit }) => [
      exitCodeOf(runs),
      mutants.some(({ fate }) => fate === "caught beyond") ? EXIT_VIOLATED : 0,
      limit === null ? 0 : EXIT_INCONCLUSIVE,
    ]),
  );
}

/** `survives at times=3, caught at times=4` */
export const caughtAtLargerBoundText = ({ name, from, to }: RaisedBound): string =>
  `survives at ${name}=${from}, caught at ${name}=${to}`;

/** Why a suite does not accept the result, a sentence for each reason. */
export function mutationTestFailures({ target, runs, mutants, limit, repeat }: MutationTestResult): string[] {
  if (limit !== null) return [`the mutants of ${target} were not all tried: ${searchStopReasonText(limit)}`];
  if (!runs.every(holdsNonVacuously))
    return [`${target} has no mutants, since it does not pass itself; run: ${repeat}`];
  return mutants.flatMap(({ file, line, column, kind, caught }) =>
    caught?.raised
      ? `${file}:${line}:${column}: ${kind}: ${caughtAtLargerBoundText(caught.raised)}; run: ${repeat}`
      : [],
  );
}
