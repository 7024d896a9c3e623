/** Describes a memory by the words in which it differs from the module's first one. */

import type { StackRange } from "../../../compiled/memory/stack.ts";

/** Blocks of this size are compared natively, and only those that differ word by word. */
const BLOCK = 4096;
const ZEROS = Buffer.alloc(BLOCK);

export class MemoryImage {
  readonly #first: Buffer;
  readonly #words: Int32Array;
  readonly #stack: StackRange;

  constructor(first: ArrayBuffer, stack: StackRange) {
    this.#first = Buffer.from(first.slice(0));
    this.#words = new Int32Array(this.#first.buffer);
    this.#stack = stack;
  }

  /** The index and the value of each changed word outside the stack, in order. Grown memory is compared with zeros. */
  changesIn(memory: ArrayBuffer): Int32Array {
    const bytes = Buffer.from(memory);
    const words = new Int32Array(memory);
    const changes: number[] = [];
    const scan = (from: number, to: number): void => {
      for (let start = from, end = from; start < to; start = end) {
        end = Math.min(to, start - (start % BLOCK) + BLOCK);
        const isGrown = start >= this.#first.length;
        const [old, at] = isGrown ? [ZEROS, 0] : [this.#first, start];
        if (bytes.compare(old, at, at + end - start, start, end) === 0) continue;
        for (let i = start >>> 2; i < end / 4; i++)
          if (words[i] !== (isGrown ? 0 : this.#words[i])) changes.push(i, words[i]!);
      }
    };
    scan(0, this.#stack.bottom);
    scan(this.#stack.top, memory.byteLength);
    return Int32Array.from(changes);
  }

  /** Overwrites all of `memory`, so the stack too is as it was at first. */
  restore(memory: ArrayBuffer, changes: Int32Array): void {
    const words = new Int32Array(memory);
    words.set(this.#words);
    words.fill(0, this.#words.length);
    for (let i = 0; i < changes.length; i += 2) words[changes[i]!] = changes[i + 1]!;
  }
}
