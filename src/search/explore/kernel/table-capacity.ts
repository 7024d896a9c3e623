/** Decides when the visited table must grow, to what size, and whether there is room for that. */

import {
  bytesOfVisitedTable,
  countStates,
  SearchControlIndex,
  type SearchMemory,
  searchMemoryBytesUsed,
  slotCountOf,
  TABLE_OVERFLOW_SLOTS,
  type VisitedTableSize,
  visitedTableSizeOf,
  wordsPerTableShare,
} from "./search-memory.ts";
import { countStatesHeldInMemory } from "./spill-file.ts";
import { isTupleDictionaryCrowded } from "./tuple-dictionary.ts";

/** The load factor at which the table grows, by the words of a slot. */
const LOAD_LIMITS = [0, 0.8, 0.7];

/** A share of one-word slots doubles while it has fewer than 2 to the power of this, and takes at most this part of its reservation. */
const MAX_DOUBLING_BITS = 22;
const MAX_DOUBLING_PART = 1 / 64;

/** The size that the table grows to. A large table of one-word slots grows in smaller steps, which costs time and saves memory. */
export function nextVisitedTableSize(memory: SearchMemory): VisitedTableSize {
  const [bits, half] = visitedTableSizeOf(memory);
  const isSmall = bits < MAX_DOUBLING_BITS && 2 ** bits <= MAX_DOUBLING_PART * wordsPerTableShare(memory);
  return memory.slotWords === 1 && half === 0 && !isSmall ? [bits, 1] : [bits + 1, 0];
}

export function advanceVisitedTableSize(memory: SearchMemory): void {
  const [bits, half] = nextVisitedTableSize(memory);
  memory.control[SearchControlIndex.tableBits] = bits;
  memory.control[SearchControlIndex.tableHalf] = half;
}

/** Whether the table or a dictionary should grow before more states are added. */
export function isAnyHashTableCrowded(memory: SearchMemory): boolean {
  return isTableCrowded(memory) || memory.tuples.some(isTupleDictionaryCrowded);
}

export function isTableCrowded(
  memory: SearchMemory,
  states = memory.disk ? countStatesHeldInMemory(memory.disk) : countStates(memory),
): boolean {
  const { workers, slotWords } = memory;
  return states > workers * slotCountOf(visitedTableSizeOf(memory)) * LOAD_LIMITS[slotWords]!;
}

/** Whether shares of this size fit into the reserved table. */
export function canReservationHoldTable(memory: SearchMemory, size: VisitedTableSize): boolean {
  return (slotCountOf(size) + TABLE_OVERFLOW_SLOTS) * memory.slotWords <= wordsPerTableShare(memory);
}

/** Whether there is room for a larger table, in what is reserved and within `maxBytes`. */
export function canGrowVisitedTable(memory: SearchMemory, maxBytes = Infinity): boolean {
  const next = nextVisitedTableSize(memory);
  const more = bytesOfVisitedTable(memory, next) - bytesOfVisitedTable(memory);
  return canReservationHoldTable(memory, next) && searchMemoryBytesUsed(memory) + more <= maxBytes;
}
