/** Keeps the threads of finished searches for later ones: a new thread has to load and compile the engine first. */

import type { Piscina } from "piscina";
import { isAdoProgram } from "../../../modelling/model/generated-parts.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { type PoolOptions, workerPool } from "./worker-pool.ts";

/** Memory of finished searches that a thread may still hold: only its own garbage collector frees that. */
const MAX_HELD_BYTES = 2 ** 26;
const MAX_IDLE = 2;

/** Threads for one search. */
export interface ThreadLease {
  readonly pool: Piscina;
  /** Returns the threads when all their tasks are done. `bytes` is the memory that the search took. */
  release(bytes: number): Promise<void>;
}

interface Spare {
  readonly pool: Piscina;
  readonly options: string;
  /** The sources of the bodies that it has run. */
  readonly bodies: readonly string[];
  readonly heldBytes: number;
}

/** Threads that end with their search. */
export async function leaseFreshThreads(options: PoolOptions): Promise<ThreadLease> {
  const pool = await workerPool(options);
  return { pool, release: () => pool.destroy() };
}

/**
 * A reused thread keeps the variables of its modules, so this is only for models that are known to store nothing there.
 */
export class SpareThreads {
  readonly #idle: Spare[] = [];
  #room = MAX_IDLE;

  /**
   * Leases threads that have not run the model's bodies yet: with a second layout of states, V8 makes them half as
   * fast.
   */
  async lease(wanted: PoolOptions, instance: Instance): Promise<ThreadLease> {
    const options = JSON.stringify(wanted);
    const own = bodiesOf(instance);
    const at = this.#idle.findLastIndex(
      (spare) => spare.options === options && !own.some((body) => spare.bodies.includes(body)),
    );
    const { pool, bodies, heldBytes } =
      at < 0 ? { pool: await workerPool(wanted), bodies: [], heldBytes: 0 } : this.#idle.splice(at, 1)[0]!;
    return {
      pool,
      release: (bytes) =>
        this.#keep({ pool, options, bodies: [...bodies, ...own], heldBytes: heldBytes + bytes }),
    };
  }

  /** Ends the idle threads, and from now on those that are released. */
  async end(): Promise<void> {
    this.#room = 0;
    await Promise.all(this.#idle.splice(0).map(({ pool }) => pool.destroy()));
  }

  async #keep(spare: Spare): Promise<void> {
    if (spare.heldBytes > MAX_HELD_BYTES) return spare.pool.destroy();
    this.#idle.push(spare);
    if (this.#idle.length > this.#room) await this.#idle.shift()!.pool.destroy();
  }
}

/** The sources of the bodies that a search runs. Faults are left out, since one function wraps those of all models. */
function bodiesOf(instance: Instance): string[] {
  if (isAdoProgram(instance)) return [];
  return instance.transitions.filter(({ budget }) => budget === undefined).map(({ body }) => String(body));
}
