/** A formula can decide at once what takes the real code minutes: whether all pairs of the 4,096 majorities of 13 nodes meet. */

import { evaluationOnlyProduct } from "../logic/computed.ts";
import type { Term } from "../logic/term.ts";
import { noteWorkSizeWatchpoint } from "../values/execution.ts";
import type { SymbolicArray } from "../values/list.ts";

/** The triples of the majorities of seven nodes are a few less. */
const MAX_TUPLES = 300_000;

/** For each loop over subsets around the code that runs, how many there are. */
let around: readonly Term[] = [];

/** Runs a loop. If it and one around it go through subsets, the check of the translation leaves out the sizes with too many. */
export function runWithSubsetNestingLimit<T>({ segments }: SymbolicArray, loop: () => T): T {
  const own = segments
    .map(({ binders }) => binders.flatMap(({ subsets }) => subsets ?? []))
    .find((counts) => counts.length > 0);
  if (own === undefined) return loop();
  const outer = around;
  around = [...outer, ...own];
  try {
    if (around.length > 1) noteWorkSizeWatchpoint(evaluationOnlyProduct(around), MAX_TUPLES);
    return loop();
  } finally {
    around = outer;
  }
}
