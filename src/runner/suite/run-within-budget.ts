/** Runs the searches of a suite within the budget that they share. */

import type { Budget } from "../../gate/config.ts";
import type { Run } from "../../verdict/run.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { callSeconds } from "../process/call-limit.ts";
import { carryOut, notBegun } from "../run/carry-out.ts";
import type { ProgressDisplay } from "../run/progress.ts";
import { type Job, schedule } from "../run/scheduler.ts";
import { Spending } from "./budget.ts";

export interface BudgetedRun {
  readonly plan: PlannedRun;
  readonly budget: Budget;
}

export interface BudgetOptions {
  readonly workers: number;
  /** For everything together. */
  readonly budget: Budget;
  readonly display: ProgressDisplay;
  /** Its abort is an interrupt. */
  readonly signal: AbortSignal;
}

/** Answers all runs in their order; one for which nothing is left is inconclusive without having begun. */
export async function* runWithinBudget(
  runs: readonly BudgetedRun[],
  { workers, budget: whole, display, signal }: BudgetOptions,
): AsyncGenerator<Run, void, undefined> {
  const spending = new Spending(whole);
  const jobs = runs.map(
    ({ plan, budget }): Job => ({
      plan,
      async carryOut(resources) {
        const { exhausted } = spending;
        if (exhausted !== undefined) return notBegun(plan, exhausted, workers);
        const options = { workers, limits: spending.limits(budget), stepSeconds: callSeconds() };
        const run = await carryOut(plan, options, resources);
        spending.add(run);
        return run;
      },
    }),
  );
  // What is left for one is known when those before it are done; and beside others, it takes longer.
  const isSequential =
    whole.states !== undefined ||
    [whole, ...runs.map(({ budget }) => budget)].some(({ seconds }) => seconds !== undefined);
  const { maxBytes } = spending.limits({});
  let begun = 0;
  for await (const run of schedule(jobs, { workers, isSequential, maxBytes, signal, display })) {
    begun++;
    yield run;
  }
  for (const { plan } of runs.slice(begun)) yield notBegun(plan, "interrupted", workers);
}
