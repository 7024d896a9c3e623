/**
 * The memory that all workers of a run share: visited states in blocks, the visited table, states on their way from one
 * worker to another, and a few control words.
 *
 * A state belongs to one worker, by its tag: that worker alone looks it up, in a share of the table that nobody else
 * touches. So the table needs no locks and no atomic operations, and all shares grow at the same time.
 *
 * The buffers are reserved whole at the start; the operating system gives pages only as they are touched, so a small run
 * stays small and no buffer ever has to be handed from thread to thread while the search runs.
 */

import type { Instance } from "../../model/instance.ts";
import type { InternedType } from "../../schema/types/interned.ts";
import { activityWords } from "../steps/activity.ts";
import { LINE, shared } from "../steps/words.ts";
import { countHeld, type Disk, DiskControl, type DiskOptions, reserveDisk } from "./disk.ts";
import { reserveFolding } from "./folding.ts";
import { areCrowded, bytesOfTuples, type Tuples } from "./tuples.ts";

/** States a block holds: the unit in which workers take work and find room for new states. */
export const BLOCK = 64;
/** States that are looked up together. */
export const BATCH = 256;
/** Parcels of {@link BATCH} states that can be on their way to one worker: enough for as long as a thread is kept waiting. */
const PARCELS = 64;
/** Slots past the end of a share of the table, so that probing never wraps around; no cluster gets that long below the load limit. */
export const SLACK = 4096;
/** log2 of the slots that the table begins with, all shares together, and of the fewest that a share has. */
const FIRST_TABLE_BITS = 16;
const LEAST_SHARE_BITS = 12;
const MAX_TABLE_BITS = 30;
/** How full the table gets before it grows, by the words of a slot, and the slots that there must be room for: more than that takes. */
const LOAD_LIMITS = [0, 0.8, 0.7];
const SLOTS_PER_STATE = 1.5;
/** Words of the longest states that are not folded: the others are found faster as they are. */
const MOST_WHOLE = 8;
/** So that an index + 1 leaves some bits of a word. */
const MOST_STATES = 2 ** 30 - BLOCK;
/** The part of its memory in which a search on disk holds states: dictionaries need most of it, since they never go to the disk. */
const HELD_PART = { alone: 3 / 4, besideDictionaries: 1 / 8 };
/** Bytes of the table for each held state, just after it has grown; and the most states that are held. */
const HELD_TABLE_BYTES = 7.5;
const MOST_HELD = 2 ** 28;
/** Levels a run can have: more than there is time for. */
export const MAX_DEPTH = 1 << 26;

/** Indices of the control words: those that are written all the time have lines of their own. */
export const Control = {
  /** Bumped when a barrier ends; workers wait on it. */
  generation: 0,
  arrived: 1,
  /** Why to stop, as a {@link Stop}; 0 to go on. */
  stop: 2,
  /** Set while the workers double their shares of the table. */
  growing: 3,
  /** The block that the level in hand ends before. */
  levelEnd: 4,
  depth: 5,
  /** log2 of the slots that a share of the table has, but for half as many more if {@link Control.tableHalf} is 1. */
  tableBits: 6,
  /** Set once a property is violated; the level is still finished, so that the least violation is found. */
  violated: 7,
  /** Set when all workers met with a reason to stop: only then do they leave, together. */
  finished: 8,
  /** Set while a snapshot is asked for: workers come to rest between blocks. */
  pause: 9,
  /** Set when all of them have, and tell what they found. */
  resting: 10,
  /** Workers that are done with loading the model, or have failed to. */
  loaded: 11,
  /** Set by a worker that comes to a barrier in the middle of a block. */
  busy: 12,
  /** Set when all workers met and nobody had anything left to look up. */
  settled: 13,
  /** Workers that take part: the first alone, and does what is to be done with the others' shares, or all. */
  awake: 14,
  tableHalf: 15,
  /** States found; in a search on disk, with the pending ones. */
  states: LINE,
  /** Blocks handed out for new states. */
  blocks: 2 * LINE,
  /** Blocks of the level in hand whose states are expanded or about to be. */
  taken: 3 * LINE,
  length: 4 * LINE,
} as const;

/** Why a search stopped. From `memory` on, it cannot go on even with what it has found already. */
export const Stop = {
  none: 0,
  complete: 1,
  violation: 2,
  states: 3,
  depth: 4,
  time: 5,
  interrupted: 6,
  memory: 7,
  fault: 8,
  /** Something that the search relies on turned out otherwise: it is to begin again. */
  surprise: 9,
} as const;

/** How long states are, and whether two words of 31 bits are enough. */
export type StateLayout = Pick<Instance, "words" | "isTiny">;

/** How the visited table is made. */
export interface SlotLayout {
  /**
   * Words of a slot; the first is 0 where it is empty. Two are the tag of a state and its index + 1, or the rest of a tiny one
   * while the search goes on. One is for folded states and for searches on disk:
   * the index + 1, and above that as many bits of the tag as there is room for.
   */
  readonly slotWords: number;
  /** The bits of a single word that are the index + 1. */
  readonly indexBits: number;
  /** Words that are kept of a state: all, or the two numbers that it is folded to. */
  readonly kept: number;
}

export interface Memory extends SlotLayout {
  /** Words of a state. */
  readonly words: number;
  readonly workers: number;
  readonly control: Int32Array;
  /** States, `kept` words each, in blocks of {@link BLOCK}. */
  readonly arena: Int32Array;
  /** Set if the blocks stand in a file instead; the arena then holds only the latest states. */
  readonly disk: Disk | undefined;
  /** The dictionaries that states are folded with; if they are. */
  readonly tuples: readonly Tuples[];
  /** States in each block. */
  readonly fill: Int32Array;
  /** For each block, the worker that came to its states, from 1 on; 0 once it is taken to be expanded. */
  readonly origin: Int32Array;
  /** A share for each worker, of slots: see {@link SlotLayout}. */
  readonly table: Int32Array;
  /** For each worker, for each that it receives from, {@link parcelsEach} parcels of {@link BATCH} states. */
  readonly mail: Int32Array;
  /** How many states of each parcel are to be looked up: 0 while its sender has it. One count in {@link LINE} words. */
  readonly posted: Int32Array;
  /** The first block of each level. */
  readonly levels: Int32Array;
  /** Bits that properties of states have read so far, whichever worker asked; complete at the end of a level. */
  readonly stateMask: Int32Array;
  /** Steps found so far, one count a worker, {@link LINE} words apart, for progress only. */
  readonly transitions: Float64Array;
  /** What each worker is at: see {@link Activity}. */
  readonly activity: Int32Array;
}

/**
 * Reserves memory for the states of an instance, `bytes` at the most in the arena and the table together.
 * @throws RangeError if not even a small part of it is to be had.
 */
export function reserve(
  { words, isTiny }: StateLayout,
  bytes: number,
  workers: number,
  onDisk?: DiskOptions & { readonly hasInterned: boolean },
): Memory {
  const areFolded = !isTiny && (words <= 2 || words > MOST_WHOLE);
  const kept = areFolded ? 2 : words;
  const slotWords = areFolded || onDisk ? 1 : 2;
  const perState = bytesOfBlock(kept) / BLOCK + 8 * slotWords;
  const fitting = Math.floor(onDisk ? onDisk.maxBytes / (4 * kept) : bytes / perState);
  const states = Math.min(MOST_STATES, Math.max(BLOCK * 64, fitting));
  const blocks = Math.ceil(states / BLOCK);
  const heldBytes = bytes * HELD_PART[areFolded || onDisk?.hasInterned ? "besideDictionaries" : "alone"];
  const maxHeld = Math.min(states, MOST_HELD, heldBytes / (4 * kept + HELD_TABLE_BYTES));
  const disk = onDisk && reserveDisk({ maxHeld, ...onDisk }, workers, BATCH);
  const inArena = disk ? workers * disk.listRoom : blocks * BLOCK;
  const sharedBits = Math.ceil(Math.log2(workers));
  const firstBits = Math.max(LEAST_SHARE_BITS, FIRST_TABLE_BITS - sharedBits);
  const wantedBits = Math.ceil(Math.log2((states * SLOTS_PER_STATE) / workers));
  const tableBits = Math.min(
    MAX_TABLE_BITS - Math.log2(slotWords) - sharedBits,
    Math.max(firstBits, wantedBits),
  );
  const parcels = workers * workers * parcelsEach(workers);
  const memory = {
    words,
    kept,
    slotWords,
    indexBits: indexBitsFor(inArena),
    workers,
    control: shared(Control.length),
    arena: shared(Math.min(inArena * kept, 2 ** 32 - BLOCK)),
    disk,
    tuples: areFolded ? reserveFolding(words, bytes) : [],
    fill: shared(blocks),
    origin: shared(blocks),
    table: shared((2 ** tableBits + SLACK) * slotWords * workers),
    mail: shared(parcels * parcelWords(kept)),
    posted: shared(parcels * LINE),
    levels: shared(MAX_DEPTH + 2),
    stateMask: shared(words),
    transitions: new Float64Array(new SharedArrayBuffer(4 * LINE * workers)),
    activity: shared(workers * activityWords(words)),
  };
  memory.control[Control.tableBits] = firstBits;
  memory.control[Control.awake] = workers;
  // First states are the level that the one before it leads to.
  memory.control[Control.depth] = -1;
  return memory;
}

export function indexBitsFor(states: number): number {
  return Math.ceil(Math.log2(states + 1));
}

/** A memory as it is sent to another thread: a view of more than 4 GiB would arrive cut short (Node 20). */
export type MemoryBuffers = BuffersOf<Memory>;

type Extent = Pick<ArrayBufferView, "buffer" | "byteLength">;

type BuffersOf<Parts> = Parts extends ArrayBufferView
  ? Extent
  : { readonly [part in keyof Parts]: BuffersOf<Parts[part]> };

export function buffersOf(memory: Memory): MemoryBuffers {
  return mapParts(memory, ({ buffer, byteLength }: Extent) => ({ buffer, byteLength }));
}

/** The memory that another thread reserved. */
export function attach(buffers: MemoryBuffers): Memory {
  return mapParts(buffers, ({ buffer, byteLength }: Extent, part) =>
    part === "transitions" ? new Float64Array(buffer) : new Int32Array(buffer, 0, byteLength / 4),
  );
}

/** The same parts, with each view or extent in another form. */
function mapParts<From, To>(parts: object, convert: (part: From, name: string) => unknown): To {
  const converted = (part: unknown, name: string): unknown => {
    if (typeof part !== "object" || part === null) return part;
    if ("byteLength" in part) return convert(part as From, name);
    return Array.isArray(part) ? part.map((each) => mapParts(each, convert)) : mapParts(part, convert);
  };
  return Object.fromEntries(Object.entries(parts).map(([name, part]) => [name, converted(part, name)])) as To;
}

/**
 * Ends a search for a reason, unless there is one already; but that states are lost from now on, or that the model is at
 * fault, has to be known even of a search that was about to stop and to be gone on with.
 */
export function stop({ control }: Memory, reason: number): void {
  const earlier = Atomics.compareExchange(control, Control.stop, Stop.none, reason);
  const isGrave = reason === Stop.memory || reason === Stop.fault;
  if (isGrave && earlier !== Stop.none && earlier < Stop.memory)
    Atomics.compareExchange(control, Control.stop, earlier, reason);
}

/** A block for new states that is this worker's alone from now on; −1 without room for it. */
export function takeBlock(
  memory: Memory,
  maxBytes: number,
  interned: readonly InternedType<unknown>[],
): number {
  const { control, fill, arena, kept } = memory;
  for (;;) {
    const block = Atomics.load(control, Control.blocks);
    const hasRoom = block < fill.length && (block + 1) * BLOCK * kept <= arena.length;
    if (!hasRoom || bytesUsed(memory, interned) + bytesOfBlock(kept) > maxBytes) return -1;
    if (Atomics.compareExchange(control, Control.blocks, block, block + 1) === block) return block;
  }
}

/** Its states, how many they are, and where they come from. */
function bytesOfBlock(kept: number): number {
  return BLOCK * kept * 4 + 8;
}

/** The blocks of the level in hand; none before there is one. */
export function levelInHand({ control, levels }: Memory): readonly [start: number, end: number] {
  return [levels[Math.max(0, control[Control.depth]!)]!, control[Control.levelEnd]!];
}

/** Whether the level in hand has led to new states so far. */
export function hasNextLevel({ control }: Memory): boolean {
  return control[Control.blocks]! > control[Control.levelEnd]!;
}

/** Parcels that can be on their way from one worker to another. */
export function parcelsEach(workers: number): number {
  return Math.max(4, Math.floor(PARCELS / workers));
}

/** Where in {@link Memory.transitions} the count of a worker is. */
export function countOf(worker: number): number {
  return (worker * LINE) / 2;
}

/** Words of a parcel: of each state its tag and what is kept. */
export function parcelWords(kept: number): number {
  return BATCH * (kept + 1);
}

/** Words of a worker's share of the table. */
export function shareWords({ table, workers }: Memory): number {
  return table.length / workers;
}

/** States that are known to be different from each other. */
export function countStates({ control, disk }: Memory): number {
  return disk ? disk.control[DiskControl.stored]! : control[Control.states]!;
}

/** Bytes that states and table really occupy, with the dictionaries of `interned` values. */
export function bytesUsed(memory: Memory, interned: readonly InternedType<unknown>[] = []): number {
  const { control, disk, kept } = memory;
  const held = disk ? Math.max(countHeld(disk), disk.control[DiskControl.mostHeld]!) : 0;
  const states = control[Control.blocks]! * bytesOfBlock(disk ? 0 : kept) + 4 * kept * held;
  const table = bytesOfTable(memory);
  const tuples = memory.tuples.reduce((sum, store) => sum + bytesOfTuples(store), 0);
  return interned.reduce((sum, { dictionary }) => sum + dictionary.bytes, states + tuples + table);
}

/** How many slots a share of the table has, as {@link Control.tableBits} and {@link Control.tableHalf} tell. */
export type TableSize = readonly [bits: number, half: number];

export function sizeOf({ control }: Memory): TableSize {
  return [control[Control.tableBits]!, control[Control.tableHalf]!];
}

/** The size that the table grows to. Slots of one word are for what takes longer than growing, which is done in smaller steps. */
export function nextSize(memory: Memory): TableSize {
  const [bits, half] = sizeOf(memory);
  return memory.slotWords === 1 && half === 0 ? [bits, 1] : [bits + 1, 0];
}

export function setNextSize(memory: Memory): void {
  const [bits, half] = nextSize(memory);
  memory.control[Control.tableBits] = bits;
  memory.control[Control.tableHalf] = half;
}

export function slotsOf([bits, half]: TableSize): number {
  return 2 ** bits * (1 + half / 2);
}

function bytesOfTable(memory: Memory, size = sizeOf(memory)): number {
  const { workers, slotWords } = memory;
  return workers * slotsOf(size) * 4 * slotWords;
}

/** Whether there should be more room before more states are added, in the table or in a dictionary. */
export function isCrowded(memory: Memory): boolean {
  return isTableCrowded(memory) || memory.tuples.some(areCrowded);
}

export function isTableCrowded(
  memory: Memory,
  states = memory.disk ? countHeld(memory.disk) : countStates(memory),
): boolean {
  const { workers, slotWords } = memory;
  return states > workers * slotsOf(sizeOf(memory)) * LOAD_LIMITS[slotWords]!;
}

/** Whether there is room for shares of some size. */
export function tableFits(memory: Memory, size: TableSize): boolean {
  return (slotsOf(size) + SLACK) * memory.slotWords <= shareWords(memory);
}

/** Whether there is room for a larger table, in what is reserved and within `maxBytes`. */
export function canGrow(memory: Memory, maxBytes = Infinity): boolean {
  const next = nextSize(memory);
  const more = bytesOfTable(memory, next) - bytesOfTable(memory);
  return tableFits(memory, next) && bytesUsed(memory) + more <= maxBytes;
}
