/** The limits at which a search stops. */

export interface SearchLimits {
  /** Stop soon after more states than this are known; a batch or two may be added. */
  readonly maxStates: number;
  /** Stop before states at this depth are expanded. */
  readonly maxDepth: number;
  /** The limit for states and table. The JavaScript heaps are not included. */
  readonly maxBytes: number;
  /** Whether to search all states despite a violation. Otherwise the search ends with the level of the first one. */
  readonly pastViolations: boolean;
}
