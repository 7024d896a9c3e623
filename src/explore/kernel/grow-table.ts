/**
 * Has the visited table grow in place. A state's home slot is the top bits of its tag, so the slots are in the order of the tags
 * (but for the short displacements of probing) and growing is one pass from the end to the beginning.
 */

import { type Memory, nextSize, SLACK, type SlotLayout, shareWords, sizeOf, slotsOf } from "./memory.ts";
import { homeOf, SIZE, tagAt } from "./visited-table-source.ts";

/** Words of the smallest page that operating systems deal in. */
const PAGE = 1024;
/** Slots at the start of a share whose entries' new homes can lie before entries that are still to be moved: a third more are few. */
const NEAR = 4 * SLACK;

type Grow = (memory: Memory, start: number, end: number, bits: number, half: number) => void;

/**
 * Has a worker's share grow to the next size; once all workers have, that is the table's.
 * @throws Error if tags cluster so much that this would lose states.
 */
export function growShare(memory: Memory, worker: number): void {
  const { table, slotWords } = memory;
  const start = worker * shareWords(memory);
  const size = nextSize(memory);
  const [end, newEnd] = [sizeOf(memory), size].map((each) => start + slotWords * (slotsOf(each) + SLACK));
  touch(table, end!, newEnd!);
  growing(memory)(memory, start, end!, ...size);
}

/**
 * Has the operating system give the pages of an empty part. One that is read before it is written is the page of zeros that
 * all share, and when that is exchanged, all processors have to be told.
 */
function touch(table: Int32Array, start: number, end: number): void {
  for (let at = start; at < end; at += PAGE) table[at] = 0;
}

const compiled = new Map<string, Grow>();

function growing({ slotWords, kept, indexBits }: SlotLayout): Grow {
  const key = [slotWords, kept, indexBits].join();
  const known = compiled.get(key);
  if (known !== undefined) return known;
  const layout = { slotWords, kept, indexBits };
  const hasRest = slotWords === 2;
  const text = `"use strict";
    const { table, arena, control } = memory, newShift = 32 - bits, newFactor = 2 + half;
    ${SIZE}
    const near = start + ${NEAR * slotWords};
    function insert(tag, entry, rest) {
      let at = start + ${homeOf(layout, "tag", "newShift", "newFactor")};
      while (table[at] !== 0) at += ${slotWords};
      table[at] = entry;
      ${hasRest ? "table[at + 1] = rest;" : ""}
    }
    for (let at = end - ${slotWords}; at >= near; at -= ${slotWords}) {
      const entry = table[at];
      if (entry === 0) continue;
      ${tagAt(layout, "entry")}
      if (at - start - ${homeOf(layout, "tag")} > ${SLACK * slotWords}) throw new Error("too many states have similar tags");
      const rest = ${hasRest ? "table[at + 1]" : "0"};
      table[at] = 0;
      ${hasRest ? "table[at + 1] = 0;" : ""}
      insert(tag, entry, rest);
    }
    // The entries near the start are put aside.
    const aside = table.slice(start, near);
    table.fill(0, start, near);
    for (let at = 0; at < aside.length; at += ${slotWords}) {
      const entry = aside[at];
      if (entry === 0) continue;
      ${tagAt(layout, "entry")}
      insert(tag, entry, ${hasRest ? "aside[at + 1]" : "0"});
    }`;
  const grow = new Function("memory", "start", "end", "bits", "half", text) as Grow;
  compiled.set(key, grow);
  return grow;
}
