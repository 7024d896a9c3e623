/** Notices workers that make no progress. A worker that is stuck in model code cannot report that itself. */

import type { RunningModelCode, WorkerActivity } from "../steps/worker-activity.ts";

/** What a worker is running, and for how long. */
export interface WorkerStatus {
  readonly worker: number;
  /** `undefined` unless the worker has recorded that it runs model code. */
  readonly running: RunningModelCode | undefined;
  /** Changes whenever the worker makes progress. */
  readonly mark: string;
  /** For how many polls the mark has stayed the same. */
  readonly looks: number;
}

export class Watchdog {
  readonly #activities: readonly WorkerActivity[];
  readonly #countOf: (worker: number) => number;
  #last: readonly WorkerStatus[] = [];

  /** @param countOf another counter that changes when a worker makes progress */
  constructor(activities: readonly WorkerActivity[], countOf: (worker: number) => number = () => 0) {
    this.#activities = activities;
    this.#countOf = countOf;
  }

  /** Polls all workers. */
  look(): readonly WorkerStatus[] {
    this.#last = this.#activities.map((activity, worker) => {
      const { running } = activity;
      const mark = `${activity.mark},${this.#countOf(worker)}`;
      const last = this.#last[worker];
      return { worker, running, mark, looks: last?.mark === mark ? last.looks + 1 : 0 };
    });
    return this.#last;
  }
}

/** How long a step or a property may take by default. */
export const DEFAULT_STEP_TIMEOUT_SECONDS = 30;
