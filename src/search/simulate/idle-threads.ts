/** Reuses threads across simulations of one instance, so that they load the model only once. */

import { workerPool } from "../explore/threads/worker-pool.ts";

/** The entry point of a simulation thread. */
export const SIMULATION_WORKER_URL = new URL("./worker.js", import.meta.url);

/** The part of a pool that a simulation uses. The pool's own type would force Node's types on all users of the package. */
export interface SimulationThreadPool {
  run(task: object): Promise<unknown>;
  destroy(): Promise<void>;
}

/** Starts a thread when none is idle. Never terminates a thread before its first task ends, because it may be loading. */
export class IdleSimulationThreads {
  readonly #idle: SimulationThreadPool[] = [];
  #isDismissed = false;

  async take(): Promise<SimulationThreadPool> {
    return this.#idle.pop() ?? workerPool({ module: SIMULATION_WORKER_URL, threads: 1 });
  }

  /** Returns a finished thread to the pool. */
  async giveBack(thread: SimulationThreadPool): Promise<void> {
    if (this.#isDismissed) await thread.destroy();
    else this.#idle.push(thread);
  }

  /** Terminates idle threads now, and busy ones when they are returned. */
  async dismiss(): Promise<void> {
    this.#isDismissed = true;
    await Promise.all(this.#idle.splice(0).map((thread) => thread.destroy()));
  }
}
