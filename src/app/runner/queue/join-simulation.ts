/** Joins a distributed simulation: takes batches of runs from the server, and runs them on this process's threads. */

import { setTimeout as wait } from "node:timers/promises";
import { waitForAbort } from "../../../search/explore/paths/interruptible.ts";
import type { IdleSimulationThreads } from "../../../search/simulate/idle-threads.ts";
import { simulateParallel } from "../../../search/simulate/simulate.ts";
import { type RunRange, runRangeReportOf } from "../../../search/simulate/tally.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { SimulationAnnouncement } from "./announcement.ts";
import { SimulationBatchQueue, type SimulationBatchReport, type WorkerIdentity } from "./batch-list.ts";
import type { QueueServer } from "./server.ts";

const IDLE_MILLISECONDS = 50;
const WORKING_MILLISECONDS = 1000;

export interface JoinSimulationOptions {
  readonly by: WorkerIdentity;
  readonly idleThreads: IdleSimulationThreads;
  /** Aborting it makes this process leave. Others take over its unfinished batches. */
  readonly signal: AbortSignal;
  /** Called after each batch, with its runs. */
  readonly onDone?: (runs: number) => void;
}

/** Resolves when this process has no part in the simulation any more. */
export async function joinSimulation(
  server: QueueServer,
  { id, seed, strategy, steps, stepSeconds }: SimulationAnnouncement,
  { instance, reference, properties }: PlannedRun,
  { by, idleThreads, signal, onDone }: JoinSimulationOptions,
): Promise<void> {
  const options = { properties, strategy, steps, seed, stepSeconds, reference, idleThreads, signal };
  const list = new SimulationBatchQueue(server, id);

  // The runs use worker threads, so that this one stays free to say that they go on.
  async function carryOut(batch: RunRange): Promise<SimulationBatchReport> {
    const working = setInterval(() => list.report({ kind: "working", ...batch }), WORKING_MILLISECONDS);
    try {
      const result = await simulateParallel(instance, { ...options, ...batch, workers: 1, isRaw: true });
      if (result.ending === "interrupted" || result.ending === "time") return { kind: "left", ...batch };
      onDone?.(result.runs);
      return { kind: "done", ...runRangeReportOf(batch, result), by };
    } catch (error) {
      return { kind: "failed", ...batch, why: error instanceof Error ? error.message : String(error) };
    } finally {
      clearInterval(working);
    }
  }

  async function work(): Promise<void> {
    while (!signal.aborted) {
      const batch = await list.take();
      await (batch === undefined ? wait(IDLE_MILLISECONDS) : list.report(await carryOut(batch)));
    }
  }
  // Commands that wait for a connection to come back never fail.
  await Promise.race([Promise.all(Array.from({ length: by.threads }, work)), waitForAbort(server.lost)]);
}
