/** What a sweep is told to search, and what it reports back. */

import type { SweepPoint } from "./axes.ts";

/** A `symmetric` search is exhaustive if the model is as symmetric as it seems. A `novelty` search goes on only from states that show something new. */
export type SearchMethod = "exhaustive" | "symmetric" | "novelty" | "random";

/** A choice to search, and how. */
export interface SweepSearchTask {
  readonly choice: SweepPoint;
  readonly method: SearchMethod;
  /** Its time slice. Work is counted and not timed, so that a seed repeats a sweep. One unit takes about a second. */
  readonly work: number;
  /** That of its random runs. */
  readonly seed?: number;
}

/** The names of the actions and faults that a violation cannot do without. */
export type ActionsNeededByViolation = readonly string[];

/** How a turn has ended without a violation. */
export interface SweepTaskReport {
  /** `vacuous` is complete too. The model `refuses` bounds that do not fit together. A search is `cut` at the end of its slice. */
  readonly ending: "complete" | "vacuous" | "refused" | "cut" | "failed";
  readonly states: number;
  readonly work: number;
  /** Whether it has left out states. Such a search covers nothing. */
  readonly isReduced?: boolean;
  /** The bounds that a complete search has used up. */
  readonly usedUp?: readonly string[];
}

export const REFUSED_BOUNDS_REPORT: SweepTaskReport = { ending: "refused", states: 0, work: 0 };

export const isCompleteUnreducedSearch = ({ ending, isReduced }: SweepTaskReport): boolean =>
  (ending === "complete" || ending === "vacuous") && !isReduced;

/** Whether an earlier search of a turn's choice makes the turn needless. */
export const makesSweepTaskRedundant = (
  { ending, work, isReduced }: SweepTaskReport,
  turn: SweepSearchTask,
): boolean => (ending !== "cut" || work >= turn.work) && (!isReduced || turn.method !== "exhaustive");
