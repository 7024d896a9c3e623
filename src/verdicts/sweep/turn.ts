/** What a sweep is told to search, and what it reports back. */

import type { Choice } from "./axes.ts";

/** A `symmetric` search is exhaustive if the model is as symmetric as it seems. A `novelty` search goes on only from states that show something new. */
export type SearchMethod = "exhaustive" | "symmetric" | "novelty" | "random";

/** A choice to search, and how. */
export interface SweepTurn {
  readonly choice: Choice;
  readonly method: SearchMethod;
  /** Its time slice. Work is counted and not timed, so that a seed repeats a sweep. One unit takes about a second. */
  readonly work: number;
  /** That of its random runs. */
  readonly seed?: number;
}

/** The names of the actions and faults that a violation cannot do without. */
export type NeededActions = readonly string[];

/** How a turn has ended without a violation. */
export interface TurnReport {
  /** `vacuous` is complete too. The model `refuses` bounds that do not fit together. A search is `cut` at the end of its slice. */
  readonly ending: "complete" | "vacuous" | "refused" | "cut" | "failed";
  readonly states: number;
  readonly work: number;
  /** Whether it has left out states. Such a search covers nothing. */
  readonly isReduced?: boolean;
}

export const REFUSED_REPORT: TurnReport = { ending: "refused", states: 0, work: 0 };

export const isComplete = ({ ending, isReduced }: TurnReport): boolean =>
  (ending === "complete" || ending === "vacuous") && !isReduced;

/** Whether an earlier search of a turn's choice makes the turn needless. */
export const makesTurnNeedless = ({ ending, work, isReduced }: TurnReport, turn: SweepTurn): boolean =>
  (ending !== "cut" || work >= turn.work) && (!isReduced || turn.method !== "exhaustive");
