/** Estimates the rate and the remaining time of a search from its progress reports. */

import type { Progress } from "../../search/explore/explore.ts";

/** Rates are those of the last few seconds. */
const WINDOW_SECONDS = 3;
/** The share of a level that must be expanded before its growth is extrapolated. */
const MIN_SHARE_OF_LEVEL = 0.1;

interface Sample {
  readonly seconds: number;
  readonly states: number;
  /** States whose steps were taken. */
  readonly expanded: number;
}

export class ProgressRateEstimator {
  #samples: Sample[] = [];
  #depth = 0;
  /** The number of known states at the start of each of the last levels. It includes all states of that level. */
  #known: number[] = [];
  #latest: Progress | undefined;

  add(progress: Progress, seconds: number): void {
    // The search has begun again.
    if (progress.states < (this.#latest?.states ?? 0)) this.#samples = [];
    if (this.#latest === undefined || progress.depth !== this.#depth) {
      // Levels that pass between two reports leave no widths to compare.
      this.#known = progress.depth === this.#depth + 1 ? [...this.#known.slice(-2), progress.states] : [];
      this.#depth = progress.depth;
    }
    this.#latest = progress;
    const expanded = (this.#known.at(-1) ?? progress.states) - progress.frontier;
    this.#samples.push({ seconds, states: progress.states, expanded });
    while (this.#samples[1] !== undefined && this.#samples[1].seconds <= seconds - WINDOW_SECONDS) {
      this.#samples.shift();
    }
  }

  /** New states per second. */
  get rate(): number {
    return this.#perSecond("states");
  }

  /**
   * The seconds left, assuming that levels keep shrinking by the current ratio. `undefined` while they grow, or without
   * enough samples.
   */
  get secondsLeft(): number | undefined {
    const [first, second, third] = this.#known;
    if (first === undefined || second === undefined || third === undefined || !this.#latest) return undefined;
    const previous = second - first;
    const current = third - second;
    const { states, frontier } = this.#latest;
    const done = 1 - Math.min(frontier, current) / current;
    if (done < MIN_SHARE_OF_LEVEL) return undefined;
    const next = (states - third) / done;
    const ratio = next / current;
    if (current >= previous || ratio >= 1) return undefined;
    const rate = this.#perSecond("expanded");
    return rate > 0 ? (frontier + next / (1 - ratio)) / rate : undefined;
  }

  #perSecond(what: "states" | "expanded"): number {
    const [first, last] = [this.#samples[0], this.#samples.at(-1)];
    if (first === undefined || last === undefined) return 0;
    if (first === last) return last.seconds > 0 ? last[what] / last.seconds : 0;
    return Math.max(0, (last[what] - first[what]) / (last.seconds - first.seconds));
  }
}
