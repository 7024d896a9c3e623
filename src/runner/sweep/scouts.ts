/** The threads that scout for a sweep. */

import type { Piscina } from "piscina";
import { workerPool } from "../../explore/threads/worker-pool.ts";
import type { ScoutAnswer, ScoutTask } from "./scout-worker.ts";

export interface Scouts {
  /** How many tasks they can work on at once. */
  readonly threads: number;
  /** `undefined` if the scout has broken, hung or been stopped. */
  ask(task: ScoutTask, signal: AbortSignal): Promise<ScoutAnswer | undefined>;
  close(): Promise<void>;
}

export interface Sharing {
  /** Adds the threads of other machines to a sweep's own. */
  readonly shareScouts?: ((local: Scouts) => Promise<Scouts>) | undefined;
}

/** Threads of this process. They start on first use. */
export class LocalScouts implements Scouts {
  readonly threads: number;
  readonly #stepSeconds: number;
  #pool: Promise<Piscina> | undefined;

  constructor(threads: number, stepSeconds: number) {
    this.threads = threads;
    this.#stepSeconds = stepSeconds;
  }

  async ask(task: ScoutTask, signal: AbortSignal): Promise<ScoutAnswer | undefined> {
    const module = new URL("./scout-worker.js", import.meta.url);
    this.#pool ??= workerPool({ module, threads: this.threads, keepsIdle: true });
    const seconds = (task.known?.length ? 2 : 1) * task.seconds;
    const stuck = new AbortController();
    const timer = setTimeout(() => stuck.abort(), 1000 * (seconds + this.#stepSeconds));
    try {
      return await (await this.#pool).run(task, { signal: AbortSignal.any([signal, stuck.signal]) });
    } catch {
      return undefined;
    } finally {
      clearTimeout(timer);
    }
  }

  async close(): Promise<void> {
    await (await this.#pool)?.destroy();
  }
}
