/** Threads that do many simulations of one instance, a thread for each at a time, and need not load its model again. */

import { workerPool } from "../explore/worker-pool.ts";

/** The side of a simulation that is in a thread. */
export const WORKER = new URL("./worker.js", import.meta.url);

/** What a simulation needs of a pool. The pool's own type would make all users of the package need Node's types. */
export interface Threads {
  run(task: object): Promise<unknown>;
  destroy(): Promise<void>;
}

/** A thread is started when there is none to spare, and is never ended before it has done something: it may be loading. */
export class IdleThreads {
  readonly #idle: Threads[] = [];
  #isDismissed = false;

  async take(): Promise<Threads> {
    return this.#idle.pop() ?? workerPool({ module: WORKER, threads: 1 });
  }

  /** Takes a thread back that has nothing to do any more. */
  async giveBack(thread: Threads): Promise<void> {
    if (this.#isDismissed) await thread.destroy();
    else this.#idle.push(thread);
  }

  /** Ends all threads, those that are at work once they are given back. */
  async dismiss(): Promise<void> {
    this.#isDismissed = true;
    await Promise.all(this.#idle.splice(0).map((thread) => thread.destroy()));
  }
}
