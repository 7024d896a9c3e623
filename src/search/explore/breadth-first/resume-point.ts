/** Tracks the point from which a worker's search can be resumed: its final counts, and the blocks to expand again. */

import type { SearchReport } from "./report.ts";

/** Counts of steps and events. A resumed search finds again whatever was found after them. */
type Totals = Omit<SearchReport["settled"], "unsettled">;

/** It tracks nothing unless the search can be resumed. */
export class ResumePointTracker {
  readonly #isKept: boolean;
  readonly #count: () => Totals;
  /** Blocks that must be expanded first. */
  readonly #first: number[];
  /** Started blocks whose successors may still be in flight. The last may be the current block. */
  #begun: number[] = [];
  #isInBlock = false;
  /** The counts before the started blocks, and before the current block. */
  #settled: Totals;
  #beforeBlock: Totals;

  /**
   * @param unsettled in a resumed search, the blocks that the stop interrupted
   * @param isKept whether the search can be resumed
   * @param count returns the counts so far
   */
  constructor(unsettled: readonly number[], isKept: boolean, count: () => Totals) {
    this.#first = [...unsettled];
    this.#isKept = isKept;
    this.#count = count;
    this.#settled = this.#beforeBlock = count();
  }

  /** The next block that must be expanded first. */
  next(): number | undefined {
    return this.#first.shift();
  }

  begin(block: number): void {
    this.#isInBlock = true;
    if (!this.#isKept) return;
    this.#begun.push(block);
    this.#beforeBlock = this.#count();
  }

  /** The current block is fully expanded. */
  end(): void {
    this.#isInBlock = false;
  }

  /** All successors of the started blocks have been looked up, except for those of the current block. */
  settle(): void {
    if (!this.#isKept) return;
    this.#begun = this.#isInBlock ? this.#begun.slice(-1) : [];
    this.#settled = this.#isInBlock ? this.#beforeBlock : this.#count();
  }

  get report(): SearchReport["settled"] {
    return { ...this.#settled, unsettled: [...this.#first, ...this.#begun] };
  }
}
