/** What the observer takes on trust, each as a clause for the verdict. */

export const REACCEPTS =
  "as `reaccepts` says, a quorum accepts a leader's adopted entries anew in its term before it commits them, and later leaders prefer them by that term";

const SEES_STATES =
  "the observations show every leadership and commit: none comes and goes within one step, and a node that commits and compacts in one step commits what the others do";

const KEEPS_RULES =
  "if members change, a leader keeps Adore's rules where it steps down or commits in the same step, acts on a change later than it appends it, appends another entry first, or has been deposed: only a loss of data would show a breach there";

/** Those of `withObserver`. The verdict on a library knows its calls, and names only the cases that occur. */
export const assumedOfModel = (reaccepts: boolean): string[] => [
  SEES_STATES,
  KEEPS_RULES,
  ...(reaccepts ? [REACCEPTS] : []),
];
