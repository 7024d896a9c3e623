/** Reads the progress of a running search from its shared memory. */

import { type Instance, internedTypes } from "../../../modelling/model/instance.ts";
import {
  currentLevelBlockRange,
  SearchControlIndex,
  type SearchMemory,
  STATES_PER_BLOCK,
  searchMemoryBytesUsed,
} from "../kernel/search-memory.ts";
import type { SearchReport } from "./report.ts";

/** How far a search has come. */
export interface Progress {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  /** States of the current level that are not expanded yet. */
  readonly frontier: number;
  readonly bytes: number;
  /** The field that seems to make the state space grow without end, if there is one. */
  readonly growing?: string;
  /** How often the search has begun again because a value was not dead. */
  readonly restarts?: number | undefined;
}

/** The progress of the search in `memory`, including what was found `earlier`. */
export function searchProgressOf(
  instance: Instance,
  memory: SearchMemory,
  earlier: SearchReport | undefined,
  growing: string | undefined,
): Progress {
  const { control, transitions } = memory;
  const [start, end] = currentLevelBlockRange(memory);
  return {
    states: control[SearchControlIndex.states]!,
    transitions: [...transitions, ...(earlier?.fired ?? [])].reduce((sum, count) => sum + count, 0),
    depth: Math.max(0, control[SearchControlIndex.depth]!),
    frontier: Math.max(0, end - start - control[SearchControlIndex.taken]!) * STATES_PER_BLOCK,
    bytes: searchMemoryBytesUsed(memory, internedTypes(instance)),
    ...(growing !== undefined && { growing }),
  };
}
