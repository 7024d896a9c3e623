/** Lists the states of a search for its audit. */

import type { StateAtDepth } from "../../../modelling/model/audit/audit.ts";
import { readStoredState } from "../kernel/read-state.ts";
import {
  SearchControlIndex,
  type SearchMemory,
  STATES_PER_BLOCK,
  StopReason,
} from "../kernel/search-memory.ts";

/** Each expanded state once: the first state of every block, then the second, and so on. */
export function* visitedStates(memory: SearchMemory): Generator<StateAtDepth> {
  const { control, levels, fill } = memory;
  const deepest = control[SearchControlIndex.depth]!;
  // A search that has stopped has not finished its current level.
  const blocks =
    control[SearchControlIndex.stop] === StopReason.complete
      ? control[SearchControlIndex.blocks]!
      : (levels[deepest] ?? 0);
  for (let offset = 0; offset < STATES_PER_BLOCK; offset++) {
    for (const block of bisectionOrderIndices(blocks)) {
      if (offset >= fill[block]!) continue;
      let [low, high] = [0, deepest];
      while (low < high) {
        const middle = (low + high + 1) >>> 1;
        if (levels[middle]! <= block) low = middle;
        else high = middle - 1;
      }
      yield { state: readStoredState(memory, block * STATES_PER_BLOCK + offset), depth: low };
    }
  }
}

/** Each number below `count` once: 0, then the odd multiples of ever smaller powers of two. */
export function* bisectionOrderIndices(count: number): Generator<number> {
  if (count > 0) yield 0;
  for (let step = 2 ** Math.floor(Math.log2(count)); step >= 1; step /= 2)
    for (let at = step; at < count; at += 2 * step) yield at;
}
