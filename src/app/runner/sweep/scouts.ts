/** The threads that scout for a sweep. */

import type { Piscina } from "piscina";
import { workerPool } from "../../../search/explore/threads/worker-pool.ts";
import { newCallTimes, sumOfCallTimes } from "./call-times.ts";
import type { SweepScoutResult, SweepScoutTask } from "./scout-worker.ts";

export interface SweepScoutPool {
  /** How many tasks they can work on at once. */
  readonly threads: number;
  /** `undefined` if the scout has broken, hung or been stopped. */
  ask(task: SweepScoutTask, signal: AbortSignal): Promise<SweepScoutResult | undefined>;
  close(): Promise<void>;
}

export interface DistributedSweepOptions {
  /** Adds the threads of other machines to a sweep's own. */
  readonly shareScouts?: ((local: SweepScoutPool) => Promise<SweepScoutPool>) | undefined;
}

/** A scout counts as hung if it makes no progress for the time of a step, and this time in which it may build its model. */
const LOADING_SECONDS = 2;

/** Threads of this process. They start on first use. */
export class LocalSweepScoutPool implements SweepScoutPool {
  readonly threads: number;
  /** Those of all tasks that have ended, or were stopped. */
  callTimes = newCallTimes();
  readonly #stepSeconds: number;
  #pool: Promise<Piscina> | undefined;

  constructor(threads: number, stepSeconds: number) {
    this.threads = threads;
    this.#stepSeconds = stepSeconds;
  }

  async ask(task: SweepScoutTask, signal: AbortSignal): Promise<SweepScoutResult | undefined> {
    const module = new URL("./scout-worker.js", import.meta.url);
    this.#pool ??= workerPool({ module, threads: this.threads, keepsIdle: true });
    const pulse = new Int32Array(new SharedArrayBuffer(4));
    const callTimes = newCallTimes();
    const stuck = new AbortController();
    let lastPulse = 0;
    const watch = setInterval(
      () => {
        if (pulse[0] === lastPulse) stuck.abort();
        lastPulse = pulse[0]!;
      },
      1000 * (LOADING_SECONDS + this.#stepSeconds),
    );
    try {
      return await (await this.#pool).run(
        { ...task, pulse, callTimes },
        { signal: AbortSignal.any([signal, stuck.signal]) },
      );
    } catch {
      return undefined;
    } finally {
      clearInterval(watch);
      this.callTimes = sumOfCallTimes(this.callTimes, callTimes);
    }
  }

  async close(): Promise<void> {
    await (await this.#pool)?.destroy();
  }
}
