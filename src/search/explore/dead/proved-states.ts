/** The states in which something is proved, by the bits that have ever mattered for that. */

import { sparseWordMasks } from "../../../modelling/schema/drafts/bits.ts";
import type { WordMasks } from "../../../modelling/schema/drafts/layout.ts";
import { WordArrayInterner } from "../steps/interner.ts";

const MAX_BYTES = 2 ** 24;

export class ProvedStateCache {
  readonly #mask: Int32Array;
  readonly #key: Int32Array;
  #bits!: WordMasks;
  #states!: WordArrayInterner;
  #isProved!: boolean[];

  /** @param mask the bits that always matter */
  constructor(mask: Int32Array) {
    this.#mask = mask.slice();
    this.#key = mask.slice();
    this.#clear();
  }

  has(state: Int32Array): boolean {
    const id = this.#idOf(state);
    return this.#isProved[id]!;
  }

  /** @param touched the bits on which the proof in this state depends */
  add(state: Int32Array, touched: Int32Array): void {
    const mask = this.#mask;
    if (touched.some((bits, i) => (bits & ~mask[i]!) !== 0)) {
      for (const [i, bits] of touched.entries()) mask[i]! |= bits;
      this.#clear();
    }
    const id = this.#idOf(state);
    this.#isProved[id] = true;
  }

  #idOf(state: Int32Array): number {
    const bits = this.#bits;
    for (let i = 0; i < bits.length; i++) this.#key[i] = state[bits[i]!.word]! & bits[i]!.mask;
    const id = this.#states.intern(this.#key);
    if (id < this.#isProved.length) return id;
    if (this.#states.bytes < MAX_BYTES) return this.#isProved.push(false) - 1;
    this.#clear();
    return this.#idOf(state);
  }

  #clear(): void {
    this.#bits = sparseWordMasks(this.#mask);
    this.#states = new WordArrayInterner(this.#bits.length);
    this.#isProved = [];
  }
}
