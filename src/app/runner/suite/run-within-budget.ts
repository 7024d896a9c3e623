/** Runs the searches of a suite within the budget that they share. */

import type { Budget } from "../../../verdicts/gate/config.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { modelCallTimeoutSeconds } from "../process/call-limit.ts";
import { executeRunPlan } from "../run/carry-out.ts";
import type { ProgressDisplay } from "../run/progress.ts";
import { type RunJob, scheduleJobs } from "../run/scheduler.ts";
import { unstartedRunResult } from "../run/unfinished-runs.ts";
import { importAndRunSweep } from "../sweep/sweep-lazily.ts";
import { BudgetTracker } from "./budget.ts";

export interface BudgetedRun {
  readonly plan: PlannedRun;
  readonly budget: Budget;
}

export interface BudgetOptions {
  readonly workers: number;
  /** The budget of all runs together. */
  readonly budget: Budget;
  /** Whether proofs ask the solver again what it has answered before. */
  readonly isFresh?: boolean;
  readonly display: ProgressDisplay;
  /** Aborted by an interrupt. */
  readonly signal: AbortSignal;
}

/** Yields the results in order. A run for which no budget is left does not begin, and is inconclusive. */
export async function* runWithinBudget(
  runs: readonly BudgetedRun[],
  { workers, budget: whole, isFresh = false, display, signal }: BudgetOptions,
): AsyncGenerator<Run, void, undefined> {
  const tracker = new BudgetTracker(whole);
  const jobs = runs.map(
    ({ plan, budget }): RunJob => ({
      plan,
      async carryOut(resources) {
        const { exhausted } = tracker;
        if (exhausted !== undefined) return unstartedRunResult(plan, exhausted, workers);
        const limits = {
          ...tracker.limits(budget),
          pastViolations: plan.known?.source?.file.accepts === true,
        };
        const options = { workers, isFresh, limits, stepSeconds: modelCallTimeoutSeconds() };
        const run = await (plan.sweep === undefined ? executeRunPlan : importAndRunSweep)(
          plan,
          options,
          resources,
        );
        tracker.add(run);
        return run;
      },
    }),
  );
  // A run's remaining budget is known only after the earlier runs, and parallel runs would slow it down. A proof uses all workers.
  const isSequential =
    whole.states !== undefined ||
    runs.some(({ plan }) => plan.proof !== undefined) ||
    [whole, ...runs.map(({ budget }) => budget)].some(({ seconds }) => seconds !== undefined);
  const { maxBytes } = tracker.limits({});
  let begun = 0;
  for await (const run of scheduleJobs(jobs, { workers, isSequential, maxBytes, signal, display })) {
    begun++;
    yield run;
  }
  for (const { plan } of runs.slice(begun)) yield unstartedRunResult(plan, "interrupted", workers);
}
