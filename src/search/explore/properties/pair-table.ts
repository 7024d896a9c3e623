import { growWords } from "../steps/words.ts";

/** The words that describe a row: where its slots begin, how many it has, and how many of them are taken. */
const Row = { start: 0, slots: 1, size: 2, length: 3 } as const;
/** Words of a slot: the second number of a pair, and its value + 1, which is 0 in an empty slot. */
const SLOT_WORDS = 2;
const FIRST_SLOTS = 4;
const MAX_LOAD = 0.75;

/**
 * A table from pairs of numbers to numbers, none of them negative. The first numbers should be small. Each has a *row*, which is a
 * hash table of its own. So the look-ups for all steps from one state stay within a few cache lines.
 */
export class PairTable {
  #rows: Int32Array = new Int32Array(64 * Row.length);
  /** The slots of all rows. A row that grows moves to the end. */
  #slots: Int32Array = new Int32Array(256);
  #usedWords = 0;

  get bytes(): number {
    return 4 * (this.#rows.length + this.#slots.length);
  }

  /** The value of a pair, or −1 if it has none. */
  get(first: number, second: number): number {
    const row = first * Row.length;
    if (row >= this.#rows.length || this.#rows[row + Row.size] === 0) return -1;
    return this.#slots[this.#find(row, second) + 1]! - 1;
  }

  /** Adds a pair that has no value yet. */
  add(first: number, second: number, value: number): void {
    const row = first * Row.length;
    while (row >= this.#rows.length) this.#rows = growWords(this.#rows);
    if (++this.#rows[row + Row.size]! > MAX_LOAD * this.#rows[row + Row.slots]!) this.#grow(row);
    this.#write(row, second, value);
  }

  #write(row: number, second: number, value: number): void {
    const at = this.#find(row, second);
    this.#slots[at] = second;
    this.#slots[at + 1] = value + 1;
  }

  /** The offset of the row's slot that has `second`, or of the empty one where it belongs. */
  #find(row: number, second: number): number {
    const slots = this.#slots;
    const start = this.#rows[row + Row.start]!;
    const mask = this.#rows[row + Row.slots]! - 1;
    for (let slot = Math.imul(second, 0x9e3779b1) >>> Math.clz32(mask); ; slot = (slot + 1) & mask) {
      const at = start + slot * SLOT_WORDS;
      if (slots[at] === second || slots[at + 1] === 0) return at;
    }
  }

  #grow(row: number): void {
    const start = this.#rows[row + Row.start]!;
    const oldSlots = this.#rows[row + Row.slots]!;
    const newSlots = Math.max(FIRST_SLOTS, 2 * oldSlots);
    this.#rows[row + Row.start] = this.#usedWords;
    this.#rows[row + Row.slots] = newSlots;
    this.#usedWords += newSlots * SLOT_WORDS;
    while (this.#usedWords > this.#slots.length) this.#slots = growWords(this.#slots);
    for (let at = start; at < start + oldSlots * SLOT_WORDS; at += SLOT_WORDS)
      if (this.#slots[at + 1] !== 0) this.#write(row, this.#slots[at]!, this.#slots[at + 1]! - 1);
  }
}
