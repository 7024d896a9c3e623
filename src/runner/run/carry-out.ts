/** Carries out one planned run, stage by stage. Every entry point reaches its verdicts through this file. */

import { auditBeforeSearch } from "../../explore/explore-briefly.ts";
import { withTheorem } from "../../verdict/blank-run.ts";
import { brokenRun, unbegunRun } from "../../verdict/broken-run.ts";
import { buildTraces } from "../../verdict/build-traces.ts";
import { checkLiveness } from "../../verdict/check-liveness.ts";
import { withPlace } from "../../verdict/failure-place.ts";
import { verdictOn } from "../../verdict/judge.ts";
import type { FinishedSearch } from "../../verdict/judge-properties.ts";
import type { Limit, Run } from "../../verdict/run.ts";
import { bareFailure } from "../../verdict/run.ts";
import type { Plan } from "../plan/plan-model.ts";
import type { Reducers } from "../plan/reductions.ts";
import { allowedReducers } from "../plan/reductions.ts";
import { UsageError } from "../process/usage-error.ts";
import { Overdue } from "./overdue.ts";
import type { Resources, RunSettings } from "./run-context.ts";
import { RunContext } from "./run-context.ts";
import { search } from "./search.ts";

/** Whatever breaks becomes the run's failure.  @throws UsageError if the run cannot resume its checkpoint */
export async function carryOut(plan: Plan, settings: RunSettings, resources: Resources): Promise<Run> {
  const context = new RunContext(plan, settings, resources);
  const run = await runStages(context)
    .catch((error) => brokenBy(error, context))
    .finally(() => context.close());
  return withPlace(withTheorem(run, plan.instance, plan.properties), plan);
}

async function runStages(context: RunContext): Promise<Run> {
  const found = audit(context) ?? (await search(context, chooseReductions(context)));
  const circumstances = context.circumstances(found.exploration.workers);
  const liveness = await context.finish(checkLiveness(found, circumstances), context.ending);
  const traces = await context.finish(buildTraces(found, circumstances), context.grace);
  const verdict = verdictOn(found, { liveness, traces }, circumstances);
  return settleFiles(context, found, verdict);
}

/**
 * Looks for the one mistake that a search would hide: a body that caches its answers. If there is one, the result stands for
 * the search. The rest of the audit needs reachable states, so each engine makes it at the end of its search.
 */
function audit({ plan, hasTimeForBriefSearch }: RunContext): FinishedSearch | undefined {
  return hasTimeForBriefSearch ? auditBeforeSearch(plan.instance) : undefined;
}

/** The reductions to search with, best first: symmetry is added where it pays, unless checkpoints fix the states. */
function chooseReductions({ plan, settings }: RunContext): Reducers[] {
  const { instance, properties, groups, order, canReduce } = plan;
  const asked = { groups, order };
  if (!canReduce || settings.checkpoints !== undefined) return [asked];
  const reduced = allowedReducers(instance, properties, ["symmetry"], asked);
  return reduced.groups.length > 0 ? [reduced, asked] : [asked];
}

/** Writes or removes the run's checkpoint. A problem with that or with the file of `--disk` fails the run. */
async function settleFiles(
  { disk, settings }: RunContext,
  { exploration }: FinishedSearch,
  run: Run,
): Promise<Run> {
  const problems = [disk?.failureOf(exploration.memory), await settings.checkpoints?.conclude(exploration)];
  const message = problems.filter((problem) => problem !== undefined).join("; ");
  return message === "" ? run : { ...run, failure: run.failure ?? bareFailure(message) };
}

function brokenBy(error: unknown, context: RunContext): Run {
  if (error instanceof UsageError) throw error;
  const cause = error instanceof Error ? error.message : String(error);
  const message = error instanceof Overdue ? cause : `the search broke off: ${cause}`;
  return brokenRun(context.plan.instance, message, context.progress, context.circumstances());
}

/** The result of a planned run that a limit kept from beginning. */
export function notBegun({ instance, target, repeat, properties }: Plan, limit: Limit, workers: number): Run {
  return unbegunRun(instance, limit, { target, repeat, properties, workers, seconds: 0 });
}
