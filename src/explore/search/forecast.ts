/** Guesses how many states a running search will have. No verdict depends on it. */

import { Control, type Memory } from "../kernel/memory.ts";

/** The growth of levels is measured over this many. */
const SPAN = 2;
/** The logarithm of the growth from level to level is taken to fall at least this much with each. */
const MIN_DECLINE = 0.02;

/** How many states a level has. It must be complete. */
export const widthOf = ({ levels, fill }: Memory, depth: number): number =>
  fill.subarray(levels[depth]!, levels[depth + 1]!).reduce((sum, states) => sum + states, 0);

/** Levels mostly grow and shrink as a bell curve does, so their growth falls evenly. */
export function forecastOf(memory: Memory): number {
  const [states, depth] = [memory.control[Control.states]!, memory.control[Control.depth]!];
  if (depth < 2 * SPAN) return states;
  const [latest, middle, first] = [0, 1, 2].map((spans) => Math.log(widthOf(memory, depth - spans * SPAN)));
  const [recent, earlier] = [(latest! - middle!) / SPAN, (middle! - first!) / SPAN];
  const decline = Math.max(MIN_DECLINE, (earlier - recent) / SPAN);
  // The recent growth is that of the middle of its span.
  let growth = recent - (decline * (SPAN - 1)) / 2;
  let [width, total] = [Math.exp(latest!), states];
  while (width >= 1 && total < Infinity) {
    growth -= decline;
    width *= Math.exp(growth);
    total += width;
  }
  return total;
}
