/** Tracks the fairness of components during the search, in rows of bits with one bit for each constraint. */

import type { FairnessConstraints } from "./fairness.ts";
import { IntStack } from "./int-stack.ts";

/**
 * A stack with two rows for each open component: the constraints that are due, and those that are met. A constraint is
 * *due* if it is weak and enabled in all states of the component, or strong and enabled in one. The component is fair
 * if a step within it meets each due constraint.
 */
export class SccFairnessStack {
  /** The length of a row, in words. */
  readonly words: number;
  /** An extra constraint that is met by visiting an accepting state. */
  readonly accepting: number;
  readonly #weak: Int32Array;
  readonly #due = new IntStack();
  readonly #met = new IntStack();

  constructor({ all }: FairnessConstraints) {
    this.accepting = all.length;
    this.words = (all.length >>> 5) + 1;
    this.#weak = new Int32Array(this.words);
    for (const [i, { kind }] of [...all, { kind: "weak" }].entries())
      if (kind === "weak") this.#weak[i >>> 5]! |= 1 << i;
  }

  /** Pushes a component of one state, which enables the constraints in `enabled`. */
  push(enabled: Int32Array): void {
    for (let i = 0; i < this.words; i++) {
      this.#due.push(enabled[i]!);
      this.#met.push(0);
    }
  }

  /** Merges the top component into the one below it. */
  join(): void {
    const { words } = this;
    const [due, met] = [this.#due.items, this.#met.items];
    const top = this.#due.length - words;
    for (let i = 0; i < words; i++) {
      const at = top + i;
      const below = top - words + i;
      const weak = this.#weak[i]!;
      due[below] = (due[below]! & due[at]! & weak) | ((due[below]! | due[at]!) & ~weak);
      met[below]! |= met[at]!;
    }
    this.pop();
  }

  /** Records that a step within the top component meets a constraint; −1 means none. */
  meet(constraint: number): void {
    if (constraint >= 0)
      this.#met.items[this.#met.length - this.words + (constraint >>> 5)]! |= 1 << constraint;
  }

  /** The due constraints that the top component does not meet: whether any is weak, and which are strong. */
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
