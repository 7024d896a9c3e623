/** Reads and writes the file of a search on disk. A block never changes once it is written, so every thread may cache it. */

import { readSync, writeSync } from "node:fs";
import { wordCountOf } from "../steps/words.ts";
import { STATES_PER_BLOCK } from "./search-memory.ts";
import type { SpillFile } from "./spill-file.ts";

/** Fills `words` from the word at `position` on.  @throws Error */
export function readWords({ file }: SpillFile, words: Int32Array, position: number): void {
  for (let at = 0; at < words.byteLength;) {
    const count = readSync(file, words, at, words.byteLength - at, 4 * position + at);
    if (count === 0) throw new Error("the file of states is cut short");
    at += count;
  }
}

/** @throws NodeJS.ErrnoException */
export function writeWords({ file }: SpillFile, words: Int32Array, position: number): void {
  for (let at = 0; at < words.byteLength;)
    at += writeSync(file, words, at, words.byteLength - at, 4 * position + at);
}

/** Keeps the blocks that were read last. */
export class BlockCache {
  readonly words: Int32Array;
  readonly #disk: SpillFile;
  readonly #kept: number;
  /** For each entry of the cache, the block that it holds. */
  readonly #blocks: Int32Array;

  /** @param words room for one block or more, of states that have `kept` words */
  constructor(disk: SpillFile, kept: number, words: Int32Array) {
    this.words = words;
    this.#disk = disk;
    this.#kept = kept;
    this.#blocks = new Int32Array(Math.floor(wordCountOf(words) / (STATES_PER_BLOCK * kept))).fill(-1);
  }

  /**
   * Loads the block with this position of the file, and returns the word's index in {@link words}; valid until the next
   * call.
   */
  locate(position: number): number {
    const size = STATES_PER_BLOCK * this.#kept;
    const block = Math.floor(position / size);
    const place = block % this.#blocks.length;
    if (this.#blocks[place] !== block) {
      readWords(this.#disk, this.words.subarray(place * size, (place + 1) * size), block * size);
      this.#blocks[place] = block;
    }
    return position + (place - block) * size;
  }
}

/** Presents the first words of the file like an array, so that a checkpoint can read and write them piece by piece. */
export class FileBackedWordArray {
  readonly BYTES_PER_ELEMENT = 4;
  readonly length: number;
  readonly byteLength: number;
  readonly #disk: SpillFile;

  constructor(disk: SpillFile, length: number) {
    this.#disk = disk;
    this.length = length;
    this.byteLength = 4 * length;
  }

  slice(start = 0, end = this.length): Int32Array {
    const words = new Int32Array(Math.min(end, this.length) - start);
    readWords(this.#disk, words, start);
    return words;
  }

  set(piece: ArrayLike<number>, offset = 0): void {
    writeWords(this.#disk, new Int32Array(piece), offset);
  }
}
