/** How far the search for a run goes. */

export interface SearchLimits {
  /** Steps that can be filled in for one event, beside those that were before. */
  readonly fill: number;
  /** How many events back other ways are looked for. */
  readonly back: number;
  /** Places that are looked at for one event. */
  readonly places: number;
  /** By how many milliseconds the clocks of two nodes can disagree. */
  readonly skew: number;
}

export const defaultLimits: SearchLimits = { fill: 3, back: 100, places: 100_000, skew: 0 };
