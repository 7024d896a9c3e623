/** A long way exchanges the same few ids again and again: what all of it comes to is short. */

import type { IdGroup } from "./symmetry.ts";

/** As few exchanges as there need be that do the same as `exchanges`, both by their numbers in a `Canonicalizer`. */
export function shortened(exchanges: readonly number[], groups: readonly IdGroup[]): readonly number[] {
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
    // What puts the ids back in their order brings about the new one when it is undone.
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
