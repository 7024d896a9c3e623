/** The images of a state, or of the two states of a step, under the permutations of a tour. The first is the original. */

import type { Instance } from "../../../modelling/model/instance.ts";
import { allocateOffHeapWords } from "../steps/words.ts";
import type { SwapSequence } from "./permutations.ts";
import { Canonicalizer, type IdGroup } from "./symmetry.ts";

export class PermutedStates {
  /** How many images there are. */
  count = 0;
  /** The images one after another, each of {@link length} words. */
  all = new Int32Array(0);
  length = 0;
  readonly exchanges: readonly (() => void)[];
  readonly #words: Int32Array;
  #tour: SwapSequence = [];

  constructor(instance: Instance, groups: readonly IdGroup[]) {
    this.#words = allocateOffHeapWords(instance.words);
    this.exchanges = new Canonicalizer(instance, this.#words, groups).exchanges;
  }

  /** Computes the images of a state, or of a step. */
  make(tour: SwapSequence, before: Int32Array, after?: Int32Array): this {
    const words = before.length;
    const states = after === undefined ? 1 : 2;
    const length = states * words;
    [this.#tour, this.length, this.count] = [tour, length, tour.length + 1];
    if (this.all.length < this.count * length) this.all = new Int32Array(this.count * length);
    const { all } = this;
    all.set(before);
    if (after !== undefined) all.set(after, words);
    for (let from = 0, image = 1; image < this.count; image++)
      for (let state = 0; state < states; state++, from += words) this.#exchange(image, all, from, length);
    return this;
  }

  /** Applies to the first `count` of some `states` the exchanges that lead to an image from the one before. */
  advance(image: number, states: Int32Array, count: number): void {
    for (let i = 0; i < count; i++) this.#exchange(image, states, i * this.#words.length, 0);
  }

  /** Exchanges ids in the state at `from`, and puts the result so many words further on. */
  #exchange(image: number, states: Int32Array, from: number, distance: number): void {
    const words = this.#words;
    const exchanges = this.#tour[image - 1]!;
    for (let i = 0; i < words.length; i++) words[i] = states[from + i]!;
    for (let i = 0; i < exchanges.length; i++) this.exchanges[exchanges[i]!]!();
    for (let i = 0; i < words.length; i++) states[from + distance + i] = words[i]!;
  }

  /** Copies the first or second state of an image. */
  copy(image: number, state: 0 | 1, to: Int32Array): void {
    const from = image * this.length + state * to.length;
    for (let i = 0; i < to.length; i++) to[i] = this.all[from + i]!;
  }

  /** Whether an image equals the one before it. */
  isRepeated(image: number): boolean {
    const { all, length } = this;
    for (let i = image * length; i < (image + 1) * length; i++) if (all[i] !== all[i - length]) return false;
    return true;
  }

  /** A hash of the first `count` of some `states` that does not depend on their order. */
  digestOf(states: Int32Array, count: number): number {
    const words = this.#words.length;
    let sum = 0;
    for (let from = 0; from < count * words; from += words) {
      let hash = 1;
      for (let i = 0; i < words; i++) hash = mixHash(hash, states[from + i]!);
      sum = (sum + mixHash(hash, 0)) | 0;
    }
    return sum;
  }
}

/** Adds a word to a hash. */
export function mixHash(hash: number, word: number): number {
  const product = Math.imul(hash ^ word, 0x9e3779b1);
  const again = Math.imul(product ^ (product >>> 15), 0x85ebca6b);
  return again ^ (again >>> 13);
}
