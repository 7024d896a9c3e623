/** Sets of bits of a packed state. */

import type { Address } from "./layout.ts";
import type { AnyType } from "./type.ts";

/** Some bits of a state, word by word. */
export type WordMasks = readonly { readonly word: number; readonly mask: number }[];

export const bitsOf = (masks: Int32Array): WordMasks =>
  Array.from(masks, (mask, word) => ({ word, mask })).filter(({ mask }) => mask !== 0);

/** The bits that a part occupies in a state of `words` words. */
export function maskOf(
  { type, address }: { readonly type: AnyType; readonly address: Address },
  words: number,
): Int32Array {
  const mask = new Int32Array(words);
  type.mark(mask, address);
  return mask;
}

/** Whether two states differ in some of these bits. */
export function differInBits(bits: WordMasks, a: Int32Array, b: Int32Array): boolean {
  for (const { word, mask } of bits) if (((a[word]! ^ b[word]!) & mask) !== 0) return true;
  return false;
}

export function bitsIntersect(bits: WordMasks, masks: Int32Array): boolean {
  for (const { word, mask } of bits) if ((masks[word]! & mask) !== 0) return true;
  return false;
}

export function areBitsWithin(bits: WordMasks, masks: Int32Array): boolean {
  for (const { word, mask } of bits) if ((~masks[word]! & mask) !== 0) return false;
  return true;
}

export function addBits(masks: Int32Array, bits: WordMasks): void {
  for (const { word, mask } of bits) masks[word]! |= mask;
}
