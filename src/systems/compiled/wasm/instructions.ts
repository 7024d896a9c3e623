/** Steps over the instructions of WebAssembly. */

import type { ByteReader } from "./byte-reader.ts";

export const WASM_OPCODE = {
  unreachable: 0x00,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  return: 0x0f,
  callIndirect: 0x11,
  drop: 0x1a,
  localGet: 0x20,
  localTee: 0x22,
  globalGet: 0x23,
  globalSet: 0x24,
  firstLoad: 0x28,
  lastLoad: 0x35,
  memorySize: 0x3f,
  memoryGrow: 0x40,
  i32Const: 0x41,
  i64Const: 0x42,
  i32IsZero: 0x45,
  i32IsBelow: 0x49,
  i32Subtract: 0x6b,
} as const;

export const WASM_TYPE_CODE = {
  i32: 0x7f,
  i64: 0x7e,
  f64: 0x7c,
  funcref: 0x70,
  function: 0x60,
  none: 0x40,
} as const;

/** Skips the operands of an instruction: https://webassembly.github.io/spec/core/binary/instructions.html */
export function skipOperands(reader: ByteReader, code: number): void {
  for (let left = operandsAfter(reader, code); left > 0; left--) reader.unsigned();
}

/** Skips the operands of fixed length, and says how many numbers follow them. */
function operandsAfter(reader: ByteReader, code: number): number {
  if (code >= 0x28 && code <= 0x3e) return placeOperands(reader);
  switch (code) {
    case 0x02: // block, loop, if: their type
    case 0x03:
    case 0x04:
    case 0x0c: // br, br_if, call, return_call
    case 0x0d:
    case 0x10:
    case 0x12:
    case 0x20: // local, global, table
    case 0x21:
    case 0x22:
    case 0x23:
    case 0x24:
    case 0x25:
    case 0x26:
    case 0x3f: // memory.size, memory.grow
    case 0x40:
    case 0x41: // i32.const, i64.const: only the length matters here
    case 0x42:
    case 0xd0: // ref.null, ref.func
    case 0xd2:
      return 1;
    case 0x0e: // br_table
      return reader.unsigned() + 1;
    case 0x11: // call_indirect, return_call_indirect
    case 0x13:
      return 2;
    case 0x1c: // select with types
      return reader.unsigned();
    case 0x43: // f32.const, f64.const
      reader.skip(4);
      return 0;
    case 0x44:
      reader.skip(8);
      return 0;
    case 0xfc: {
      const kind = reader.unsigned();
      if (kind < 8) return 0;
      return [8, 10, 12, 14].includes(kind) ? 2 : 1;
    }
    case 0xfd:
      return vectorOperands(reader, reader.unsigned());
    case 0xfe: // atomic.fence has one number, the others a place
      return reader.unsigned() === 3 ? 1 : placeOperands(reader);
  }
  if (code === 0xfb)
    throw new TypeError("the module uses the garbage collector of WebAssembly, whose objects cannot be read");
  if ((code >= 0x06 && code <= 0x0a) || code === 0x1f)
    throw new TypeError("the module uses exceptions, which cannot be followed: compile it without them");
  return 0;
}

/** Alignment, memory and offset of a load or store. */
const placeOperands = (reader: ByteReader): number => (reader.unsigned() & 0x40 ? 2 : 1);

function vectorOperands(reader: ByteReader, kind: number): number {
  if (kind === 12 || kind === 13) reader.skip(16);
  if (kind >= 21 && kind <= 34) reader.skip(1);
  if (kind > 11 && (kind < 84 || kind > 93)) return 0;
  // A load or store of one lane says which, in one byte after the place.
  return placeOperands(reader) + (kind >= 84 && kind <= 91 ? 1 : 0);
}
