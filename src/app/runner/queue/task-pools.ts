/** What a process does with the jobs of a simulation and of a sweep. A job names no file: it runs on the model that the process has loaded. */

import { IdleSimulationThreads } from "../../../search/simulate/idle-threads.ts";
import { simulateParallel } from "../../../search/simulate/simulate.ts";
import { type RunRange, type RunRangeReport, runRangeReportOf } from "../../../search/simulate/tally.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { TaskPool } from "../process/task-pool.ts";
import type { SweepScoutResult, SweepScoutTask } from "../sweep/scout-worker.ts";
import { LocalSweepScoutPool } from "../sweep/scouts.ts";
import type { SimulationAnnouncement } from "./announcement.ts";

export type PortableScoutTask = Omit<SweepScoutTask, "reference">;

/** The runs use worker threads, so that this one stays free to renew the locks of their jobs. */
export function simulationPool(
  { instance, reference, properties }: PlannedRun,
  { seed, strategy, steps, stepSeconds }: SimulationAnnouncement,
  threads: number,
): TaskPool<RunRange, RunRangeReport> {
  const idleThreads = new IdleSimulationThreads();
  const options = { properties, strategy, steps, seed, stepSeconds, reference, idleThreads, isRaw: true };
  return {
    threads,
    async ask({ from, to }, signal) {
      const result = await simulateParallel(instance, { ...options, from, to, workers: 1, signal });
      return runRangeReportOf({ from, to }, result);
    },
    close: () => idleThreads.dismiss(),
  };
}

/** The scouts share `maxBytes` evenly. */
export function scoutingPool(
  { reference }: PlannedRun,
  { threads, maxBytes, stepSeconds }: { threads: number; maxBytes: number; stepSeconds: number },
): TaskPool<PortableScoutTask, SweepScoutResult> {
  const scouts = new LocalSweepScoutPool(threads, stepSeconds);
  const share = Math.floor(maxBytes / threads);
  return {
    threads,
    ask: (task, signal) =>
      scouts.ask({ ...task, reference, maxBytes: Math.min(task.maxBytes, share) }, signal),
    close: () => scouts.close(),
  };
}
