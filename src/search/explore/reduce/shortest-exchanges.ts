/** Shortens a sequence of exchanges of ids. Along a long path, the same few ids are exchanged again and again. */

import type { IdGroup } from "./symmetry.ts";

/**
 * The shortest sequence with the same effect as `exchanges`. Both refer to exchanges by their index in a
 * `Canonicalizer`.
 */
export function shortestEquivalentSwaps(
  exchanges: readonly number[],
  groups: readonly IdGroup[],
): readonly number[] {
  let offset = 0;
  return groups.flatMap(({ size }) => {
    const order = Array.from({ length: size }, (_, id) => id);
    const swap = (at: number): void => {
      [order[at], order[at + 1]] = [order[at + 1]!, order[at]!];
    };
    for (const exchange of exchanges) {
      const at = exchange - offset;
      if (at >= 0 && at < size - 1) swap(at);
    }
    // An insertion sort undoes the permutation, so its swaps in reverse order produce it.
    const back: number[] = [];
    for (let i = 1; i < size; i++) {
      for (let at = i - 1; at >= 0 && order[at]! > order[at + 1]!; at--) {
        swap(at);
        back.push(offset + at);
      }
    }
    offset += size - 1;
    return back.reverse();
  });
}
