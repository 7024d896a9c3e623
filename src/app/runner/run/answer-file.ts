/** Keeps the solver's answers and the winning strategies of one target between runs. A file that cannot be used is no error. */

import { createHash } from "node:crypto";
import { readCached, writeCached } from "../../../base/toolchain/cache.ts";
import type { SolverAnswerCache } from "../../../proofs/prove/solver/queries.ts";

/**
 * Raise it if a file may hold a false answer. A change of the translation needs no new one, since an answer is kept by the digest
 * of its script. The first format had no number, and answers that the script did not decide.
 */
const FORMAT = 2;

/** Those that were used last stay. */
const MAX_ENTRIES = 10_000;

export class SolverAnswerCacheFile implements SolverAnswerCache {
  readonly #name: string;
  #entries = new Map<string, string>();

  /** @param isFresh whether to forget what was kept */
  constructor(model: string, isFresh: boolean) {
    this.#name = `proof-${FORMAT}-${createHash("sha256").update(model).digest("hex")}.json`;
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
    writeCached(this.#name, JSON.stringify([...this.#entries].slice(-MAX_ENTRIES)));
  }
}
