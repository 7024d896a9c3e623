/** Sets of bits of a packed state. */

import type { PackedAddress, WordMasks } from "./layout.ts";
import type { AnySchemaType } from "./type.ts";

export const sparseWordMasks = (masks: Int32Array): WordMasks =>
  Array.from(masks, (mask, word) => ({ word, mask })).filter(({ mask }) => mask !== 0);

/** The bits that a part occupies in a state of `words` words. */
export function statePartBitMask(
  { type, address }: { readonly type: AnySchemaType; readonly address: PackedAddress },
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
