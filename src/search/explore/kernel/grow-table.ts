/**
 * Grows the visited table in place. A state's home slot is given by the top bits of its tag, so the slots are in tag
 * order, apart from the short displacements of probing. Growing is therefore one pass from the end to the beginning.
 */

import {
  type SearchMemory,
  type SlotLayout,
  slotCountOf,
  TABLE_OVERFLOW_SLOTS,
  visitedTableSizeOf,
  wordsPerTableShare,
} from "./search-memory.ts";
import { nextVisitedTableSize } from "./table-capacity.ts";
import { homeSlotSource, slotTagSource, TABLE_SIZE_SOURCE } from "./visited-table-source.ts";

/** Words in the smallest page of common operating systems. */
const PAGE = 1024;
/**
 * In this many slots at the start of a share, an entry's new home can lie before entries that have not moved yet:
 * growth by a third shifts them too little.
 */
const NEAR = 4 * TABLE_OVERFLOW_SLOTS;

type Grow = (memory: SearchMemory, start: number, end: number, bits: number, half: number) => void;

/**
 * Grows a worker's share of the table to the next size. The table has that size once all shares have grown.
 * @throws Error if tags cluster so much that this would lose states.
 */
export function growVisitedTableShare(memory: SearchMemory, worker: number): void {
  const { table, slotWords } = memory;
  const start = worker * wordsPerTableShare(memory);
  const size = nextVisitedTableSize(memory);
  const [end, newEnd] = [visitedTableSizeOf(memory), size].map(
    (each) => start + slotWords * (slotCountOf(each) + TABLE_OVERFLOW_SLOTS),
  );
  touch(table, end!, newEnd!);
  compileGrow(memory)(memory, start, end!, ...size);
}

/**
 * Writes to each page of an empty range, so that the operating system allocates it. A page that is read first maps to
 * the shared zero page, and replacing that mapping later interrupts all processors.
 */
function touch(table: Int32Array, start: number, end: number): void {
  for (let at = start; at < end; at += PAGE) table[at] = 0;
}

const compiled = new Map<string, Grow>();

function compileGrow({ slotWords, kept, indexBits }: SlotLayout): Grow {
  const key = [slotWords, kept, indexBits].join();
  const known = compiled.get(key);
  if (known !== undefined) return known;
  const layout = { slotWords, kept, indexBits };
  const hasRest = slotWords === 2;
  const text = `"use strict";
    const { table, arena, control } = memory, newShift = 32 - bits, newFactor = 2 + half;
    ${TABLE_SIZE_SOURCE}
    const near = start + ${NEAR * slotWords};
    function insert(tag, entry, rest) {
      let at = start + ${homeSlotSource(layout, "tag", "newShift", "newFactor")};
      while (table[at] !== 0) at += ${slotWords};
      table[at] = entry;
      ${hasRest ? "table[at + 1] = rest;" : ""}
    }
    for (let at = end - ${slotWords}; at >= near; at -= ${slotWords}) {
      const entry = table[at];
      if (entry === 0) continue;
      ${slotTagSource(layout, "entry")}
      if (at - start - ${homeSlotSource(layout, "tag")} > ${TABLE_OVERFLOW_SLOTS * slotWords}) throw new Error("too many states have similar tags");
      const rest = ${hasRest ? "table[at + 1]" : "0"};
      table[at] = 0;
      ${hasRest ? "table[at + 1] = 0;" : ""}
      insert(tag, entry, rest);
    }
    // The entries near the start are copied out first.
    const aside = table.slice(start, near);
    table.fill(0, start, near);
    for (let at = 0; at < aside.length; at += ${slotWords}) {
      const entry = aside[at];
      if (entry === 0) continue;
      ${slotTagSource(layout, "entry")}
      insert(tag, entry, ${hasRest ? "aside[at + 1]" : "0"});
    }`;
  const grow = new Function("memory", "start", "end", "bits", "half", text) as Grow;
  compiled.set(key, grow);
  return grow;
}
