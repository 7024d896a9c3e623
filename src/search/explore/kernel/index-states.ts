/** Rebuilds the visited table from stored states: after a checkpoint is loaded, and for liveness checking. */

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

/** Inserts all stored states, which must be distinct, into an empty table.  @returns whether there was room. */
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
 * Rebuilds the table of a finished search so that it maps every state to its index, including tiny states and those on
 * disk. The search cannot continue afterwards.
 * @returns the memory in which to look states up
 * @throws RangeError if no table is that large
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
  throw new RangeError(`${countStates(memory)} states are too many for liveness properties`);
}

export function emptyTable(memory: Memory): void {
  const { table, workers, slotWords } = memory;
  for (let share = 0; share < workers; share++) {
    const start = share * shareWords(memory);
    table.fill(0, start, start + slotWords * (slotsOf(sizeOf(memory)) + SLACK));
  }
}

function enter(memory: Memory, isInSlot: boolean): void {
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
        ${isInSlot ? "table[at] = mark; table[at + 1] = rest;" : enterSource(memory)}
      }
    }`;
  const index = new Function("memory", "blocks", "stored", text) as Index;
  index(memory, control[Control.blocks]!, storedStates(memory));
}
