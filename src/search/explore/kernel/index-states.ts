/** Rebuilds the visited table from stored states: after a checkpoint is loaded, and for liveness checking. */

import { eachWordSource } from "../steps/word-source.ts";
import { type StoredStateReader, storedStateReaderOf } from "./read-state.ts";
import {
  countStates,
  indexBitsFor,
  SearchControlIndex,
  type SearchMemory,
  STATES_PER_BLOCK,
  searchMemoryBytesUsed,
  slotCountOf,
  TABLE_OVERFLOW_SLOTS,
  visitedTableSizeOf,
  wordsPerTableShare,
} from "./search-memory.ts";
import {
  advanceVisitedTableSize,
  canReservationHoldTable,
  isTableCrowded,
  nextVisitedTableSize,
} from "./table-capacity.ts";
import {
  hashTagSource,
  hasWholeStatesInSlots,
  homeSlotSource,
  ownerWorkerSource,
  slotFingerprintSource,
  TABLE_SIZE_SOURCE,
  tinyStateHashTagSource,
  writeSlotSource,
} from "./visited-table-source.ts";

type Index = (memory: SearchMemory, blocks: number, stored: StoredStateReader) => void;

/** Inserts all stored states, which must be distinct, into an empty table.  @returns whether there was room. */
export function rebuildVisitedTable(memory: SearchMemory, maxBytes: number): boolean {
  while (isTableCrowded(memory, countStates(memory))) {
    if (!canReservationHoldTable(memory, nextVisitedTableSize(memory))) return false;
    advanceVisitedTableSize(memory);
  }
  if (searchMemoryBytesUsed(memory) > maxBytes) return false;
  enter(memory, hasWholeStatesInSlots(memory));
  return true;
}

/**
 * Rebuilds the table of a finished search so that it maps every state to its index, including tiny states and those on
 * disk. The search cannot continue afterwards.
 * @returns the memory in which to look states up
 * @throws RangeError if no table is that large
 */
export function buildStateIndexTable(memory: SearchMemory): SearchMemory {
  if (hasWholeStatesInSlots(memory)) {
    clearVisitedTable(memory);
    enter(memory, false);
  }
  if (memory.disk === undefined) return memory;
  const located = {
    ...memory,
    indexBits: indexBitsFor(memory.control[SearchControlIndex.blocks]! * STATES_PER_BLOCK),
  };
  // Nothing is held any more, so the arena can cache the file.
  storedStateReaderOf(located, memory.arena);
  clearVisitedTable(located);
  if (rebuildVisitedTable(located, Infinity)) return located;
  throw new RangeError(`${countStates(memory)} states are too many for liveness properties`);
}

export function clearVisitedTable(memory: SearchMemory): void {
  const { table, workers, slotWords } = memory;
  for (let share = 0; share < workers; share++) {
    const start = share * wordsPerTableShare(memory);
    table.fill(
      0,
      start,
      start + slotWords * (slotCountOf(visitedTableSizeOf(memory)) + TABLE_OVERFLOW_SLOTS),
    );
  }
}

function enter(memory: SearchMemory, isInSlot: boolean): void {
  const { control, kept, workers, slotWords } = memory;
  const text = `"use strict";
    const { fill, table, control } = memory, { words } = stored, w = new Int32Array(${kept});
    ${TABLE_SIZE_SOURCE}
    for (let block = 0; block < blocks; block++) {
      let state = stored.locate(block * ${STATES_PER_BLOCK * kept});
      for (let index = block * ${STATES_PER_BLOCK}, end = index + fill[block]; index < end; index++, state += ${kept}) {
        ${eachWordSource(kept, (i) => `w[${i}] = words[state + ${i}];`)}
        ${hasWholeStatesInSlots(memory) ? tinyStateHashTagSource(kept) : hashTagSource(Array.from({ length: kept }, (_, i) => `w[${i}]`))}
        let at = ${ownerWorkerSource("tag", workers)} * ${wordsPerTableShare(memory)} + ${homeSlotSource(memory, "tag")};
        while (table[at] !== 0) at += ${slotWords};
        const mark = ${slotFingerprintSource(memory, "tag")};
        ${isInSlot ? "table[at] = mark; table[at + 1] = rest;" : writeSlotSource(memory)}
      }
    }`;
  const index = new Function("memory", "blocks", "stored", text) as Index;
  index(memory, control[SearchControlIndex.blocks]!, storedStateReaderOf(memory));
}
