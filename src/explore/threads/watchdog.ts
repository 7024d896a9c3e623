/** Notices a worker that does not get on: the model's code does not end, so nobody else will tell. */

import type { Activity, Occupation } from "../steps/activity.ts";

/** What a worker is at, and for how long. */
export interface Standing {
  readonly worker: number;
  /** `undefined` where the worker has not said that it runs model code. */
  readonly occupation: Occupation | undefined;
  /** Changes as soon as the worker gets on. */
  readonly mark: string;
  /** For how many looks the mark has stayed the same. */
  readonly looks: number;
}

export class Watchdog {
  readonly #activities: readonly Activity[];
  readonly #countOf: (worker: number) => number;
  #last: readonly Standing[] = [];

  /** @param countOf what else changes as a worker gets on */
  constructor(activities: readonly Activity[], countOf: (worker: number) => number = () => 0) {
    this.#activities = activities;
    this.#countOf = countOf;
  }

  /** Looks at all workers. */
  look(): readonly Standing[] {
    this.#last = this.#activities.map((activity, worker) => {
      const { occupation } = activity;
      const mark = `${activity.mark},${this.#countOf(worker)}`;
      const last = this.#last[worker];
      return { worker, occupation, mark, looks: last?.mark === mark ? last.looks + 1 : 0 };
    });
    return this.#last;
  }
}

/** How long a step or an answer may take where nothing is said. */
export const STEP_SECONDS = 30;
