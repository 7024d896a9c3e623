/**
 * Schedules several runs on the cores of one machine. Two workers that compile the same search at once gain less than two
 * workers on different runs. So each run begins with one worker, and gets more when cores become free.
 */

import { isAddressSpaceLimited } from "../../../base/address-space.ts";
import { SpareThreads } from "../../../search/explore/threads/spare-threads.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { releaseMemory } from "../process/release-memory.ts";
import type { ProgressDisplay } from "./progress.ts";
import type { RunResources } from "./run-context.ts";

/** A planned run, and a function that carries it out until it is done or interrupted. */
export interface RunJob {
  readonly plan: PlannedRun;
  carryOut(resources: RunResources): Promise<Run>;
}

export interface ScheduleOptions {
  readonly workers: number;
  /** Whether jobs run one after another, each with all workers. */
  readonly isSequential: boolean;
  /** The memory limit for all concurrent jobs together. */
  readonly maxBytes: number;
  /** Aborted by an interrupt: running jobs stop, and no more begin. */
  readonly signal: AbortSignal;
  readonly display: ProgressDisplay;
}

/**
 * Yields the results in the order of the jobs; after an interrupt, only of those that had begun.
 * @throws what a job throws
 */
export async function* scheduleJobs(
  jobs: readonly RunJob[],
  options: ScheduleOptions,
): AsyncGenerator<Run, void, undefined> {
  const scheduler = new Scheduler(jobs, options);
  try {
    for (const i of jobs.keys()) {
      const answer = await scheduler.waitForJob(i);
      if (answer === undefined) return;
      yield answer();
    }
  } finally {
    await scheduler.spare.end();
  }
}

/** How much garbage finished runs may leave before it is collected. A collection takes longer than a small search, so it is put off. */
const MAX_GARBAGE_BYTES = 2 ** 27;

/** A running job. */
interface Running {
  readonly ended: Promise<void>;
  readonly admitOthers: () => void;
}

/**
 * Starts jobs as cores become free, and keeps their results. Under `ulimit -v`, jobs run one after another, and each gives back all that
 * it has reserved, threads included.
 */
class Scheduler {
  readonly spare = new SpareThreads();
  readonly #jobs: readonly RunJob[];
  readonly #options: ScheduleOptions;
  readonly #waiting: number[];
  readonly #running = new Map<number, Running>();
  readonly #answers = new Map<number, () => Run>();
  #maxAtOnce: number;
  /** The memory of finished runs that may not have been collected yet. */
  #garbageBytes = 0;

  constructor(jobs: readonly RunJob[], options: ScheduleOptions) {
    this.#jobs = jobs;
    this.#options = options;
    this.#waiting = [...jobs.keys()];
    this.#maxAtOnce =
      options.isSequential || isAddressSpaceLimited() ? 1 : Math.min(options.workers, jobs.length);
    this.#fillCores();
  }

  /** Waits for a job.  @returns a function that returns its result or throws its error; `undefined` if it never began */
  async waitForJob(i: number): Promise<(() => Run) | undefined> {
    const isOpen = (): boolean => !this.#answers.has(i) || this.#waiting.includes(i);
    while (isOpen() && this.#running.size > 0)
      await Promise.race([...this.#running.values()].map(({ ended }) => ended));
    const answer = this.#answers.get(i);
    this.#answers.delete(i);
    return answer;
  }

  /** Starts jobs while cores are free, and gives the remaining cores to running jobs. */
  #fillCores(): void {
    const { signal, workers } = this.#options;
    while (!signal.aborted && this.#waiting.length > 0 && this.#running.size < this.#maxAtOnce)
      this.#begin(this.#waiting.shift()!);
    const areCoresLeft = this.#waiting.length === 0 || this.#maxAtOnce === 1;
    if (areCoresLeft && this.#running.size * 2 <= workers)
      for (const { admitOthers } of this.#running.values()) admitOthers();
  }

  #begin(i: number): void {
    const { signal, maxBytes } = this.#options;
    this.#answers.delete(i);
    const isAlone = this.#maxAtOnce === 1;
    let admitOthers = (): void => {};
    const others = new Promise<void>((resolve) => {
      admitOthers = resolve;
    });
    const share = isAlone
      ? { others: undefined, maxBytes: Infinity }
      : { others, maxBytes: maxBytes / this.#maxAtOnce };
    this.#running.set(i, { admitOthers, ended: this.#carryOut(i, { signal, ...share }) });
  }

  async #carryOut(i: number, resources: Omit<RunResources, "line">): Promise<void> {
    const { plan, carryOut } = this.#jobs[i]!;
    const line = this.#options.display.begin(plan.target);
    try {
      const run = await carryOut({
        ...resources,
        line,
        ...(!isAddressSpaceLimited() && { spare: this.spare }),
      });
      this.#answers.set(i, () => run);
      this.#garbageBytes += run.bytes;
      if (run.limit === "memory" && resources.maxBytes < Infinity) {
        this.#garbageBytes = Infinity;
        this.#waiting.unshift(i);
        this.#maxAtOnce = 1;
      }
    } catch (error) {
      this.#garbageBytes = Infinity;
      this.#answers.set(i, () => {
        throw error;
      });
    }
    line.end();
    if (this.#waiting.length > 0 && (this.#garbageBytes > MAX_GARBAGE_BYTES || isAddressSpaceLimited())) {
      this.#garbageBytes = 0;
      await releaseMemory();
    }
    this.#running.delete(i);
    this.#fillCores();
  }
}
