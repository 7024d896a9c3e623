/** Runs scripts on the package `z3-solver` in worker threads. Z3 takes longer to start than a small proof takes, so proofs pass them on. */

import type { Piscina } from "piscina";
import { isAddressSpaceLimited } from "../../../base/address-space.ts";
import { workerPool } from "../../../search/explore/threads/worker-pool.ts";

/** How long idle threads wait for another proof. They hold their memory meanwhile, but do not keep the process alive. */
const SPARE_MILLISECONDS = 10_000;

/** By the number of threads and the package. */
const spares = new Map<string, { readonly pool: Piscina; readonly timer: NodeJS.Timeout }>();

function takeSpare(key: string): Piscina | undefined {
  const spare = spares.get(key);
  spares.delete(key);
  clearTimeout(spare?.timer);
  return spare?.pool;
}

function keepSpare(key: string, pool: Piscina): void {
  const timer = setTimeout(() => takeSpare(key)?.destroy(), SPARE_MILLISECONDS).unref();
  spares.set(key, { pool, timer });
}

export class Z3Threads {
  readonly #module: string;
  readonly #threads: number;
  readonly #key: string;
  #pool: Piscina | Promise<Piscina> | undefined;
  /** The scripts that still run or have failed. Threads with such a script are not passed on. */
  #unanswered = 0;

  /** @param module the URL of the package */
  constructor(module: string, threads: number) {
    this.#module = module;
    this.#threads = threads;
    this.#key = `${threads} ${module}`;
  }

  async run(script: string, signal: AbortSignal): Promise<{ stdout: string; stderr: string }> {
    const worker = new URL("./z3-worker.js", import.meta.url);
    this.#pool ??=
      takeSpare(this.#key) ?? workerPool({ module: worker, threads: this.#threads, keepsIdle: true });
    this.#unanswered++;
    const printed = await (await this.#pool).run({ module: this.#module, script }, { signal });
    this.#unanswered--;
    return printed;
  }

  async close(): Promise<void> {
    const pool = await this.#pool;
    this.#pool = undefined;
    if (pool === undefined) return;
    if (this.#unanswered > 0 || isAddressSpaceLimited() || spares.has(this.#key)) await pool.destroy();
    else keepSpare(this.#key, pool);
  }
}
