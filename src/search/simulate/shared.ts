/** The shared memory of a simulation's threads. */

import { activityWords } from "../explore/steps/worker-activity.ts";

/** The buffers through which threads coordinate and report progress. */
export interface SharedBuffers {
  /** See {@link SharedControlIndex}. */
  readonly control: Int32Array;
  /** See {@link SharedCountIndex}; each thread has its own. */
  readonly counts: Float64Array;
  /** The thread's current {@link WorkerActivity}; each thread has its own. */
  readonly activity: Int32Array;
}

/** Indices of {@link SharedBuffers.control}. */
export const SharedControlIndex = { nextBatch: 0, stop: 1, leastRun: 2, length: 3 } as const;
/** Indices of {@link SharedBuffers.counts}: progress counters, and the current run. */
export const SharedCountIndex = { runs: 0, taken: 1, longest: 2, run: 3, length: 4 } as const;

/** The runs per batch. A batch has one fast-check seed and runs on one thread. */
export const BATCH_RUNS = 64;
/** The maximum number of runs. */
export const MAX_RUNS = 2 ** 30;
export const MAX_SEED = 2 ** 31 - 1;

/** The initial control block for a simulation that starts at run `from`. */
export function newControlBlock(from: number): Int32Array {
  const control = new Int32Array(new SharedArrayBuffer(4 * SharedControlIndex.length));
  control[SharedControlIndex.nextBatch] = Math.floor(from / BATCH_RUNS);
  control[SharedControlIndex.leastRun] = MAX_RUNS;
  return control;
}

/** The buffers of one thread. */
export function newThreadBuffers(words: number): Pick<SharedBuffers, "counts" | "activity"> {
  return {
    counts: new Float64Array(new SharedArrayBuffer(8 * SharedCountIndex.length)),
    activity: new Int32Array(new SharedArrayBuffer(4 * activityWords(words))),
  };
}
