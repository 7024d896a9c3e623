/**
 * Moves the pending states of a search on disk to its file, with delayed duplicate detection. This happens at the end
 * of each level and whenever memory is full.
 *
 * When memory is full, the table forgets all states. It may then take a state for new that the file has already. So a
 * spill has two steps: all workers read the forgotten blocks in order and mark the held states that they meet there;
 * then one worker appends the other pending states. The search expands only states in the file, so it visits each state
 * once.
 */

import { andOverWordsSource } from "../steps/word-source.ts";
import { allocateOffHeapWords, CACHE_LINE_WORDS } from "../steps/words.ts";
import { clearVisitedTable } from "./index-states.ts";
import {
  countStates,
  SearchControlIndex,
  type SearchMemory,
  STATES_PER_BLOCK,
  StopReason,
  stopSearch,
  wordsPerTableShare,
} from "./search-memory.ts";
import {
  countStatesHeldInMemory,
  hasFullSpillList,
  SPILL_FILE_AT_LIMIT,
  SpillControlIndex,
  type SpillFile,
  SpillListFieldOffset,
} from "./spill-file.ts";
import { readWords, writeWords } from "./state-file.ts";
import {
  hasFingerprintSource,
  hashTagSource,
  homeSlotSource,
  ownerWorkerSource,
  slotFingerprintSource,
  stateOffsetSource,
  TABLE_SIZE_SOURCE,
} from "./visited-table-source.ts";

/** Blocks that are read or written at once. */
const CHUNK = 256;

/** Marks the held states that are in the blocks `from` to `to`, whose words are in `chunk`. */
type Mark = (chunk: Int32Array, from: number, to: number) => void;

/** One worker's part in a spill. */
export class DiskSpiller {
  readonly #memory: SearchMemory;
  readonly #disk: SpillFile;
  readonly #chunk: Int32Array;
  readonly #mark: Mark;

  constructor(memory: SearchMemory, disk: SpillFile) {
    this.#memory = memory;
    this.#disk = disk;
    this.#chunk = allocateOffHeapWords(CHUNK * STATES_PER_BLOCK * memory.kept);
    this.#mark = compileMark(memory, disk);
  }

  get pending(): number {
    return this.#memory.control[SearchControlIndex.states]! - countStates(this.#memory);
  }

  /** Whether a spill cannot wait for the end of the level: memory is full, or the search may have more than `maxStates`. */
  isDue(maxStates: number): boolean {
    if (hasFullSpillList(this.#disk)) return true;
    // Counting costs a pass over the forgotten blocks, so it waits until more states are pending than there are such
    // blocks.
    const isWorthCounting = this.pending > this.#disk.control[SpillControlIndex.forgotten]!;
    return isWorthCounting && this.#memory.control[SearchControlIndex.states]! > maxStates;
  }

  get isUnderWay(): boolean {
    return this.#disk.control[SpillControlIndex.spilling] === 1;
  }

  set isUnderWay(is: boolean) {
    this.#disk.control[SpillControlIndex.spilling] = is ? 1 : 0;
  }

  /** The first step, for this worker's part of the file. Once `isGivenUp`, the second must not follow. */
  markDuplicates(worker: number, isGivenUp: () => boolean): void {
    const { control, kept } = this.#memory;
    const forgotten = this.#disk.control[SpillControlIndex.forgotten]!;
    const stride = control[SearchControlIndex.awake]! * CHUNK;
    for (let from = worker * CHUNK; from < forgotten && !isGivenUp(); from += stride) {
      const to = Math.min(forgotten, from + CHUNK);
      readWords(
        this.#disk,
        this.#chunk.subarray(0, (to - from) * STATES_PER_BLOCK * kept),
        from * STATES_PER_BLOCK * kept,
      );
      this.#mark(this.#chunk, from, to);
    }
  }

  /** The second step, while all other workers wait. If the file has no room, the search stops as it does without memory. */
  store(): void {
    const memory = this.#memory;
    for (let owner = 0; owner < memory.workers; owner++) {
      if (this.#storeList(owner)) continue;
      stopSearch(memory, StopReason.memory);
      return;
    }
    memory.control[SearchControlIndex.states] = countStates(memory);
    if (hasFullSpillList(this.#disk)) this.#forgetAll();
  }

  /** @returns whether the file had room */
  #storeList(owner: number): boolean {
    const { arena, kept } = this.#memory;
    const { lists, listRoom, duplicates } = this.#disk;
    const list = lists.subarray(owner * CACHE_LINE_WORDS);
    if (list[SpillListFieldOffset.held]! > listRoom) throw new Error("a list of held states has overflowed");
    const chunk = this.#chunk;
    const end = owner * listRoom + list[SpillListFieldOffset.held]!;
    for (let place = owner * listRoom + list[SpillListFieldOffset.pendingFrom]!; place < end;) {
      let count = 0;
      for (; place < end && count < CHUNK * STATES_PER_BLOCK; place++) {
        if ((duplicates[place >>> 5]! & (1 << place)) !== 0) continue;
        for (let i = 0; i < kept; i++) chunk[count * kept + i] = arena[place * kept + i]!;
        count++;
      }
      if (!this.#append(count, owner)) return false;
    }
    list[SpillListFieldOffset.pendingFrom] = list[SpillListFieldOffset.held]!;
    return true;
  }

  /** Appends the first states of the chunk, in blocks of their own.  @returns whether the file had room */
  #append(count: number, owner: number): boolean {
    const { control, fill, origin, kept } = this.#memory;
    const disk = this.#disk;
    const start = control[SearchControlIndex.blocks]!;
    const end = start + Math.ceil(count / STATES_PER_BLOCK);
    const size = STATES_PER_BLOCK * kept;
    if (4 * end * size > disk.maxBytes) return this.#fail(SPILL_FILE_AT_LIMIT);
    if (end > fill.length) return false;
    try {
      writeWords(disk, this.#chunk.subarray(0, (end - start) * size), start * size);
    } catch (error) {
      const { errno } = error as NodeJS.ErrnoException;
      if (errno === undefined) throw error;
      return this.#fail(errno);
    }
    for (let block = start; block < end; block++)
      fill[block] = Math.min(STATES_PER_BLOCK, count - (block - start) * STATES_PER_BLOCK);
    origin.fill(owner + 1, start, end);
    control[SearchControlIndex.blocks] = end;
    disk.control[SpillControlIndex.stored]! += count;
    return true;
  }

  #fail(failure: number): false {
    this.#disk.control[SpillControlIndex.failure] = failure;
    return false;
  }

  #forgetAll(): void {
    const { control, lists, duplicates } = this.#disk;
    control[SpillControlIndex.peakHeld] = Math.max(
      control[SpillControlIndex.peakHeld]!,
      countStatesHeldInMemory(this.#disk),
    );
    control[SpillControlIndex.forgotten] = this.#memory.control[SearchControlIndex.blocks]!;
    lists.fill(0);
    duplicates.fill(0);
    clearVisitedTable(this.#memory);
  }
}

/** Like a look-up, this touches the slots for a whole block first, so that the cache misses overlap. */
function compileMark(memory: SearchMemory, disk: SpillFile): Mark {
  const { kept, workers, slotWords } = memory;
  const words = Array.from({ length: kept }, (_, i) => `chunk[start + i * ${kept} + ${i}]`);
  const text = `"use strict";
    const { arena, table, fill, control } = memory, { duplicates } = disk;
    const marks = new Int32Array(${STATES_PER_BLOCK}), homes = new Int32Array(${STATES_PER_BLOCK});
    let sink = 0;
    return function markHeld(chunk, from, to) {
      ${TABLE_SIZE_SOURCE}
      for (let block = from, start = 0; block < to; block++, start += ${STATES_PER_BLOCK * kept}) {
        const count = fill[block];
        for (let i = 0; i < count; i++) {
          ${hashTagSource(words)}
          marks[i] = ${slotFingerprintSource(memory, "tag")};
          homes[i] = ${ownerWorkerSource("tag", workers)} * ${wordsPerTableShare(memory)} + ${homeSlotSource(memory, "tag")};
        }
        for (let i = 0; i < count; i++) sink ^= table[homes[i]];
        for (let i = 0; i < count; i++) {
          const mark = marks[i];
          for (let at = homes[i], entry; (entry = table[at]) !== 0; at += ${slotWords}) {
            if (!(${hasFingerprintSource(memory, "entry", "mark")})) continue;
            const state = ${stateOffsetSource(memory, "entry")};
            if (!(${andOverWordsSource(kept, (i) => `arena[state + ${i}] === ${words[i]}`)})) continue;
            const place = state / ${kept};
            Atomics.or(duplicates, place >>> 5, 1 << place);
            break;
          }
        }
      }
    };`;
  return new Function("memory", "disk", text)(memory, disk) as Mark;
}
