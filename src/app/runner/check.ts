/**
 * `runner` is the library below every entry point: it loads targets, plans and carries out their runs, and reads and writes their files.
 * This file checks named targets in this process. `plan/plan.ts` loads each target (`targets/`) and makes a *plan* of it: the instance,
 * its properties and its reductions. `run/run-jobs.ts` has `run/scheduler.ts` share the cores among the plans, and collects the results.
 * `run/carry-out.ts` takes each plan through its stages to a verdict.
 *
 * All targets are planned before the first is searched, so a wrong name or bound costs no time. Results arrive in the order of the
 * plans, whichever run ends first. If a search breaks, that becomes the failure of its own run, and the other runs go on.
 */

import type { LoadCatalog } from "../../modelling/model/catalog.ts";
import { planCheckpoints, plansMatchingCheckpoints } from "./checkpoints/checkpoints.ts";
import { DEFAULT_MACHINES } from "./plan/defaults.ts";
import type { PlannedRun } from "./plan/plan.ts";
import { planRuns } from "./plan/plan.ts";
import type { CheckSettings } from "./plan/settings.ts";
import { executeRunPlan } from "./run/carry-out.ts";
import type { AllRunResults, RunListener } from "./run/run-jobs.ts";
import { runJobs } from "./run/run-jobs.ts";
import type { RunJob } from "./run/scheduler.ts";
import { importAndRunSweep } from "./sweep/sweep-lazily.ts";

/** A Redis server that shares each search among several processes. */
export interface RedisQueueSettings {
  readonly url: string;
  /** How many there are. A sweep takes all that come. */
  readonly machines?: number | undefined;
}

/**
 * Plans and carries out a run for each model of the targets.
 * @throws UsageError for a target, a bound or a file that is wrong; no search has begun then
 */
export function checkTargets(
  settings: CheckSettings & { readonly queue?: RedisQueueSettings },
  loadCatalog: LoadCatalog,
  listener: RunListener,
): Promise<AllRunResults> {
  const { queue } = settings;
  const planJobs = async (): Promise<RunJob[]> => {
    const plans = await planRuns(
      {
        ...settings,
        hasMachines: queue !== undefined && settings.sweeping === undefined,
        mayStayPlain: true,
      },
      loadCatalog,
    );
    if (queue === undefined) return localJobs(plans, settings);
    return settings.sweeping ? sharedSweeps(plans, settings, queue.url) : queueJobs(plans, settings, queue);
  };
  return runJobs(planJobs, settings, listener);
}

async function localJobs(asked: readonly PlannedRun[], settings: CheckSettings): Promise<RunJob[]> {
  const plans = await plansMatchingCheckpoints(asked, settings.resume);
  const checkpointsByRun = await planCheckpoints(plans, settings);
  return plans.map((planned, i) => {
    const checkpoints = checkpointsByRun[i];
    const plan = checkpoints?.planToResume(planned) ?? planned;
    const run = plan.sweep === undefined ? executeRunPlan : importAndRunSweep;
    return { plan, carryOut: (resources) => run(plan, { ...settings, checkpoints }, resources) };
  });
}

async function queueJobs(
  plans: readonly PlannedRun[],
  settings: CheckSettings,
  queue: RedisQueueSettings,
): Promise<RunJob[]> {
  const { planDistributedSearches } = await import("./queue/lead-search.ts");
  const searches = await planDistributedSearches(
    plans,
    settings,
    queue.url,
    queue.machines ?? DEFAULT_MACHINES,
  );
  return plans.map((plan, i) => ({
    plan,
    carryOut: (resources) => executeRunPlan(plan, { ...settings, machines: searches[i]! }, resources),
  }));
}

async function sharedSweeps(
  plans: readonly PlannedRun[],
  settings: CheckSettings,
  url: string,
): Promise<RunJob[]> {
  const { QueueServer } = await import("./queue/server.ts");
  const { planDistributedSweep } = await import("./queue/lead-sweep.ts");
  const server = await QueueServer.connect("--queue", url);
  const shares = await Promise.all(
    plans.map((plan) => planDistributedSweep(plan, settings.stepSeconds, server)),
  );
  return plans.map((plan, i) => ({
    plan,
    carryOut: (resources) => importAndRunSweep(plan, { ...settings, shareScouts: shares[i] }, resources),
  }));
}
