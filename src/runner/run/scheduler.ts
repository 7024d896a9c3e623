/**
 * Schedules several runs on the cores of one machine. Two workers that compile the same search at once gain less than two
 * workers on different runs. So each run begins with one worker, and gets more when cores become free.
 */

import { SpareThreads } from "../../explore/threads/spare-threads.ts";
import type { Run } from "../../verdict/run.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { ProgressDisplay } from "./progress.ts";
import { releaseMemory } from "./release-memory.ts";
import type { Resources } from "./run-context.ts";

/** A run that is planned, and how it is carried out: until it is done or the signal is aborted. */
export interface Job {
  readonly plan: PlannedRun;
  carryOut(resources: Resources): Promise<Run>;
}

export interface ScheduleOptions {
  readonly workers: number;
  /** Whether one is to be done after another, each by all workers. */
  readonly isSequential: boolean;
  /** What all that go on at the same time may take together. */
  readonly maxBytes: number;
  /** Its abort is an interrupt: what has begun comes to an end, and nothing begins any more. */
  readonly signal: AbortSignal;
  readonly display: ProgressDisplay;
}

/** Answers in the order of the jobs; after an interrupt, only those that had begun.  @throws what a job throws */
export async function* schedule(
  jobs: readonly Job[],
  options: ScheduleOptions,
): AsyncGenerator<Run, void, undefined> {
  const scheduler = new Scheduler(jobs, options);
  try {
    for (const i of jobs.keys()) {
      const answer = await scheduler.answer(i);
      if (answer === undefined) return;
      yield answer();
    }
  } finally {
    await scheduler.spare.end();
  }
}

/** What finished runs may leave behind before it is collected, which takes longer than a small search. */
const MOST_LEFT_BYTES = 2 ** 27;

/** A job that goes on. */
interface Running {
  readonly ended: Promise<void>;
  readonly admitOthers: () => void;
}

class Scheduler {
  readonly spare = new SpareThreads();
  readonly #jobs: readonly Job[];
  readonly #options: ScheduleOptions;
  readonly #waiting: number[];
  readonly #running = new Map<number, Running>();
  readonly #answers = new Map<number, () => Run>();
  #mostAtOnce: number;
  /** The memory of finished runs that may still be there. */
  #leftBytes = 0;

  constructor(jobs: readonly Job[], options: ScheduleOptions) {
    this.#jobs = jobs;
    this.#options = options;
    this.#waiting = [...jobs.keys()];
    this.#mostAtOnce = options.isSequential ? 1 : Math.min(options.workers, jobs.length);
    this.#fill();
  }

  /** What a job came to; `undefined` if it did not begin. */
  async answer(i: number): Promise<(() => Run) | undefined> {
    const isOpen = (): boolean => !this.#answers.has(i) || this.#waiting.includes(i);
    while (isOpen() && this.#running.size > 0)
      await Promise.race([...this.#running.values()].map(({ ended }) => ended));
    const answer = this.#answers.get(i);
    this.#answers.delete(i);
    return answer;
  }

  /** Has jobs begin as long as there are processors, and gives those that are left over to jobs that go on. */
  #fill(): void {
    const { signal, workers } = this.#options;
    while (!signal.aborted && this.#waiting.length > 0 && this.#running.size < this.#mostAtOnce)
      this.#begin(this.#waiting.shift()!);
    const isLeft = this.#waiting.length === 0 || this.#mostAtOnce === 1;
    if (isLeft && this.#running.size * 2 <= workers)
      for (const { admitOthers } of this.#running.values()) admitOthers();
  }

  #begin(i: number): void {
    const { signal, maxBytes } = this.#options;
    this.#answers.delete(i);
    const isAlone = this.#mostAtOnce === 1;
    let admitOthers = (): void => {};
    const others = new Promise<void>((resolve) => {
      admitOthers = resolve;
    });
    const share = isAlone
      ? { others: undefined, maxBytes: Infinity }
      : { others, maxBytes: maxBytes / this.#mostAtOnce };
    this.#running.set(i, { admitOthers, ended: this.#carryOut(i, { signal, ...share }) });
  }

  async #carryOut(i: number, resources: Omit<Resources, "line">): Promise<void> {
    const { plan, carryOut } = this.#jobs[i]!;
    const line = this.#options.display.begin(plan.target);
    try {
      const run = await carryOut({ ...resources, line, spare: this.spare });
      this.#answers.set(i, () => run);
      this.#leftBytes += run.bytes;
      if (run.limit === "memory" && resources.maxBytes < Infinity) {
        this.#leftBytes = Infinity;
        this.#waiting.unshift(i);
        this.#mostAtOnce = 1;
      }
    } catch (error) {
      this.#leftBytes = Infinity;
      this.#answers.set(i, () => {
        throw error;
      });
    }
    line.end();
    if (this.#waiting.length > 0 && this.#leftBytes > MOST_LEFT_BYTES) {
      this.#leftBytes = 0;
      await releaseMemory();
    }
    this.#running.delete(i);
    this.#fill();
  }
}
