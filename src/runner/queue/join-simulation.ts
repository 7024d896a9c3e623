/** One process among those that share a simulation: it takes stretches of runs from the queue and does them in its threads. */

import { aborted } from "../../explore/paths/breakable.ts";
import type { IdleThreads } from "../../simulate/idle-threads.ts";
import { simulateParallel } from "../../simulate/simulate.ts";
import { type RunRange, type RunRangeReport, reportOf } from "../../simulate/tally.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { SimulationAnnouncement } from "./announcement.ts";
import type { Server } from "./server.ts";

/** What a stretch came to, and who did it: the answer to a job. */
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
  /** Its abort ends the part of this process: what it has not finished is left to others. */
  readonly signal: AbortSignal;
  /** Called after each stretch, with its runs. */
  readonly onDone?: (runs: number) => void;
}

/** Resolves when this process has no part in the simulation any more. */
export async function takePart(
  server: Server,
  { id, seed, strategy, steps, stepSeconds }: SimulationAnnouncement,
  { instance, reference, properties }: PlannedRun,
  { by, idleThreads, signal, onDone }: Share,
): Promise<void> {
  const options = { properties, strategy, steps, seed, stepSeconds, reference, idleThreads, signal };
  // Walks go on in threads: while this one is free, the server hears that their jobs are in hand.
  const worker = server.worker<RunRange, Answer>(id, by.threads, async ({ from, to }) => {
    const result = await simulateParallel(instance, { ...options, from, to, workers: 1, isRaw: true });
    if (result.ending === "interrupted") return undefined;
    onDone?.(result.runs);
    return { ...reportOf({ from, to }, result), by };
  });
  await aborted(signal);
  await worker.close(server.lost.aborted);
}
