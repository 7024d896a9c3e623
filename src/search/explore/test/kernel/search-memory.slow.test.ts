import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { growVisitedTableShare } from "../../kernel/grow-table.ts";
import { rebuildVisitedTable } from "../../kernel/index-states.ts";
import {
  attachSearchMemory,
  reserveSearchMemory,
  SearchControlIndex,
  type SearchMemory,
  STATES_PER_BLOCK,
  searchMemoryBuffersOf,
  searchMemoryBytesUsed,
  wordsPerTableShare,
} from "../../kernel/search-memory.ts";
import {
  advanceVisitedTableSize,
  canGrowVisitedTable,
  isAnyHashTableCrowded,
} from "../../kernel/table-capacity.ts";
import { homeSlotSource, slotTagSource, TABLE_SIZE_SOURCE } from "../../kernel/visited-table-source.ts";

const MEBIBYTE = 2 ** 20;

/** The last worker's share of the table. */
function lastShare(memory: SearchMemory): Int32Array {
  return memory.table.subarray((memory.workers - 1) * wordsPerTableShare(memory));
}

/** The slot that holds an entry, found as the kernel does it; −1 where an empty one comes first. */
function find(memory: SearchMemory, tag: number, rest: number): number {
  const share = lastShare(memory);
  let slot = tag >>> (32 - memory.control[SearchControlIndex.tableBits]!);
  while (share[slot * 2] !== 0) {
    if (share[slot * 2] === tag && share[slot * 2 + 1] === rest) return slot;
    slot++;
  }
  return -1;
}

function insert(memory: SearchMemory, tag: number, rest: number): void {
  const share = lastShare(memory);
  let slot = tag >>> (32 - memory.control[SearchControlIndex.tableBits]!);
  while (share[slot * 2] !== 0) slot++;
  share[slot * 2] = tag;
  share[slot * 2 + 1] = rest;
  memory.control[SearchControlIndex.states]!++;
}

/** Doubles the table, of which only the last worker has anything.  @returns whether there was room. */
function grow(memory: SearchMemory): boolean {
  if (!canGrowVisitedTable(memory)) return false;
  growVisitedTableShare(memory, memory.workers - 1);
  memory.control[SearchControlIndex.tableBits]!++;
  return true;
}

/** How many slots hold an entry; −1 if something is left in an empty one, which other workers would take for a state. */
function occupied({ table }: SearchMemory): number {
  let count = 0;
  for (let at = 0; at < table.length; at += 2) {
    if (table[at] !== 0) count++;
    else if (table[at + 1] !== 0) return -1;
  }
  return count;
}

/** Odd tags: some anywhere, some as close together as tags can be. */
const tags = fc
  .tuple(
    fc.nat({ max: 40_000 }),
    fc.array(fc.tuple(fc.constantFrom(0, 0x0100_0000, 0x7fff_0000, 0xffff_f000), fc.nat({ max: 1000 })), {
      maxLength: 3,
    }),
    fc.integer(),
  )
  .map(([count, clusters, seed]) => {
    const scattered = Array.from({ length: count }, (_, i) => Math.imul(seed ^ i, 0x9e3779b1));
    const clustered = clusters.flatMap(([from, length]) => Array.from({ length }, (_, i) => from + 4 * i));
    return [...clustered, ...scattered].map((tag) => tag | 1);
  });

describe("growing the table of visited states", () => {
  test.each([1, 3])("loses no entry, wherever the tags cluster, with %i workers", async (workers) => {
    const property = fc.property(tags, (all) => {
      const memory = reserveSearchMemory({ words: 1, isTiny: true }, 3 * MEBIBYTE * workers, workers);
      const tags = all.slice(0, 2 ** memory.control[SearchControlIndex.tableBits]! * 0.7);
      for (const [i, tag] of tags.entries()) insert(memory, tag, i + 1);
      while (grow(memory)) {
        expect(tags.findIndex((tag, i) => find(memory, tag, i + 1) < 0)).toBe(-1);
      }
      expect(memory.control[SearchControlIndex.tableBits]).toBe(18);
      expect(occupied(memory)).toBe(tags.length);
    });
    await fc.assert(property, { numRuns: 12 });
  });

  test.each([1, 2])("keeps every folded state where it is looked for, with %i workers", (workers) => {
    const memory = reserveSearchMemory({ words: 12, isTiny: false }, 2 ** 21, workers);
    const { control, arena, fill, table, kept } = memory;
    const count = 30_000;
    control[SearchControlIndex.states] = count;
    control[SearchControlIndex.blocks] = Math.ceil(count / STATES_PER_BLOCK);
    fill
      .fill(STATES_PER_BLOCK, 0, Math.floor(count / STATES_PER_BLOCK))
      .fill(
        count % STATES_PER_BLOCK,
        Math.floor(count / STATES_PER_BLOCK),
        control[SearchControlIndex.blocks],
      );
    for (let index = 0; index < count; index++) arena.set([index, index % 7], index * kept);
    expect(rebuildVisitedTable(memory, Infinity)).toBe(true);
    const text = `const { arena, control } = memory; ${TABLE_SIZE_SOURCE} ${slotTagSource(memory, "entry")} return ${homeSlotSource(memory, "tag")};`;
    const home = new Function("memory", "entry", text) as (memory: SearchMemory, entry: number) => number;
    const isFound = (entry: number, at: number): boolean => {
      const start = at - (at % wordsPerTableShare(memory));
      const from = start + home(memory, entry);
      return from <= at && !table.subarray(from, at).includes(0);
    };
    for (let times = 0; canGrowVisitedTable(memory); times++) {
      for (let worker = 0; worker < workers; worker++) growVisitedTableShare(memory, worker);
      advanceVisitedTableSize(memory);
      const entries = [...table.entries()].filter(([, entry]) => entry !== 0);
      expect(entries.length).toBe(count);
      expect(entries.findIndex(([at, entry]) => !isFound(entry, at))).toBe(-1);
      expect(times).toBeLessThan(9);
    }
    expect(control[SearchControlIndex.tableBits]! * workers).toBeGreaterThan(16);
  });

  test("reports if tags cluster so much that an entry could be lost", () => {
    const memory = reserveSearchMemory({ words: 1, isTiny: true }, 3 * MEBIBYTE, 1);
    for (let i = 0; i < 5000; i++) insert(memory, 0x4000_0001 + 2 * i, i + 1);
    expect(() => grow(memory)).toThrow("too many states have similar tags");
  });

  test("can go on between insertions until the table has its greatest size", () => {
    const memory = reserveSearchMemory({ words: 1, isTiny: true }, 3 * MEBIBYTE, 1);
    const tags: number[] = [];
    for (let i = 0; !isAnyHashTableCrowded(memory) || grow(memory); i++) {
      tags.push(Math.imul(i, 0x85ebca6b) | 1);
      insert(memory, tags[i]!, i + 1);
    }
    expect(tags.length).toBeGreaterThan(150_000);
    expect(tags.findIndex((tag, i) => find(memory, tag, i + 1) < 0)).toBe(-1);
  });
});

describe("reserving memory", () => {
  test("takes at least room for a small search, however little is asked for", () => {
    const { fill, table } = reserveSearchMemory({ words: 3, isTiny: false }, 0, 1);
    expect(fill.length).toBe(64);
    expect(table.length).toBeGreaterThan(2 ** 17);
  });

  test("counts what is used, not what is reserved", () => {
    const memory = reserveSearchMemory({ words: 2, isTiny: true }, 64 * MEBIBYTE, 1);
    const before = searchMemoryBytesUsed(memory);
    expect(before).toBeLessThan(MEBIBYTE);
    memory.control[SearchControlIndex.blocks]! += 10;
    expect(searchMemoryBytesUsed(memory) - before).toBe(10 * (64 * 2 * 4 + 8));
  });

  test("gives another thread all of a reservation of more than 4 GiB", () => {
    const memory = reserveSearchMemory({ words: 1, isTiny: true }, 6 * 1024 * MEBIBYTE, 1);
    expect(memory.table.byteLength).toBeGreaterThan(2 ** 32);
    const { table, arena } = attachSearchMemory(structuredClone(searchMemoryBuffersOf(memory)));
    expect(table.length).toBe(memory.table.length);
    expect(arena.length).toBe(memory.arena.length);
  });
});
