/** Reads and writes the bit fields of a struct. */

import { type BitFieldPosition, type CType, isCIntegerOrEnum } from "../debug/c-type.ts";

/** A bit field, as generated code describes it. */
export interface BitField extends BitFieldPosition {
  readonly isSigned: boolean;
  readonly path: string;
}

export function loadBitField(memory: DataView, place: number, { shift, width, isSigned }: BitField): number {
  let bytes = 0n;
  for (let i = 0; 8 * i < shift + width; i++) bytes |= BigInt(memory.getUint8(place + i)) << BigInt(8 * i);
  const bits = bytes >> BigInt(shift);
  return Number(isSigned ? BigInt.asIntN(width, bits) : BigInt.asUintN(width, bits));
}

/** Writes a bit field, and keeps the other bits of its bytes.  @throws TypeError if the value does not fit */
export function storeBitField(memory: DataView, place: number, field: BitField, value: number): void {
  const { shift, width, path } = field;
  const mask = BigInt.asUintN(width, -1n) << BigInt(shift);
  const bits = (BigInt(value) << BigInt(shift)) & mask;
  for (let i = 0; 8 * i < shift + width; i++) {
    const byteOf = (all: bigint): number => Number((all >> BigInt(8 * i)) & 0xffn);
    memory.setUint8(place + i, (memory.getUint8(place + i) & ~byteOf(mask)) | byteOf(bits));
  }
  if (loadBitField(memory, place, field) !== value)
    throw new TypeError(`${path} is a bit field of width ${width}, which has no room for ${value}: widen it`);
}

/** Sets the bits of `mask` that belong to a value at `offset`. Its padding stays clear. */
export function markNonPaddingBits(mask: Uint8Array, offset: number, type: CType): Uint8Array {
  if (type.kind === "struct") {
    for (const field of type.fields) markNonPaddingBits(mask, offset + field.offset, field.type);
  } else if (type.kind === "array") {
    for (let i = 0; i < type.length; i++) markNonPaddingBits(mask, offset + i * type.item.size, type.item);
  } else if (isCIntegerOrEnum(type) && type.bits) {
    const { shift, width } = type.bits;
    for (let bit = shift; bit < shift + width; bit++) mask[offset + (bit >> 3)]! |= 1 << (bit & 7);
  } else mask.fill(0xff, offset, offset + type.size);
  return mask;
}
