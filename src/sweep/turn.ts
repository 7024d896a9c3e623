/** What a sweep is told to search, and what it reports back. */

import type { Choice } from "./axes.ts";
import type { Cost } from "./growth.ts";

/** A choice to search, and its share of the time. */
export interface Turn {
  readonly choice: Choice;
  readonly seconds: number;
  readonly isProbe?: boolean;
  /** Whether its scout may rely on symmetry. */
  readonly mayReduce?: boolean;
  /** Whether its scout may leave out the states that show nothing new. */
  readonly isSkim?: boolean;
}

/** How the search of a choice has ended without a violation. */
export interface Report extends Cost {
  /** `vacuous` is complete too. The model `refuses` bounds that do not fit together. A search is `cut` at its share. */
  readonly ending: "complete" | "vacuous" | "refused" | "cut" | "failed";
  /** The actions and faults that have happened in a scout's complete search. */
  readonly happened?: readonly string[];
  /** Whether it is vacuous only for the lack of others. */
  readonly lacksOnlyActions?: boolean;
  /** Whether a scout has skimmed, or relied on a symmetry that only samples have shown. Such a search covers nothing. */
  readonly isReduced?: boolean;
}

export const MIN_SHARE_SECONDS = 2;

/** Whether an earlier search of a turn's choice makes the turn needless. */
export const answers = ({ ending, seconds, isReduced }: Report, turn: Turn): boolean =>
  (ending !== "cut" || seconds >= turn.seconds) &&
  (!isReduced || turn.mayReduce === true || turn.isSkim === true);
