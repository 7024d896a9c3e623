/** Threads for the long tasks of runs. */

import type { Piscina } from "piscina";

export interface PoolOptions {
  /** The module whose default export, or a named one, carries a task out. */
  readonly module: URL;
  /** How many at the most: one is started at once, the others when there are tasks for them. */
  readonly threads: number;
  /** What each may take for itself; without it, what the engine gives. */
  readonly heapBytes?: number;
}

/** The library is loaded here, so that models, which import the whole engine, do without it. */
export async function workerPool({ module, threads, heapBytes }: PoolOptions): Promise<Piscina> {
  const { Piscina } = await import("piscina");
  return new Piscina({
    filename: module.href,
    minThreads: 1,
    maxThreads: threads,
    concurrentTasksPerWorker: 1,
    ...(heapBytes !== undefined && {
      resourceLimits: {
        maxOldGenerationSizeMb: Math.floor(heapBytes / 2 ** 20),
        // Programs leave much behind, of which little lasts.
        maxYoungGenerationSizeMb: 192,
      },
    }),
  });
}

/** Memory of finished searches that a thread may still hold: only its own garbage collector frees that. */
const MOST_HELD_BYTES = 2 ** 27;

/**
 * Keeps the threads of finished searches for later ones. A new thread has to load and compile the engine, which takes longer than
 * many searches. A kept thread also keeps the variables of the modules that it has loaded.
 */
export class SpareThreads {
  readonly #pools = new WeakMap<Piscina, { readonly options: string; heldBytes: number }>();
  readonly #idle = new Set<Piscina>();
  #hasEnded = false;

  /** An idle pool that was made with these options, or a new one. */
  async take(wanted: PoolOptions): Promise<Piscina> {
    const options = JSON.stringify(wanted);
    const idle = [...this.#idle].find((pool) => this.#pools.get(pool)!.options === options);
    if (idle !== undefined) {
      this.#idle.delete(idle);
      return idle;
    }
    const pool = await workerPool(wanted);
    this.#pools.set(pool, { options, heldBytes: 0 });
    return pool;
  }

  /** Takes back a pool whose tasks are all done; their search took `bytes`. */
  async giveBack(pool: Piscina, bytes: number): Promise<void> {
    const known = this.#pools.get(pool)!;
    known.heldBytes += bytes;
    if (this.#hasEnded || known.heldBytes > MOST_HELD_BYTES) await pool.destroy();
    else this.#idle.add(pool);
  }

  /** Ends the idle threads, and from now on those that are given back. */
  async end(): Promise<void> {
    this.#hasEnded = true;
    const idle = [...this.#idle];
    this.#idle.clear();
    await Promise.all(idle.map((pool) => pool.destroy()));
  }
}
