/**
 * Lays out the memory that all workers of a search share: the arena of visited states, the visited table, the parcels
 * between workers, and a few control words.
 *
 * A state's tag selects the worker that owns it. Only the owner looks it up, in a private share of the table. So the
 * table needs no locks or atomic operations, and all shares grow at the same time.
 *
 * The buffers are reserved whole at the start. The operating system allocates pages only as they are touched, so a
 * small search stays small, and no buffer has to pass between threads while the search runs.
 */

import { reservableBytes } from "../../../base/address-space.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { InternedType } from "../../../modelling/schema/types/interned.ts";
import { allocateSharedWords, CACHE_LINE_WORDS, wordCountOf } from "../steps/words.ts";
import { wordsPerActivityRecord } from "../steps/worker-activity.ts";
import { reserveTreeCompression } from "./folding.ts";
import {
  countStatesHeldInMemory,
  reserveSpillFile,
  SpillControlIndex,
  type SpillFile,
  type SpillFileOptions,
} from "./spill-file.ts";
import { bytesOfTuples, type TupleDictionary } from "./tuple-dictionary.ts";

/** States in a block, the unit in which workers take work and allocate room for new states. */
export const STATES_PER_BLOCK = 64;
/** States that are looked up together. */
export const STATES_PER_LOOKUP_BATCH = 256;
/**
 * Parcels of {@link STATES_PER_LOOKUP_BATCH} states that can be in flight to one worker: enough for the time that a thread is kept
 * waiting.
 */
const PARCELS = 64;
/** Slots past the end of a share of the table, so that probing never wraps around; no cluster gets that long below the load limit. */
export const TABLE_OVERFLOW_SLOTS = 4096;
/** log2 of the initial slots of the whole table, and of the fewest slots of a share. */
const FIRST_TABLE_BITS = 16;
const MIN_SHARE_BITS = 12;
const MAX_TABLE_BITS = 30;
/** The slots to reserve for each state, with a margin. */
const SLOTS_PER_STATE = 1.5;
/** States of up to this many words are not folded, since they are faster to look up whole. */
const MAX_WHOLE = 8;
/** An index + 1 must leave some bits of a word for the tag. */
const MAX_STATES = 2 ** 30 - STATES_PER_BLOCK;
/**
 * The fraction of memory in which a search on disk holds states. Dictionaries need most of it, since they never go to
 * disk.
 */
const HELD_PART = { alone: 3 / 4, besideDictionaries: 1 / 8 };
/** Bytes of the table for each held state, just after it has grown; and the most states that are held. */
const HELD_TABLE_BYTES = 7.5;
const MAX_HELD = 2 ** 28;
/** A search that resets dead values runs out of time long before memory, so it keeps longer states whole. */
const MAX_WHOLE_REDUCED = 12;
/** The most levels of a search: more than there is time for. */
export const MAX_SEARCH_DEPTH = 1 << 26;

/** Indices of the control words. Those that are written all the time have cache lines of their own. */
export const SearchControlIndex = {
  /** Bumped when a barrier ends; workers wait on it. */
  generation: 0,
  arrived: 1,
  /** Why to stop, as a {@link StopReason}; 0 to go on. */
  stop: 2,
  /** Set while the workers grow their shares of the table. */
  growing: 3,
  /** The first block after the current level. */
  levelEnd: 4,
  depth: 5,
  /** log2 of the slots of a share of the table. A share has 1.5 times as many if {@link SearchControlIndex.tableHalf} is 1. */
  tableBits: 6,
  /** Set once a property is violated; the level is still finished, so that the least violation is found. */
  violated: 7,
  /** Set when all workers have met at the barrier with a reason to stop. Only then do they leave, together. */
  finished: 8,
  /** Set while a snapshot is requested: workers pause between blocks. */
  pause: 9,
  /** Set when all workers have paused; they then report their results. */
  paused: 10,
  /** Workers that are done with loading the model, or have failed to. */
  loaded: 11,
  /** Set by a worker that comes to a barrier in the middle of a block. */
  busy: 12,
  /** Set when all workers have met and none had anything left to look up. */
  settled: 13,
  /** How many workers take part: all, or only the first, which then also serves the shares of the others. */
  awake: 14,
  tableHalf: 15,
  /** Set once a rule for dead values has failed; the level is still finished, so that every run learns the same. */
  refuted: 16,
  /** Set while the workers leave the processor to another search. */
  held: 17,
  /** States found; in a search on disk, with the pending ones. */
  states: CACHE_LINE_WORDS,
  /** Blocks handed out for new states. */
  blocks: 2 * CACHE_LINE_WORDS,
  /** Blocks of the current level that workers have claimed. */
  taken: 3 * CACHE_LINE_WORDS,
  length: 4 * CACHE_LINE_WORDS,
} as const;

/** Why a search stopped. From `memory` on, even a resumable search drops the successors that are waiting. */
export const StopReason = {
  none: 0,
  complete: 1,
  violation: 2,
  states: 3,
  depth: 4,
  time: 5,
  interrupted: 6,
  memory: 7,
  fault: 8,
  /** The kernel or a reduction made an assumption that turned out false, so the search must start again. */
  restart: 9,
} as const;

/** The length of a state, and whether it is tiny, that is, fits into two words of 31 bits. */
export type PackedStateSize = Pick<Instance, "words" | "isTiny">;

/** The layout of the visited table. */
export interface SlotLayout {
  /**
   * Words of a slot; the first is 0 if it is empty. A slot of two words has a state's tag and its index + 1; during the
   * search, a tiny state has the rest of its bits there instead of the index. Folded states and searches on disk use
   * one word: the index + 1, and above it as many bits of the tag as fit.
   */
  readonly slotWords: number;
  /** How many bits of a one-word slot hold the index + 1. */
  readonly indexBits: number;
  /** Words that are stored for a state: all of them, or the two numbers that it is folded to. */
  readonly kept: number;
}

export interface SearchMemory extends SlotLayout {
  /** Words of a state. */
  readonly words: number;
  readonly workers: number;
  readonly control: Int32Array;
  /** States, `kept` words each, in blocks of {@link STATES_PER_BLOCK}. */
  readonly arena: Int32Array;
  /** Set if the blocks are in a file instead; the arena then holds only the latest states. */
  readonly disk: SpillFile | undefined;
  /** The dictionaries of folding; empty if states are not folded. */
  readonly tuples: readonly TupleDictionary[];
  /** States in each block. */
  readonly fill: Int32Array;
  /** For each block, 1 + the worker that discovered its states; 0 once a worker has claimed it for expansion. */
  readonly origin: Int32Array;
  /** The visited table: one share of slots for each worker. See {@link SlotLayout}. */
  readonly table: Int32Array;
  /** For each receiver and each sender, {@link stateBatchesPerWorkerPair} parcels of {@link STATES_PER_LOOKUP_BATCH} states. */
  readonly mail: Int32Array;
  /** How many states each parcel has to look up; 0 while its sender holds it. The counts are {@link CACHE_LINE_WORDS} words apart. */
  readonly posted: Int32Array;
  /** The first block of each level. */
  readonly levels: Int32Array;
  /** Bits that properties of states have read so far on any worker; complete at the end of a level. */
  readonly stateMask: Int32Array;
  /** Steps found so far by each worker, {@link CACHE_LINE_WORDS} words apart; only for progress. */
  readonly transitions: Float64Array;
  /** The model code that each worker is running: see {@link WorkerActivity}. */
  readonly activity: Int32Array;
}

/**
 * Reserves memory for the states of an instance, at most `wantedBytes` for the arena and the table together.
 * @throws RangeError if not even a small part of it is available.
 */
export function reserveSearchMemory(
  { words, isTiny, resetsDead }: PackedStateSize & { readonly resetsDead?: boolean },
  wantedBytes: number,
  workers: number,
  onDisk?: SpillFileOptions & { readonly hasInterned: boolean },
): SearchMemory {
  const reservable = reservableBytes();
  const bytes = Math.min(wantedBytes, reservable);
  const areFolded = !isTiny && (words <= 2 || words > (resetsDead ? MAX_WHOLE_REDUCED : MAX_WHOLE));
  const kept = areFolded ? 2 : words;
  const slotWords = areFolded || onDisk ? 1 : 2;
  const perState = bytesOfBlock(kept) / STATES_PER_BLOCK + 8 * slotWords;
  const fitting = Math.floor(onDisk ? onDisk.maxBytes / (4 * kept) : bytes / perState);
  const states = Math.min(MAX_STATES, Math.max(STATES_PER_BLOCK * 64, fitting));
  const blocks = Math.ceil(states / STATES_PER_BLOCK);
  const heldBytes = bytes * HELD_PART[areFolded || onDisk?.hasInterned ? "besideDictionaries" : "alone"];
  const maxHeld = Math.min(states, MAX_HELD, heldBytes / (4 * kept + HELD_TABLE_BYTES));
  const disk = onDisk && reserveSpillFile({ maxHeld, ...onDisk }, workers, STATES_PER_LOOKUP_BATCH);
  const inArena = disk ? workers * disk.listRoom : blocks * STATES_PER_BLOCK;
  const sharedBits = Math.ceil(Math.log2(workers));
  const firstBits = Math.max(MIN_SHARE_BITS, FIRST_TABLE_BITS - sharedBits);
  const slots = Math.min(states * SLOTS_PER_STATE, reservable / 4);
  const wantedBits = Math.ceil(Math.log2(slots / workers));
  const tableBits = Math.min(
    MAX_TABLE_BITS - Math.log2(slotWords) - sharedBits,
    Math.max(firstBits, wantedBits),
  );
  const parcels = workers * workers * stateBatchesPerWorkerPair(workers);
  const memory = {
    words,
    kept,
    slotWords,
    indexBits: indexBitsFor(inArena),
    workers,
    control: allocateSharedWords(SearchControlIndex.length),
    arena: allocateSharedWords(Math.min(inArena * kept, 2 ** 32 - STATES_PER_BLOCK)),
    disk,
    tuples: areFolded ? reserveTreeCompression(words, bytes) : [],
    fill: allocateSharedWords(blocks),
    origin: allocateSharedWords(blocks),
    table: allocateSharedWords((2 ** tableBits + TABLE_OVERFLOW_SLOTS) * slotWords * workers),
    mail: allocateSharedWords(parcels * wordsPerStateBatch(kept)),
    posted: allocateSharedWords(parcels * CACHE_LINE_WORDS),
    levels: allocateSharedWords(MAX_SEARCH_DEPTH + 2),
    stateMask: allocateSharedWords(words),
    transitions: new Float64Array(new SharedArrayBuffer(4 * CACHE_LINE_WORDS * workers)),
    activity: allocateSharedWords(workers * wordsPerActivityRecord(words)),
  };
  memory.control[SearchControlIndex.tableBits] = firstBits;
  memory.control[SearchControlIndex.awake] = workers;
  // The initial states are the successors of an empty level −1.
  memory.control[SearchControlIndex.depth] = -1;
  return memory;
}

export function indexBitsFor(states: number): number {
  return Math.ceil(Math.log2(states + 1));
}

/** A memory in the form that is sent to another thread. A view of more than 4 GiB would arrive truncated. */
export type MemoryBuffers = BuffersOf<SearchMemory>;

type Extent = Pick<ArrayBufferView, "buffer" | "byteLength">;

type BuffersOf<Parts> = Parts extends ArrayBufferView
  ? Extent
  : { readonly [part in keyof Parts]: BuffersOf<Parts[part]> };

export function searchMemoryBuffersOf(memory: SearchMemory): MemoryBuffers {
  return mapParts(memory, ({ buffer, byteLength }: Extent) => ({ buffer, byteLength }));
}

/** Creates views of the memory that another thread reserved. */
export function attachSearchMemory(buffers: MemoryBuffers): SearchMemory {
  return mapParts(buffers, ({ buffer, byteLength }: Extent, part) =>
    part === "transitions" ? new Float64Array(buffer) : new Int32Array(buffer, 0, byteLength / 4),
  );
}

/** Copies a structure, and converts each view or extent in it. */
function mapParts<From, To>(parts: object, convert: (part: From, name: string) => unknown): To {
  const converted = (part: unknown, name: string): unknown => {
    if (typeof part !== "object" || part === null) return part;
    if ("byteLength" in part) return convert(part as From, name);
    return Array.isArray(part) ? part.map((each) => mapParts(each, convert)) : mapParts(part, convert);
  };
  return Object.fromEntries(Object.entries(parts).map(([name, part]) => [name, converted(part, name)])) as To;
}

/**
 * Stops a search, unless it has a reason to stop already. `memory` and `fault` override a milder reason: a search that
 * was about to stop with a checkpoint must still learn that states are being lost, or that the model is at fault.
 */
export function stopSearch({ control }: SearchMemory, reason: number): void {
  const earlier = Atomics.compareExchange(control, SearchControlIndex.stop, StopReason.none, reason);
  const isGrave = reason === StopReason.memory || reason === StopReason.fault;
  if (isGrave && earlier !== StopReason.none && earlier < StopReason.memory)
    Atomics.compareExchange(control, SearchControlIndex.stop, earlier, reason);
}

/** Allocates a block for this worker's new states; −1 without room. */
export function allocateStateBlock(
  memory: SearchMemory,
  maxBytes: number,
  interned: readonly InternedType<unknown>[],
): number {
  const { control, fill, arena, kept } = memory;
  for (;;) {
    const block = Atomics.load(control, SearchControlIndex.blocks);
    const hasRoom = block < fill.length && (block + 1) * STATES_PER_BLOCK * kept <= wordCountOf(arena);
    if (!hasRoom || searchMemoryBytesUsed(memory, interned) + bytesOfBlock(kept) > maxBytes) return -1;
    if (Atomics.compareExchange(control, SearchControlIndex.blocks, block, block + 1) === block) return block;
  }
}

/** A block's states, plus its words in `fill` and `origin`. */
function bytesOfBlock(kept: number): number {
  return STATES_PER_BLOCK * kept * 4 + 8;
}

/** The blocks of the current level; empty before the first level. */
export function currentLevelBlockRange({
  control,
  levels,
}: SearchMemory): readonly [start: number, end: number] {
  return [levels[Math.max(0, control[SearchControlIndex.depth]!)]!, control[SearchControlIndex.levelEnd]!];
}

/** A level is wide if it has this many blocks for each block that it may leave partly empty. */
const WIDTH = 8;

/** Whether the blocks that a level can leave partly empty, one for each pair of workers, are few among all its blocks. */
export function isSearchLevelLarge(memory: SearchMemory): boolean {
  const [start, end] = currentLevelBlockRange(memory);
  return end - start > WIDTH * memory.workers ** 2;
}

/** Whether the current level has led to new states so far. */
export function hasNextLevel({ control }: SearchMemory): boolean {
  return control[SearchControlIndex.blocks]! > control[SearchControlIndex.levelEnd]!;
}

/** Parcels that can be in flight from one worker to another. */
export function stateBatchesPerWorkerPair(workers: number): number {
  return Math.max(4, Math.floor(PARCELS / workers));
}

/** The index of a worker's count in {@link SearchMemory.transitions}. */
export function transitionCountIndex(worker: number): number {
  return (worker * CACHE_LINE_WORDS) / 2;
}

/** Words of a parcel: the tag and the stored words of each state. */
export function wordsPerStateBatch(kept: number): number {
  return STATES_PER_LOOKUP_BATCH * (kept + 1);
}

/** Words of a worker's share of the table. */
export function wordsPerTableShare({ table, workers }: SearchMemory): number {
  return table.length / workers;
}

/** The number of states that are known to be distinct. */
export function countStates({ control, disk }: SearchMemory): number {
  return disk ? disk.control[SpillControlIndex.stored]! : control[SearchControlIndex.states]!;
}

/** Bytes that states and table really occupy, with the dictionaries of `interned` values. */
export function searchMemoryBytesUsed(
  memory: SearchMemory,
  interned: readonly InternedType<unknown>[] = [],
): number {
  const { control, disk, kept } = memory;
  const held = disk ? Math.max(countStatesHeldInMemory(disk), disk.control[SpillControlIndex.peakHeld]!) : 0;
  const states = control[SearchControlIndex.blocks]! * bytesOfBlock(disk ? 0 : kept) + 4 * kept * held;
  const table = bytesOfVisitedTable(memory);
  const tuples = memory.tuples.reduce((sum, store) => sum + bytesOfTuples(store), 0);
  return interned.reduce((sum, { dictionary }) => sum + dictionary.bytes, states + tuples + table);
}

/** The size of a share of the table, as the values of {@link SearchControlIndex.tableBits} and {@link SearchControlIndex.tableHalf}. */
export type VisitedTableSize = readonly [bits: number, half: number];

export function visitedTableSizeOf({ control }: SearchMemory): VisitedTableSize {
  return [control[SearchControlIndex.tableBits]!, control[SearchControlIndex.tableHalf]!];
}

export function slotCountOf([bits, half]: VisitedTableSize): number {
  return 2 ** bits * (1 + half / 2);
}

export function bytesOfVisitedTable(memory: SearchMemory, size = visitedTableSizeOf(memory)): number {
  const { workers, slotWords } = memory;
  return workers * slotCountOf(size) * 4 * slotWords;
}
