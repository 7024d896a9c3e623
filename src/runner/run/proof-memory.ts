/** Keeps the solver's answers and the winning strategies of one target between runs. A file that cannot be used is no error. */

import { createHash } from "node:crypto";
import { readCached, writeCached } from "../../compiled/cache.ts";
import type { Memory } from "../../prove/solver/queries.ts";

/** Those that were used last stay. */
const MOST_ENTRIES = 10_000;

export class ProofMemory implements Memory {
  readonly #name: string;
  #entries = new Map<string, string>();

  /** @param isFresh whether to forget what was kept */
  constructor(model: string, isFresh: boolean) {
    this.#name = `proof-${createHash("sha256").update(model).digest("hex")}.json`;
    try {
      if (!isFresh) this.#entries = new Map(JSON.parse(String(readCached(this.#name) ?? "[]")));
    } catch {}
  }

  get(key: string): string | undefined {
    const value = this.#entries.get(key);
    if (value !== undefined) this.set(key, value);
    return value;
  }

  set(key: string, value: string): void {
    this.#entries.delete(key);
    this.#entries.set(key, value);
  }

  save(): void {
    writeCached(this.#name, JSON.stringify([...this.#entries].slice(-MOST_ENTRIES)));
  }
}
