/** Builds the visited table of states that are stored already. */

import { each } from "../steps/word-source.ts";
import {
  BLOCK,
  bytesUsed,
  Control,
  countStates,
  indexBitsFor,
  isTableCrowded,
  type Memory,
  nextSize,
  SLACK,
  setNextSize,
  shareWords,
  sizeOf,
  slotsOf,
  tableFits,
} from "./memory.ts";
import { type StoredStates, storedStates } from "./read-state.ts";
import {
  enterSource,
  homeOf,
  isTiny,
  markOf,
  mixExact,
  mixTiny,
  ownerOf,
  SIZE,
} from "./visited-table-source.ts";

type Index = (memory: Memory, blocks: number, stored: StoredStates) => void;

/** Enters all states of a memory whose table is empty; they must be different.  @returns whether there was room. */
export function indexStates(memory: Memory, maxBytes: number): boolean {
  while (isTableCrowded(memory, countStates(memory))) {
    if (!tableFits(memory, nextSize(memory))) return false;
    setNextSize(memory);
  }
  if (bytesUsed(memory) > maxBytes) return false;
  enter(memory, isTiny(memory));
  return true;
}

/**
 * Has the table of a search that is over tell the index of every state, also of tiny ones and of those on disk. The search cannot
 * go on afterwards.
 * @returns the memory to ask  @throws RangeError if no table is that large
 */
export function locateStates(memory: Memory): Memory {
  if (isTiny(memory)) {
    emptyTable(memory);
    enter(memory, false);
  }
  if (memory.disk === undefined) return memory;
  const located = { ...memory, indexBits: indexBitsFor(memory.control[Control.blocks]! * BLOCK) };
  // Nothing is held any more, so the arena can cache the file.
  storedStates(located, memory.arena);
  emptyTable(located);
  if (indexStates(located, Infinity)) return located;
  throw new RangeError(`${countStates(memory)} states are too many for properties of whole runs`);
}

export function emptyTable(memory: Memory): void {
  const { table, workers, slotWords } = memory;
  for (let share = 0; share < workers; share++) {
    const start = share * shareWords(memory);
    table.fill(0, start, start + slotWords * (slotsOf(sizeOf(memory)) + SLACK));
  }
}

function enter(memory: Memory, standsItself: boolean): void {
  const { control, kept, workers, slotWords } = memory;
  const text = `"use strict";
    const { fill, table, control } = memory, { words } = stored, w = new Int32Array(${kept});
    ${SIZE}
    for (let block = 0; block < blocks; block++) {
      let state = stored.locate(block * ${BLOCK * kept});
      for (let index = block * ${BLOCK}, end = index + fill[block]; index < end; index++, state += ${kept}) {
        ${each(kept, (i) => `w[${i}] = words[state + ${i}];`)}
        ${isTiny(memory) ? mixTiny(kept) : mixExact(Array.from({ length: kept }, (_, i) => `w[${i}]`))}
        let at = ${ownerOf("tag", workers)} * ${shareWords(memory)} + ${homeOf(memory, "tag")};
        while (table[at] !== 0) at += ${slotWords};
        const mark = ${markOf(memory, "tag")};
        ${standsItself ? "table[at] = mark; table[at + 1] = rest;" : enterSource(memory)}
      }
    }`;
  const index = new Function("memory", "blocks", "stored", text) as Index;
  index(memory, control[Control.blocks]!, storedStates(memory));
}
