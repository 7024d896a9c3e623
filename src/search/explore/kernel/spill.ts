/**
 * Moves the pending states of a search on disk to its file, with delayed duplicate detection. This happens at the end
 * of each level and whenever memory is full.
 *
 * When memory is full, the table forgets all states. It may then take a state for new that the file has already. So a
 * spill has two steps: all workers read the forgotten blocks in order and mark the held states that they meet there;
 * then one worker appends the other pending states. The search expands only states in the file, so it visits each state
 * once.
 */

import { everyWordSource } from "../steps/word-source.ts";
import { CACHE_LINE_WORDS, offHeap } from "../steps/words.ts";
import { emptyTable } from "./index-states.ts";
import {
  BLOCK_STATES,
  ControlIndex,
  countStates,
  type SearchMemory,
  StopReason,
  shareWords,
  stopSearch,
} from "./search-memory.ts";
import {
  AT_LIMIT,
  countHeld,
  DiskControl,
  hasFullList,
  type SpillFile,
  SpillListIndex,
} from "./spill-file.ts";
import { readWords, writeWords } from "./state-file.ts";
import {
  hashTagSource,
  hasMarkSource,
  homeSlotSource,
  markSource,
  ownerSource,
  stateOffsetSource,
  TABLE_SIZE_SOURCE,
} from "./visited-table-source.ts";

/** Blocks that are read or written at once. */
const CHUNK = 256;

/** Marks the held states that are in the blocks `from` to `to`, whose words are in `chunk`. */
type Mark = (chunk: Int32Array, from: number, to: number) => void;

/** One worker's part in a spill. */
export class Spill {
  readonly #memory: SearchMemory;
  readonly #disk: SpillFile;
  readonly #chunk: Int32Array;
  readonly #mark: Mark;

  constructor(memory: SearchMemory, disk: SpillFile) {
    this.#memory = memory;
    this.#disk = disk;
    this.#chunk = offHeap(CHUNK * BLOCK_STATES * memory.kept);
    this.#mark = compileMark(memory, disk);
  }

  get pending(): number {
    return this.#memory.control[ControlIndex.states]! - countStates(this.#memory);
  }

  /** Whether a spill cannot wait for the end of the level: memory is full, or the search may have more than `maxStates`. */
  isDue(maxStates: number): boolean {
    if (hasFullList(this.#disk)) return true;
    // Counting costs a pass over the forgotten blocks, so it waits until more states are pending than there are such
    // blocks.
    const isWorthCounting = this.pending > this.#disk.control[DiskControl.forgotten]!;
    return isWorthCounting && this.#memory.control[ControlIndex.states]! > maxStates;
  }

  get isUnderWay(): boolean {
    return this.#disk.control[DiskControl.spilling] === 1;
  }

  set isUnderWay(is: boolean) {
    this.#disk.control[DiskControl.spilling] = is ? 1 : 0;
  }

  /** The first step, for this worker's part of the file. Once `isGivenUp`, the second must not follow. */
  markDuplicates(worker: number, isGivenUp: () => boolean): void {
    const { control, kept } = this.#memory;
    const forgotten = this.#disk.control[DiskControl.forgotten]!;
    const stride = control[ControlIndex.awake]! * CHUNK;
    for (let from = worker * CHUNK; from < forgotten && !isGivenUp(); from += stride) {
      const to = Math.min(forgotten, from + CHUNK);
      readWords(
        this.#disk,
        this.#chunk.subarray(0, (to - from) * BLOCK_STATES * kept),
        from * BLOCK_STATES * kept,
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
    memory.control[ControlIndex.states] = countStates(memory);
    if (hasFullList(this.#disk)) this.#forgetAll();
  }

  /** @returns whether the file had room */
  #storeList(owner: number): boolean {
    const { arena, kept } = this.#memory;
    const { lists, listRoom, duplicates } = this.#disk;
    const list = lists.subarray(owner * CACHE_LINE_WORDS);
    if (list[SpillListIndex.held]! > listRoom) throw new Error("a list of held states has overflowed");
    const chunk = this.#chunk;
    const end = owner * listRoom + list[SpillListIndex.held]!;
    for (let place = owner * listRoom + list[SpillListIndex.pendingFrom]!; place < end; ) {
      let count = 0;
      for (; place < end && count < CHUNK * BLOCK_STATES; place++) {
        if ((duplicates[place >>> 5]! & (1 << place)) !== 0) continue;
        for (let i = 0; i < kept; i++) chunk[count * kept + i] = arena[place * kept + i]!;
        count++;
      }
      if (!this.#append(count, owner)) return false;
    }
    list[SpillListIndex.pendingFrom] = list[SpillListIndex.held]!;
    return true;
  }

  /** Appends the first states of the chunk, in blocks of their own.  @returns whether the file had room */
  #append(count: number, owner: number): boolean {
    const { control, fill, origin, kept } = this.#memory;
    const disk = this.#disk;
    const start = control[ControlIndex.blocks]!;
    const end = start + Math.ceil(count / BLOCK_STATES);
    const size = BLOCK_STATES * kept;
    if (4 * end * size > disk.maxBytes) return this.#fail(AT_LIMIT);
    if (end > fill.length) return false;
    try {
      writeWords(disk, this.#chunk.subarray(0, (end - start) * size), start * size);
    } catch (error) {
      const { errno } = error as NodeJS.ErrnoException;
      if (errno === undefined) throw error;
      return this.#fail(errno);
    }
    for (let block = start; block < end; block++)
      fill[block] = Math.min(BLOCK_STATES, count - (block - start) * BLOCK_STATES);
    origin.fill(owner + 1, start, end);
    control[ControlIndex.blocks] = end;
    disk.control[DiskControl.stored]! += count;
    return true;
  }

  #fail(failure: number): false {
    this.#disk.control[DiskControl.failure] = failure;
    return false;
  }

  #forgetAll(): void {
    const { control, lists, duplicates } = this.#disk;
    control[DiskControl.peakHeld] = Math.max(control[DiskControl.peakHeld]!, countHeld(this.#disk));
    control[DiskControl.forgotten] = this.#memory.control[ControlIndex.blocks]!;
    lists.fill(0);
    duplicates.fill(0);
    emptyTable(this.#memory);
  }
}

/** Like a look-up, this touches the slots for a whole block first, so that the cache misses overlap. */
function compileMark(memory: SearchMemory, disk: SpillFile): Mark {
  const { kept, workers, slotWords } = memory;
  const words = Array.from({ length: kept }, (_, i) => `chunk[start + i * ${kept} + ${i}]`);
  const text = `"use strict";
    const { arena, table, fill, control } = memory, { duplicates } = disk;
    const marks = new Int32Array(${BLOCK_STATES}), homes = new Int32Array(${BLOCK_STATES});
    let sink = 0;
    return function markHeld(chunk, from, to) {
      ${TABLE_SIZE_SOURCE}
      for (let block = from, start = 0; block < to; block++, start += ${BLOCK_STATES * kept}) {
        const count = fill[block];
        for (let i = 0; i < count; i++) {
          ${hashTagSource(words)}
          marks[i] = ${markSource(memory, "tag")};
          homes[i] = ${ownerSource("tag", workers)} * ${shareWords(memory)} + ${homeSlotSource(memory, "tag")};
        }
        for (let i = 0; i < count; i++) sink ^= table[homes[i]];
        for (let i = 0; i < count; i++) {
          const mark = marks[i];
          for (let at = homes[i], entry; (entry = table[at]) !== 0; at += ${slotWords}) {
            if (!(${hasMarkSource(memory, "entry", "mark")})) continue;
            const state = ${stateOffsetSource(memory, "entry")};
            if (!(${everyWordSource(kept, (i) => `arena[state + ${i}] === ${words[i]}`)})) continue;
            const place = state / ${kept};
            Atomics.or(duplicates, place >>> 5, 1 << place);
            break;
          }
        }
      }
    };`;
  return new Function("memory", "disk", text)(memory, disk) as Mark;
}
