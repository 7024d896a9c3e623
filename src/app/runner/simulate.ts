/** Simulates named targets: random runs on this machine's threads, or shared with the workers of a queue. */

import type { LoadCatalog } from "../../modelling/model/catalog.ts";
import { locateFailure } from "../../verdicts/judge/failure-place.ts";
import type { PlannedRun } from "./plan/plan.ts";
import { planRuns } from "./plan/plan.ts";
import type { SimulationSettings } from "./plan/settings.ts";
import type { AllRunResults, RunListener } from "./run/run-jobs.ts";
import { runJobs } from "./run/run-jobs.ts";
import type { RunJob } from "./run/scheduler.ts";
import { type DistributedSimulationRunner, runSimulationPlan } from "./run/simulate-one.ts";

/** @throws UsageError */
export function simulateTargets(
  settings: SimulationSettings,
  loadCatalog: LoadCatalog,
  listener: RunListener,
): Promise<AllRunResults> {
  const { queue } = settings;
  const planJobs = async (): Promise<RunJob[]> => {
    const plans = await planRuns(settings, loadCatalog, "simulate");
    const shares = queue === undefined ? [] : await sharesOf(plans, settings, queue);
    return plans.map((plan, i) => ({
      plan,
      carryOut: async (resources) =>
        locateFailure(await runSimulationPlan(plan, settings, resources, shares[i]), plan.instance),
    }));
  };
  return runJobs(planJobs, settings, listener);
}

/** Prepares each run for sharing with the workers of a queue.  @throws UsageError if there is no server */
async function sharesOf(
  plans: readonly PlannedRun[],
  settings: SimulationSettings,
  url: string,
): Promise<DistributedSimulationRunner[]> {
  const { QueueServer } = await import("./queue/server.ts");
  const { planDistributedSimulation } = await import("./queue/lead-simulation.ts");
  const server = await QueueServer.connect("--queue", url);
  return Promise.all(plans.map((plan) => planDistributedSimulation(plan, settings, server)));
}
