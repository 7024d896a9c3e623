/** The results of runs that did not get through their stages. */

import { TimedOut } from "../../../search/explore/steps/within-time.ts";
import { runEndedByError, runStoppedBeforeSearch } from "../../../verdicts/judge/broken-run.ts";
import { blankProof } from "../../../verdicts/judge/proof.ts";
import type { Run, SearchLimitKind } from "../../../verdicts/judge/run.ts";
import type { RunPlan } from "../plan/plan-model.ts";
import { UsageError } from "../process/usage-error.ts";
import { Overdue } from "./overdue.ts";
import type { RunContext } from "./run-context.ts";

/** The result of a run whose stage has thrown.  @throws UsageError if that is the error */
export function runResultFromError(error: unknown, context: RunContext): Run {
  if (error instanceof UsageError) throw error;
  if (error instanceof TimedOut)
    return {
      ...unstartedRunResult(context.plan, "time", context.settings.workers),
      seconds: context.seconds,
    };
  const cause = error instanceof Error ? error.message : String(error);
  const message =
    error instanceof Overdue ? cause : `the ${context.plan.proof ? "proof" : "search"} broke off: ${cause}`;
  return runEndedByError(context.plan.instance, message, context.progress, context.circumstances());
}

/** The result of a planned run that a limit kept from beginning. */
export function unstartedRunResult(plan: RunPlan, limit: SearchLimitKind, workers: number): Run {
  const { instance, target, repeat, properties } = plan;
  return ensureProofField(
    runStoppedBeforeSearch(instance, limit, { target, repeat, properties, workers, seconds: 0 }),
    plan,
  );
}

/** Gives the result of a proof a blank `proof` if it has none, because the run ended before the solver was asked. */
export const ensureProofField = (run: Run, { proof }: RunPlan): Run =>
  proof ? { proof: blankProof(proof.scope), ...run } : run;
