/** Joins a distributed simulation: takes batches of runs from the queue, and runs them on this process's threads. */

import { aborted } from "../../explore/paths/interruptible.ts";
import type { IdleThreads } from "../../simulate/idle-threads.ts";
import { simulateParallel } from "../../simulate/simulate.ts";
import { type RunRange, type RunRangeReport, reportOf } from "../../simulate/tally.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { SimulationAnnouncement } from "./announcement.ts";
import type { Server } from "./server.ts";

/** The result of a job: the report of its batch, and who ran it. */
export interface Answer extends RunRangeReport {
  readonly by: Participant;
}

export interface Participant {
  readonly name: string;
  readonly threads: number;
}

export interface Share {
  readonly by: Participant;
  readonly idleThreads: IdleThreads;
  /** Aborting it makes this process leave. Others take over its unfinished jobs. */
  readonly signal: AbortSignal;
  /** Called after each batch, with its runs. */
  readonly onDone?: (runs: number) => void;
}

/** Resolves when this process has no part in the simulation any more. */
export async function joinSimulation(
  server: Server,
  { id, seed, strategy, steps, stepSeconds }: SimulationAnnouncement,
  { instance, reference, properties }: PlannedRun,
  { by, idleThreads, signal, onDone }: Share,
): Promise<void> {
  const options = { properties, strategy, steps, seed, stepSeconds, reference, idleThreads, signal };
  // The runs use worker threads, so that this one stays free to renew the locks of their jobs.
  const worker = server.worker<RunRange, Answer>(id, by.threads, async ({ from, to }) => {
    const result = await simulateParallel(instance, { ...options, from, to, workers: 1, isRaw: true });
    if (result.ending === "interrupted") return undefined;
    onDone?.(result.runs);
    return { ...reportOf({ from, to }, result), by };
  });
  await aborted(signal);
  await worker.close(server.lost.aborted);
}
