/** Packs a run of codes of equal width into a state's words. Arrays, lists and sparse sets use this layout. */

import type { AccessTrackingSource } from "./code-unit.ts";
import { type BitAllocator, type BitPosition, bitsFor, type PackedAddress } from "./layout.ts";

/** `count` codes with `size` possible values each. A short run lies within one word; a longer one starts a new word. */
export class PackedCodes {
  readonly count: number;
  readonly #bits: number;
  readonly #perWord: number;
  readonly #isShort: boolean;

  constructor(count: number, size: number) {
    this.count = count;
    this.#bits = bitsFor(size);
    this.#isShort = count * this.#bits <= 31;
    this.#perWord = Math.floor(32 / Math.max(1, this.#bits));
  }

  /** Bits to reserve. */
  get bits(): number {
    return this.#isShort ? this.count * this.#bits : Math.ceil(this.count / this.#perWord) * 32;
  }

  allocate(space: BitAllocator): BitPosition {
    return space.take(this.bits);
  }

  read(words: Int32Array, address: PackedAddress, index: number): number {
    const { word, shift } = this.at(address as BitPosition, index);
    return (words[word]! >>> shift) & this.#mask;
  }

  write(words: Int32Array, address: PackedAddress, index: number, code: number): void {
    const { word, shift } = this.at(address as BitPosition, index);
    words[word] = (words[word]! & ~(this.#mask << shift)) | (code << shift);
  }

  /** Sets the bits of every code in `mask`. */
  mark(mask: Int32Array, address: PackedAddress): void {
    for (let i = 0; i < this.count; i++) this.markAt(mask, address, i);
  }

  /** Sets the bits of one code in `mask`. */
  markAt(mask: Int32Array, address: PackedAddress, index: number): void {
    this.write(mask, address, index, this.#mask);
  }

  /** Source of a read of `words` at `index`; `o` and `b` are sources of the run's word and shift. */
  readSource(words: string, o: string, b: string, index: string): string {
    if (this.#isShort) return `((${words}[${o}] >>> (${b} + ${index} * ${this.#bits})) & ${this.#mask})`;
    const word = `${words}[${o} + ((${index} / ${this.#perWord}) | 0)]`;
    return `((${word} >>> ((${index} % ${this.#perWord}) * ${this.#bits})) & ${this.#mask})`;
  }

  /** Source of a statement that writes `code` at `index`. */
  writeSource(o: string, b: string, index: string, code: string): string {
    const { word, shift } = this.#addressSource(o, b, index);
    return `{ const at = ${word}, shift = ${shift}; w[at] = (w[at] & ~(${this.#mask} << shift)) | (${code} << shift); }`;
  }

  /** Source that records an access to the code at `index`. */
  noteSource(note: AccessTrackingSource, o: string, b: string, index: string): string {
    const { word, shift } = this.#addressSource(o, b, index);
    return note(word, `${this.#mask} << ${shift}`);
  }

  /** Source that records an access to the whole run. */
  noteAllSource(note: AccessTrackingSource, o: string, b: string): string {
    if (this.#isShort) return note(o, `${2 ** this.bits - 1} << ${b}`);
    return `for (let k = 0; k < ${this.bits / 32}; k++) { ${note(`${o} + k`, "-1")} }`;
  }

  get #mask(): number {
    return 2 ** this.#bits - 1;
  }

  /** The position of the code at `index`, in a run that starts at `position`. */
  at(position: BitPosition, index: number): BitPosition {
    if (this.#isShort) return { word: position.word, shift: position.shift + index * this.#bits };
    const word = position.word + Math.floor(index / this.#perWord);
    return { word, shift: (index % this.#perWord) * this.#bits };
  }

  #addressSource(o: string, b: string, index: string): { word: string; shift: string } {
    if (this.#isShort) return { word: o, shift: `(${b} + ${index} * ${this.#bits})` };
    return {
      word: `(${o} + ((${index} / ${this.#perWord}) | 0))`,
      shift: `((${index} % ${this.#perWord}) * ${this.#bits})`,
    };
  }
}
