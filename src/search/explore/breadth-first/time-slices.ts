/** Cuts a search that is alone on its thread into slices of time. Slicing changes no result. */

import { runWithPatchedBuiltIns } from "../../../modelling/model/audit/audit.ts";
import type { Interruptible } from "../paths/interruptible.ts";
import { withinTime } from "../steps/within-time.ts";

export const SEARCH_SLICE_MILLISECONDS = 100;

// Taken before the guards replace it.
const { uptime } = process;

/** Milliseconds by a clock that the fake timers of a test do not stop. */
export const monotonicMilliseconds = (): number => 1000 * uptime();

export class SearchTimeSlicer {
  /** Whether the search has left its loop because the slice is over. */
  isOver = false;
  /** After so many milliseconds, a slice is broken off wherever it is. */
  patience = Infinity;
  #end = Infinity;

  /** Sets and returns {@link isOver}. */
  look(): boolean {
    this.isOver = this.#end < Infinity && monotonicMilliseconds() > this.#end;
    return this.isOver;
  }

  /**
   * Runs work that yields when a slice is over. The guards are off between slices, where other code may run.
   * @throws TimedOut
   */
  *run<T>(work: Interruptible<T>): Interruptible<T> {
    for (;;) {
      [this.isOver, this.#end] = [false, monotonicMilliseconds() + SEARCH_SLICE_MILLISECONDS];
      const { done, value } = runWithPatchedBuiltIns(() => withinTime(this.patience, () => work.next()));
      if (done) return value;
      yield;
    }
  }
}
