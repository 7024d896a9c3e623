/** Assigns the parts of a state to bit positions in its words. */

/** Some bits of a state, word by word. */
export type WordMasks = readonly { readonly word: number; readonly mask: number }[];

/** Where a run of bits begins: an index into the state's words, and a bit of that word. */
export interface BitPosition {
  readonly word: number;
  readonly shift: number;
}

/** Positions of a type's parts, shaped like the type. */
export type PackedAddress =
  BitPosition | readonly PackedAddress[] | { readonly [part: string]: PackedAddress };

/** Allocates bit positions in order. A run of bits crosses a word boundary only if it starts at one. */
export class BitAllocator {
  /** Whether some run was too long for one word. */
  wide = false;
  readonly #wordBits: number;
  #word = 0;
  #bit = 0;

  /** @param wordBits how many bits of each 32-bit word may be used. */
  constructor(wordBits = 32) {
    this.#wordBits = wordBits;
  }

  /** The number of words in use, including a partly filled last one. */
  get words(): number {
    return Math.max(1, this.#word + (this.#bit > 0 ? 1 : 0));
  }

  /** Allocates `bits` within one word if they fit in one, and otherwise as whole words. */
  take(bits: number): BitPosition {
    if (this.#bit > 0 && this.#bit + bits > this.#wordBits) {
      this.#word++;
      this.#bit = 0;
    }
    const position = { word: this.#word, shift: this.#bit };
    this.#bit += bits;
    if (this.#bit > this.#wordBits) {
      this.wide = true;
      this.#word += Math.ceil(this.#bit / 32);
      this.#bit = 0;
    }
    return position;
  }
}

/** Bits that distinguish `count` cases; none are needed for a single one. */
export function bitsFor(count: number): number {
  return count <= 1 ? 0 : 32 - Math.clz32(count - 1);
}

/** How many bits of `mask` are set. */
export function bitCount(mask: number): number {
  const pairs = mask - ((mask >>> 1) & 0x55555555);
  const nibbles = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((nibbles + (nibbles >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}
