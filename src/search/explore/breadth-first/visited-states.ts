/** Lists the states of a search for its audit. */

import type { StateAtDepth } from "../../../modelling/model/audit/audit.ts";
import { readState } from "../kernel/read-state.ts";
import { BLOCK_STATES, ControlIndex, type SearchMemory, StopReason } from "../kernel/search-memory.ts";

/** Each expanded state once: the first state of every block, then the second, and so on. */
export function* visitedStates(memory: SearchMemory): Generator<StateAtDepth> {
  const { control, levels, fill } = memory;
  const deepest = control[ControlIndex.depth]!;
  // A search that has stopped has not finished its current level.
  const blocks =
    control[ControlIndex.stop] === StopReason.complete
      ? control[ControlIndex.blocks]!
      : (levels[deepest] ?? 0);
  for (let offset = 0; offset < BLOCK_STATES; offset++) {
    for (const block of spreadIndices(blocks)) {
      if (offset >= fill[block]!) continue;
      let [low, high] = [0, deepest];
      while (low < high) {
        const middle = (low + high + 1) >>> 1;
        if (levels[middle]! <= block) low = middle;
        else high = middle - 1;
      }
      yield { state: readState(memory, block * BLOCK_STATES + offset), depth: low };
    }
  }
}

/** Each number below `count` once: 0, then the odd multiples of ever smaller powers of two. */
export function* spreadIndices(count: number): Generator<number> {
  if (count > 0) yield 0;
  for (let step = 2 ** Math.floor(Math.log2(count)); step >= 1; step /= 2)
    for (let at = step; at < count; at += 2 * step) yield at;
}
