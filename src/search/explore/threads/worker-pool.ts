/** Creates a pool of worker threads for the long tasks of one run. */

import type { Piscina } from "piscina";

export interface PoolOptions {
  /** The module whose default export, or a named one, runs a task. */
  readonly module: URL;
  /** The most threads. One starts at once, the others when there are tasks for them. */
  readonly threads: number;
  /** The heap limit of each thread; V8's default without it. */
  readonly heapBytes?: number;
  /** Whether all threads wait for more tasks, and not only one. A new thread loads and compiles its code again. */
  readonly keepsIdle?: boolean;
}

/** Imports the library on demand, so that models, which import the whole engine, do not load it. */
export async function workerPool({ module, threads, heapBytes, keepsIdle }: PoolOptions): Promise<Piscina> {
  const { Piscina } = await import("piscina");
  const pool = new Piscina({
    filename: module.href,
    minThreads: 1,
    maxThreads: threads,
    concurrentTasksPerWorker: 1,
    ...(keepsIdle && { idleTimeout: Infinity }),
    ...(heapBytes !== undefined && {
      resourceLimits: {
        maxOldGenerationSizeMb: Math.floor(heapBytes / 2 ** 20),
        // Node ends a thread with a full heap only if that is at most 16 MiB over its limit; else it aborts the process.
        // One collection can add a third of the young generation.
        maxYoungGenerationSizeMb: 48,
      },
    }),
  });
  return pool.on("error", (error) => {
    if (!isLateAnswer(error)) throw error;
  });
}

/** An answer may be on its way when its task is cancelled. The library then no longer knows the task, and calls that an error. */
const isLateAnswer = (error: unknown): boolean =>
  error instanceof Error && error.message.startsWith("Unexpected message from Worker");
