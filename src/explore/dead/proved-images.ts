/**
 * Proves the rules of dead values in the images that the test of symmetry visits. Code that tells ids apart only by reading
 * a dead value, or by failing to overwrite one, would pass that test: a reset value looks the same in every image.
 *
 * The same calls of bodies list the steps for that test, which is far quicker than running each body on two kinds of draft.
 */

import { unswallowed } from "../../schema/drafts/alarm.ts";
import type { ImageProof } from "../reduce/subjects.ts";
import type { View } from "../steps/view.ts";
import { copy, grown, offHeap } from "../steps/words.ts";
import type { DeadProof } from "./proof.ts";

export class ProvedImages implements ImageProof {
  readonly before: Int32Array;
  after: Int32Array;
  count = 0;
  calls = 0;
  readonly read: Int32Array;
  readonly wrote: Int32Array;
  readonly guards: Int32Array;
  /** For each action, generated code that runs it in the proof's state. It counts its calls, and calls {@link add} for each step. */
  trials: readonly (() => void)[] = [];
  readonly #proof: DeadProof;
  readonly #loaded: Int32Array;

  constructor(proof: DeadProof) {
    const words = (): Int32Array => offHeap(proof.before.length);
    [this.before, this.after, this.#loaded] = [words(), words(), words()];
    [this.read, this.wrote] = [words(), words()];
    this.guards = proof.guards;
    this.#proof = proof;
  }

  get isRefuted(): boolean {
    return this.#proof.isRefuted;
  }

  list(action: number): void {
    const proof = this.#proof;
    const tryAction = (): void => proof.accesses.noting(this, this.trials[action]!);
    copy(proof.before, this.#loaded);
    this.#load(this.before);
    this.count = 0;
    try {
      unswallowed(() => proof.holdsDuring(tryAction));
    } finally {
      // The kernel unfolds only what differs from the state that it has loaded last.
      this.#load(this.#loaded);
    }
  }

  #load(state: Int32Array): void {
    const { before, after } = this.#proof;
    for (let i = 0; i < state.length; i++) before[i] = after[i] = state[i]!;
  }

  /** Lists the step that a body has just taken. */
  add(): void {
    const state = this.#proof.after;
    const at = this.count++ * state.length;
    if (at === this.after.length) this.after = grown(this.after);
    for (let i = 0; i < state.length; i++) this.after[at + i] = state[i]!;
  }

  ofProperty(view: View): void {
    this.#proof.afterProperty(view);
  }
}
