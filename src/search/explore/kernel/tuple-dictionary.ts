/**
 * A lock-free, append-only dictionary of tuples of words that all workers share; folding uses it.
 *
 * Tuples are numbered from 1 as they appear, and stay for the whole search. Nearly every look-up finds its tuple, and
 * needs no synchronization. A worker that adds a tuple claims only its slot.
 */

import { allocateSharedWords, CACHE_LINE_WORDS, wordCountOf } from "../steps/words.ts";

export interface TupleDictionary {
  /** Words of a tuple. */
  readonly width: number;
  /** The words of each tuple, at its number times the width. */
  readonly entries: Int32Array;
  /** The hash table: each slot has the number of a tuple, or 0 if it is empty. */
  readonly places: Int32Array;
  /** See {@link Count}. */
  readonly counts: Int32Array;
}

const Count = {
  /** Tuples that have a number. */
  tuples: 0,
  /** log2 of the slots. */
  bits: CACHE_LINE_WORDS,
  length: 2 * CACHE_LINE_WORDS,
} as const;

const FIRST_BITS = 12;
/** Larger slot numbers are slower to compute with. */
const MAX_BITS = 30;
/** Marks a slot while its tuple is being written. */
const CLAIMED = -1;
/** The load factor at which the slots should double, and the one at which nothing is added until they have. */
const CROWDED = 0.5;
const FULL = 0.75;
/** How many tuples move to their new slots together. */
const REHASH_BATCH = 128;
/** Threads that may each add a tuple at the same time. */
const MAX_WORKERS = 1024;

/** Reserves room for as many tuples as `bytes` can hold. */
export function reserveTupleDictionary(width: number, bytes: number): TupleDictionary {
  const wanted = Math.ceil(Math.log2(bytes / (4 * width + 4 / CROWDED) / CROWDED));
  const slots = 2 ** Math.min(MAX_BITS, Math.max(FIRST_BITS, wanted));
  const counts = allocateSharedWords(Count.length);
  counts[Count.bits] = FIRST_BITS;
  return {
    width,
    entries: allocateSharedWords(Math.min(slots * CROWDED * width, 2 ** 31)),
    places: allocateSharedWords(slots),
    counts,
  };
}

/** Generates a hash of some words. The code needs a variable `h`. */
export function wordsHashSource(words: readonly string[]): string {
  const rounds = words.map((word) => `h = Math.imul(h ^ ${word}, 0x9e3779b1), h ^= h >>> 15`);
  return `(h = 0x2545f491, ${rounds.join(", ")}, h = Math.imul(h, 0x85ebca6b), h ^ (h >>> 13))`;
}

/** Generates the home slot of a tuple. `counts` names the dictionary's {@link TupleDictionary.counts}. */
export function tupleSlotSource(words: readonly string[], counts: string): string {
  return `${wordsHashSource(words)} & ${tupleSlotMaskSource(counts)}`;
}

export function tupleSlotMaskSource(counts: string): string {
  return `((1 << ${counts}[${Count.bits}]) - 1)`;
}

type PlaceOf = (counts: Int32Array, words: Int32Array, at: number) => number;

/** Compiled functions that compute the home slot of a tuple in an array, by the tuple's width. */
const places = new Map<number, PlaceOf>();

function placeOf({ width }: TupleDictionary): PlaceOf {
  const known = places.get(width);
  if (known !== undefined) return known;
  const words = Array.from({ length: width }, (_, i) => `words[at + ${i}]`);
  const text = `let h; return ${tupleSlotSource(words, "counts")};`;
  const found = new Function("counts", "words", "at", text) as PlaceOf;
  places.set(width, found);
  return found;
}

/**
 * The number of a tuple, which is added if it is new. If the dictionary is full, this calls `makeRoom`, and returns 0
 * if that fails.
 */
export function internTuple(store: TupleDictionary, tuple: Int32Array, makeRoom: () => boolean): number {
  const { width, entries, places, counts } = store;
  for (let at = placeOf(store)(counts, tuple, 0); ;) {
    const found = Atomics.load(places, at);
    if (found > 0) {
      if (isAt(store, found, tuple)) return found;
      at = (at + 1) & (slotsOf(store) - 1);
    } else if (found === 0 && isFull(store)) {
      return makeRoom() ? internTuple(store, tuple, makeRoom) : 0;
    } else if (found === 0 && Atomics.compareExchange(places, at, 0, CLAIMED) === 0) {
      const number = Atomics.add(counts, Count.tuples, 1) + 1;
      for (let i = 0; i < width; i++) entries[number * width + i] = tuple[i]!;
      Atomics.store(places, at, number);
      return number;
    }
  }
}

function isAt({ entries, width }: TupleDictionary, number: number, tuple: Int32Array): boolean {
  for (let i = 0; i < width; i++) if (entries[number * width + i] !== tuple[i]) return false;
  return true;
}

function slotsOf({ counts }: TupleDictionary): number {
  return 1 << counts[Count.bits]!;
}

/** Tuples that have a number. */
export function countTuples({ counts }: TupleDictionary): number {
  return counts[Count.tuples]!;
}

/** The words of the first `count` tuples; these never change once they are written. */
export function wordsOfTuples({ entries, width }: TupleDictionary, count: number): Int32Array {
  return entries.subarray(width, width * (count + 1));
}

/** Indexes `count` tuples that the caller has written to {@link wordsOfTuples}.  @returns whether there was room */
export function reindexTuples(store: TupleDictionary, count: number, bytes: number): boolean {
  store.counts[Count.tuples] = count;
  return growTupleSlots(store, bytes);
}

function isFull(store: TupleDictionary): boolean {
  const count = countTuples(store);
  return count > FULL * slotsOf(store) || (count + MAX_WORKERS) * store.width > wordCountOf(store.entries);
}

/** Whether the slots should grow before more tuples are added. */
export function isTupleDictionaryCrowded(store: TupleDictionary): boolean {
  return countTuples(store) > CROWDED * slotsOf(store) || isFull(store);
}

/**
 * Grows the hash table by at most `bytes`, and rehashes it. No worker may use the dictionary meanwhile.
 * @returns whether there was room.
 */
export function growTupleSlots(store: TupleDictionary, bytes: number): boolean {
  const { entries, places, counts, width } = store;
  const count = countTuples(store);
  let slots = slotsOf(store);
  while (count > CROWDED * slots) slots *= 2;
  if (slots > places.length || 4 * (slots - slotsOf(store)) > bytes) return false;
  counts[Count.bits] = Math.log2(slots);
  places.fill(0, 0, slots);
  const find = placeOf(store);
  const homes = new Int32Array(REHASH_BATCH);
  const occupants = new Int32Array(REHASH_BATCH);
  for (let first = 1; first <= count; first += REHASH_BATCH) {
    const batch = Math.min(REHASH_BATCH, count + 1 - first);
    for (let i = 0; i < batch; i++) homes[i] = find(counts, entries, (first + i) * width);
    // A loop without branches lets the cache misses overlap.
    for (let i = 0; i < batch; i++) occupants[i] = places[homes[i]!]!;
    for (let i = 0; i < batch; i++) {
      let at = occupants[i] === 0 ? homes[i]! : (homes[i]! + 1) & (slots - 1);
      while (places[at] !== 0) at = (at + 1) & (slots - 1);
      places[at] = first + i;
    }
  }
  return !isFull(store);
}

/** Bytes that tuples and slots take. */
export function bytesOfTuples(store: TupleDictionary): number {
  return countTuples(store) * store.width * 4 + slotsOf(store) * 4;
}
