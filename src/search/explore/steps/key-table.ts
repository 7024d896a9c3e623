/** Hash tables from keys of some words to numbers that are not negative. */

import { hashWords, WordArrayInterner } from "./interner.ts";

export interface KeyTable {
  /** The value of the key in the first words of `key`, or −1 if it has none. */
  get(key: Int32Array): number;
  /** Adds a key that has no value yet. */
  add(key: Int32Array, value: number): void;
  /** Its size, which is off the heap. */
  readonly bytes: number;
}

/** Longer keys would waste too much room in empty slots. */
const MAX_INLINE_WORDS = 8;
const FIRST_SLOTS = 32;
const MAX_LOAD = 0.7;

/** An empty table for keys of `width` words. */
export function makeKeyTable(width: number): KeyTable {
  return width <= MAX_INLINE_WORDS ? new InlineKeyTable(width) : new InternedKeyTable(width);
}

/** Each slot has a value + 1, or 0 if it is empty, and then the key. So a look-up mostly misses the processor's cache only once. */
class InlineKeyTable implements KeyTable {
  readonly #width: number;
  #slots: Int32Array;
  #slotMask = FIRST_SLOTS - 1;
  #size = 0;

  constructor(width: number) {
    this.#width = width;
    this.#slots = new Int32Array(FIRST_SLOTS * (1 + width));
  }

  get bytes(): number {
    return this.#slots.byteLength;
  }

  get(key: Int32Array): number {
    return this.#slots[this.#find(key, 0)]! - 1;
  }

  add(key: Int32Array, value: number): void {
    this.#write(key, 0, value);
    if (++this.#size > MAX_LOAD * this.#slotMask) this.#grow();
  }

  /** The offset of the slot that has the key at `start` of `words`, or of the empty one where it belongs. */
  #find(words: Int32Array, start: number): number {
    const width = this.#width;
    const slots = this.#slots;
    const mask = this.#slotMask;
    for (let slot = hashWords(words, start, width) & mask; ; slot = (slot + 1) & mask) {
      const at = slot * (1 + width);
      if (slots[at] === 0) return at;
      let i = 0;
      while (i < width && slots[at + 1 + i] === words[start + i]) i++;
      if (i === width) return at;
    }
  }

  #write(words: Int32Array, start: number, value: number): void {
    const at = this.#find(words, start);
    this.#slots[at] = value + 1;
    for (let i = 0; i < this.#width; i++) this.#slots[at + 1 + i] = words[start + i]!;
  }

  #grow(): void {
    const old = this.#slots;
    this.#slots = new Int32Array(2 * old.length);
    this.#slotMask = 2 * this.#slotMask + 1;
    for (let at = 0; at < old.length; at += 1 + this.#width)
      if (old[at] !== 0) this.#write(old, at + 1, old[at]! - 1);
  }
}

/** The keys lie side by side, apart from the slots. */
class InternedKeyTable implements KeyTable {
  readonly #keys: WordArrayInterner;
  readonly #values: number[] = [];

  constructor(width: number) {
    this.#keys = new WordArrayInterner(width);
  }

  get bytes(): number {
    return this.#keys.bytes;
  }

  get(key: Int32Array): number {
    return this.#values[this.#indexOf(key)]!;
  }

  add(key: Int32Array, value: number): void {
    this.#values[this.#indexOf(key)] = value;
  }

  #indexOf(key: Int32Array): number {
    const index = this.#keys.intern(key);
    if (index === this.#values.length) this.#values.push(-1);
    return index;
  }
}
