/** Builds the visited table of states that are in the arena already. */

import { each } from "../steps/word-source.ts";
import {
  BLOCK,
  bytesUsed,
  Control,
  isTableCrowded,
  type Memory,
  nextSize,
  SLACK,
  setNextSize,
  shareWords,
  tableFits,
} from "./memory.ts";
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

type Index = (memory: Memory, blocks: number) => void;

/** Enters all states of a memory whose table is empty; they must be different.  @returns whether there was room. */
export function indexStates(memory: Memory, maxBytes: number): boolean {
  while (isTableCrowded(memory)) {
    if (!tableFits(memory, nextSize(memory))) return false;
    setNextSize(memory);
  }
  if (bytesUsed(memory) > maxBytes) return false;
  enter(memory, isTiny(memory));
  return true;
}

/**
 * Has the table of a search that is over tell the indices of tiny states too, which stood in it themselves: then it can be
 * asked where a state is, and the search cannot go on.
 */
export function locateTinyStates(memory: Memory): void {
  const { control, table, workers } = memory;
  const slots = 2 * 2 ** control[Control.tableBits]!;
  for (let share = 0; share < workers; share++) {
    const start = share * shareWords(memory);
    table.fill(0, start, Math.min(start + shareWords(memory), start + slots + 2 * SLACK));
  }
  enter(memory, false);
}

function enter(memory: Memory, standsItself: boolean): void {
  const { control, kept, workers, slotWords } = memory;
  const text = `"use strict";
    const { arena, fill, table, control } = memory, w = new Int32Array(${kept});
    ${SIZE}
    for (let block = 0; block < blocks; block++) {
      for (let index = block * ${BLOCK}, end = index + fill[block]; index < end; index++) {
        ${each(kept, (i) => `w[${i}] = arena[index * ${kept} + ${i}];`)}
        ${isTiny(memory) ? mixTiny(kept) : mixExact(Array.from({ length: kept }, (_, i) => `w[${i}]`))}
        let at = ${ownerOf("tag", workers)} * ${shareWords(memory)} + ${homeOf(memory, "tag")};
        while (table[at] !== 0) at += ${slotWords};
        const mark = ${markOf(memory, "tag")};
        ${standsItself ? "table[at] = mark; table[at + 1] = rest;" : enterSource(memory)}
      }
    }`;
  const index = new Function("memory", "blocks", text) as Index;
  index(memory, control[Control.blocks]!);
}
