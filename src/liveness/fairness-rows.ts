/** Which fairness constraints a set of states and steps meets: rows of bits, one for each constraint. */

import type { Constraints } from "./fairness.ts";
import { Stack } from "./stack.ts";

/**
 * What is known of components of a graph that are still growing, the latest on top. A constraint is *due* in a component if it
 * is weak and enabled in all of its states, or strong and enabled in one; the component is fair if each that is due is met
 * by a step within it.
 */
export class FairnessRows {
  /** Words of a row. */
  readonly words: number;
  /** The constraint that wanted states meet, as if by a step. */
  readonly wanted: number;
  readonly #weak: Int32Array;
  readonly #due = new Stack();
  readonly #met = new Stack();

  constructor({ all }: Constraints) {
    this.wanted = all.length;
    this.words = (all.length >>> 5) + 1;
    this.#weak = new Int32Array(this.words);
    for (const [i, { kind }] of [...all, { kind: "weak" }].entries())
      if (kind === "weak") this.#weak[i >>> 5]! |= 1 << i;
  }

  /** A new component of one state, in which `enabled` are. */
  push(enabled: Int32Array): void {
    for (let i = 0; i < this.words; i++) {
      this.#due.push(enabled[i]!);
      this.#met.push(0);
    }
  }

  /** The component on top goes into the one below. */
  join(): void {
    const { words } = this;
    const [due, met] = [this.#due.items, this.#met.items];
    const top = this.#due.length - words;
    for (let i = 0; i < words; i++) {
      const [at, below, weak] = [top + i, top - words + i, this.#weak[i]!];
      due[below] = (due[below]! & due[at]! & weak) | ((due[below]! | due[at]!) & ~weak);
      met[below]! |= met[at]!;
    }
    this.pop();
  }

  /** A step within the component on top meets a constraint; −1 is none. */
  meet(constraint: number): void {
    if (constraint >= 0)
      this.#met.items[this.#met.length - this.words + (constraint >>> 5)]! |= 1 << constraint;
  }

  /** The constraints that are due in the component on top and not met there: the weak ones, and the strong ones. */
  get missing(): { readonly weak: boolean; readonly strong: Int32Array | undefined } {
    const top = this.#due.length - this.words;
    const missing = Int32Array.from(
      { length: this.words },
      (_, i) => this.#due.items[top + i]! & ~this.#met.items[top + i]!,
    );
    const strong = missing.map((row, i) => row & ~this.#weak[i]!);
    return {
      weak: missing.some((row, i) => (row & this.#weak[i]!) !== 0),
      strong: strong.some((row) => row !== 0) ? strong : undefined,
    };
  }

  pop(): void {
    this.#due.length -= this.words;
    this.#met.length -= this.words;
  }
}
