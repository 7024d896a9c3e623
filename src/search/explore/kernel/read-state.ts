/** Reads visited states from the arena, or from the file of a search on disk. */

import type { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import { allocateOffHeapWords } from "../steps/words.ts";
import { decompressState } from "./folding.ts";
import { type SearchMemory, STATES_PER_BLOCK } from "./search-memory.ts";
import { BlockCache } from "./state-file.ts";

/** The state with an index begins in `words` at `locate(index * kept)`. */
export type StoredStateReader = Pick<BlockCache, "words" | "locate">;

const stored = new WeakMap<SearchMemory, StoredStateReader>();

/** @param cache room for blocks of a file, if this is the first call for the memory; one block is enough for reading in order */
export function storedStateReaderOf(memory: SearchMemory, cache?: Int32Array): StoredStateReader {
  const known = stored.get(memory);
  if (known !== undefined) return known;
  const { arena, disk, kept } = memory;
  const states = disk
    ? new BlockCache(disk, kept, cache ?? allocateOffHeapWords(STATES_PER_BLOCK * kept))
    : { words: arena, locate: (position: number) => position };
  stored.set(memory, states);
  return states;
}

/** Generates the same access. An arena is read without a call. */
export function storedStateAccessSource(
  unit: GeneratedCodeUnit,
  memory: SearchMemory,
  position: string,
): { readonly words: string; readonly at: string } {
  const states = storedStateReaderOf(memory);
  return {
    words: unit.bind(states.words, "stored"),
    at: memory.disk ? `${unit.bind(states, "cache")}.locate(${position})` : position,
  };
}

/** Reads the state at `index` into `state`, which is a new array unless given. */
export function readStoredState(
  memory: SearchMemory,
  index: number,
  state: Int32Array = new Int32Array(memory.words),
): Int32Array {
  const { kept, tuples } = memory;
  const file = memory.disk && storedStateReaderOf(memory);
  const words = file?.words ?? memory.arena;
  const at = file?.locate(index * kept) ?? index * kept;
  if (tuples.length > 0) decompressState(tuples, [words[at]!, words[at + 1]!], state);
  else for (let i = 0; i < kept; i++) state[i] = words[at + i]!;
  return state;
}
