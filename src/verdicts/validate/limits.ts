/** The limits of the search for a run that explains a log. */

export interface ValidationLimits {
  /** The most steps that may be filled in for one event, in addition to those filled in earlier. */
  readonly fill: number;
  /** How many events the search may backtrack. */
  readonly back: number;
  /** The most places (a state and a position in the log) that the search visits for one event. */
  readonly places: number;
  /** By how many milliseconds the clocks of two nodes can disagree. */
  readonly skew: number;
}

export const defaultValidationLimits: ValidationLimits = { fill: 3, back: 100, places: 100_000, skew: 0 };
