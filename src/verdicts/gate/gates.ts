/**
 * `gate` has what `muchado ci` requires of runs beyond the absence of violations. `config.ts` describes the configuration, and
 * `validate.ts` checks it. This file applies the gates of vacuity, coverage and pinned counts to a finished run. `certificate.ts`
 * compares a run with its certificate, and `mutants.ts` the runs of mutants with their expected results. `outcome.ts` sums all of it up
 * in an exit code, and `complaints.ts` lists it for the reporters.
 *
 * The module only judges data: `app/runner/suite` carries out the runs, and reads and writes their files. A gate never changes the verdict
 * of a run, so a run may hold and still fail a gate.
 */

import { hasOnlyKnownViolations, type Run } from "../judge/run.ts";
import { vacuityMessages } from "../judge/vacuity.ts";
import type { StateSpaceCounts } from "./config.ts";

export type QualityGate = "vacuity" | "coverage" | "counts" | "certificate" | "mutants";

export interface GateFailure {
  readonly gate: QualityGate;
  /** The index of the run; `null` if the failure is about no run. */
  readonly run: number | null;
  readonly message: string;
}

/** What the gates require of a run. */
export interface GateRequirements {
  readonly counts?: StateSpaceCounts;
  /** The minimum count of each action, fault and event. */
  readonly floor?: number;
  /** Minimum counts by name, which override `floor`. */
  readonly coverage?: { readonly [name: string]: number };
  /** The names of what cannot occur, and whose absence does not make the run vacuous. */
  readonly absent?: readonly string[];
}

/** Returns the run without its accepted vacuity, and the gates that it fails. Counts are checked only if the run is complete and passes. */
export function applyQualityGates(
  run: Run,
  demands: GateRequirements,
): { readonly run: Run; readonly failures: Omit<GateFailure, "run">[] } {
  const vacuous = run.vacuous.filter((sentence) => !isAccepted(sentence, demands.absent ?? []));
  const isComplete = run.verdict === "holds" || (hasOnlyKnownViolations(run) && run.limit === null);
  return {
    run: { ...run, vacuous },
    failures: [
      ...vacuous.map((message) => ({ gate: "vacuity", message }) as const),
      ...(isComplete
        ? [
            ...unexpectedOccurrences(run, demands),
            ...coverageFailures(run, demands),
            ...countFailures(run, demands),
          ]
        : []),
    ],
  };
}

function isAccepted(sentence: string, absent: readonly string[]): boolean {
  return absent.some((name) => Object.values(vacuityMessages).some((say) => say(name) === sentence));
}

function unexpectedOccurrences(
  { coverage, properties }: Run,
  { absent = [] }: GateRequirements,
): Omit<GateFailure, "run">[] {
  const seen: { readonly [name: string]: number } = {
    ...coverage.events,
    ...coverage.faults,
    ...coverage.actions,
  };
  const isWitnessed = (name: string): boolean =>
    properties.some(
      (result) => result.name === name && result.kind === "sometimes" && result.verdict === "holds",
    );
  return absent
    .filter((name) => (seen[name] ?? 0) > 0 || isWitnessed(name))
    .map((name) => ({ gate: "vacuity", message: `${name} is listed as absent, but occurred` }));
}

function coverageFailures(
  { coverage: { actions, faults, events } }: Run,
  demands: GateRequirements,
): Omit<GateFailure, "run">[] {
  const { floor = 0, coverage = {}, absent = [] } = demands;
  const seen = new Map(Object.entries({ ...events, ...faults, ...actions }));
  for (const name of Object.keys(coverage)) if (!seen.has(name)) seen.set(name, 0);
  return [...seen].flatMap(([name, count]) => {
    const least = Object.hasOwn(coverage, name) ? coverage[name]! : absent.includes(name) ? 0 : floor;
    if (count >= least) return [];
    return [
      { gate: "coverage" as const, message: `${name} happened ${count} times, at least ${least} expected` },
    ];
  });
}

function countFailures(run: Run, { counts = {} }: GateRequirements): Omit<GateFailure, "run">[] {
  return (["states", "transitions", "depth"] as const).flatMap((figure) => {
    const expected = counts[figure];
    if (expected === undefined || expected === run[figure]) return [];
    return [{ gate: "counts" as const, message: `${figure}: ${run[figure]}, expected ${expected}` }];
  });
}
