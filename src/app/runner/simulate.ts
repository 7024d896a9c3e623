/** Simulates named targets: random runs on this machine's threads, or shared with the workers of a queue. */

import type { LoadCatalog } from "../../modelling/model/catalog.ts";
import { locateFailure } from "../../verdicts/judge/failure-place.ts";
import type { PlannedRun } from "./plan/plan.ts";
import { planRuns } from "./plan/plan.ts";
import type { SimulationSettings } from "./plan/settings.ts";
import type { Results, RunListener } from "./run/run-jobs.ts";
import { runJobs } from "./run/run-jobs.ts";
import type { Job } from "./run/scheduler.ts";
import { type RunSharedSimulation, simulateOne } from "./run/simulate-one.ts";

/** @throws UsageError */
export function simulateTargets(
  settings: SimulationSettings,
  loadCatalog: LoadCatalog,
  listener: RunListener,
): Promise<Results> {
  const { queue } = settings;
  const planJobs = async (): Promise<Job[]> => {
    const plans = await planRuns(settings, loadCatalog, "simulate");
    const shares = queue === undefined ? [] : await sharesOf(plans, settings, queue);
    return plans.map((plan, i) => ({
      plan,
      carryOut: async (resources) =>
        locateFailure(await simulateOne(plan, settings, resources, shares[i]), plan.instance),
    }));
  };
  return runJobs(planJobs, settings, listener);
}

/** Prepares each run for sharing with the workers of a queue.  @throws UsageError if there is no server */
async function sharesOf(
  plans: readonly PlannedRun[],
  settings: SimulationSettings,
  url: string,
): Promise<RunSharedSimulation[]> {
  const { QueueServer } = await import("./queue/server.ts");
  const { planSharedSimulation } = await import("./queue/lead-simulation.ts");
  const server = await QueueServer.connect("--queue", url);
  return Promise.all(plans.map((plan) => planSharedSimulation(plan, settings, server)));
}
