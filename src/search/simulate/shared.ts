/** The shared memory of a simulation's threads. */

import { wordsPerActivityRecord } from "../explore/steps/worker-activity.ts";

/** The buffers through which threads coordinate and report progress. */
export interface SimulationSharedBuffers {
  /** See {@link SimulationControlIndex}. */
  readonly control: Int32Array;
  /** See {@link SimulationCounterIndex}; each thread has its own. */
  readonly counts: Float64Array;
  /** The thread's current {@link WorkerActivity}; each thread has its own. */
  readonly activity: Int32Array;
}

/** Indices of {@link SimulationSharedBuffers.control}. */
export const SimulationControlIndex = { nextBatch: 0, stop: 1, leastRun: 2, length: 3 } as const;
/** Indices of {@link SimulationSharedBuffers.counts}: progress counters, and the current run. */
export const SimulationCounterIndex = { runs: 0, taken: 1, longest: 2, run: 3, length: 4 } as const;

/** The runs per batch. A batch has one fast-check seed and runs on one thread. */
export const RUNS_PER_BATCH = 64;
/** The maximum number of runs. */
export const MAX_RUNS = 2 ** 30;
export const MAX_SEED = 2 ** 31 - 1;

/** The initial control block for a simulation that starts at run `from`. */
export function newSimulationControlBlock(from: number): Int32Array {
  const control = new Int32Array(new SharedArrayBuffer(4 * SimulationControlIndex.length));
  control[SimulationControlIndex.nextBatch] = Math.floor(from / RUNS_PER_BATCH);
  control[SimulationControlIndex.leastRun] = MAX_RUNS;
  return control;
}

/** The buffers of one thread. */
export function newThreadBuffers(words: number): Pick<SimulationSharedBuffers, "counts" | "activity"> {
  return {
    counts: new Float64Array(new SharedArrayBuffer(8 * SimulationCounterIndex.length)),
    activity: new Int32Array(new SharedArrayBuffer(4 * wordsPerActivityRecord(words))),
  };
}
