/** Simulates named targets: random runs on this machine's threads, or shared with the workers of a queue. */

import { finishUnless } from "../explore/paths/interruptible.ts";
import { blackBoxOf } from "../model/black-box.ts";
import type { LoadCatalog } from "../model/catalog.ts";
import { simulateInRounds } from "../simulate/in-rounds.ts";
import type { SimulationResult } from "../simulate/simulate.ts";
import { simulateParallel } from "../simulate/simulate.ts";
import { brokenRun } from "../verdict/broken-run.ts";
import { withPlace } from "../verdict/failure-place.ts";
import { judgeSimulation } from "../verdict/judge-simulation.ts";
import type { Run } from "../verdict/run.ts";
import { BLACK_BOX_RUNS } from "./plan/defaults.ts";
import type { PlannedRun } from "./plan/plan.ts";
import { planRuns } from "./plan/plan.ts";
import type { SimulationSettings } from "./plan/settings.ts";
import type { Share } from "./queue/lead-simulation.ts";
import { startClock, withGrace } from "./run/clock.ts";
import type { Resources } from "./run/run-context.ts";
import type { Results, RunListener } from "./run/run-jobs.ts";
import { runJobs } from "./run/run-jobs.ts";
import type { Job } from "./run/scheduler.ts";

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
        withPlace(await simulateOne(plan, settings, resources, shares[i]), plan.instance),
    }));
  };
  return runJobs(planJobs, settings, listener);
}

/** Prepares each run for sharing with the workers of a queue.  @throws UsageError if there is no server */
async function sharesOf(
  plans: readonly PlannedRun[],
  settings: SimulationSettings,
  url: string,
): Promise<Share[]> {
  const { Server } = await import("./queue/server.ts");
  const { planToShare } = await import("./queue/lead-simulation.ts");
  const server = await Server.connect("--queue", url);
  return Promise.all(plans.map((plan) => planToShare(plan, settings, server)));
}

/** Never throws: what breaks is the run's failure. */
async function simulateOne(
  plan: PlannedRun,
  settings: SimulationSettings,
  { signal, line }: Resources,
  share?: Share,
): Promise<Run> {
  const { limits, seed, strategy, steps, from, stepSeconds } = settings;
  let { workers } = settings;
  const { target, instance, reference, properties, repeat } = plan;
  const isBlackBox = blackBoxOf(instance) !== undefined;
  const isShortened = isBlackBox && settings.hasDefaultRuns && share === undefined;
  const { to, budget } = isShortened ? { to: BLACK_BOX_RUNS, budget: `--runs ${BLACK_BOX_RUNS}` } : settings;
  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1000;
  const simulation = { seed, strategy, maxSteps: steps };
  const circumstances = (how: string) => ({
    target,
    workers,
    properties,
    simulation,
    seconds: elapsed(),
    repeat: `${repeat} ${how}`,
  });
  const clock = startClock(limits);
  const ending = AbortSignal.any([signal, clock.signal]);
  try {
    const show = (runs: number, workers?: number): void => line.showCount(runs, "run", elapsed(), workers);
    let result: SimulationResult;
    if (share === undefined)
      result = await (isBlackBox ? simulateInRounds : simulateParallel)(instance, {
        properties,
        strategy,
        steps,
        seed,
        from,
        to,
        workers,
        reference,
        stepSeconds,
        signal: ending,
        onProgress: ({ runs }) => show(runs),
      });
    else ({ result, workers } = await share({ signal: ending, onProgress: show }));
    const failing = result.violation ?? result.fault;
    const how = failing === undefined ? budget : `--path ${failing.run}`;
    return await finishUnless(judgeSimulation(instance, result, circumstances(how)), withGrace(ending));
  } catch (error) {
    const message = `the simulation broke off: ${error instanceof Error ? error.message : String(error)}`;
    return brokenRun(instance, message, undefined, circumstances(budget));
  } finally {
    clock.stop();
  }
}
