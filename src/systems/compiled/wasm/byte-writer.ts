/** Writes numbers, names and sections as WebAssembly has them. */

import { ByteReader } from "./byte-reader.ts";

/** The contents of a section that is a vector, with `items` appended. */
export function appendToWasmVector(contents: Uint8Array, items: readonly (readonly number[])[]): number[] {
  const reader = new ByteReader(contents);
  const count = reader.unsigned();
  return [...encodeUnsignedLeb128(count + items.length), ...contents.subarray(reader.at), ...items.flat()];
}

export function encodeWasmName(name: string): number[] {
  const bytes = new TextEncoder().encode(name);
  return [...encodeUnsignedLeb128(bytes.length), ...bytes];
}

export function encodeUnsignedLeb128(value: number): number[] {
  const bytes = [];
  for (let rest = value; ; rest = Math.floor(rest / 128)) {
    if (rest < 128) return [...bytes, rest];
    bytes.push((rest % 128) + 128);
  }
}

export function encodeSignedLeb128(value: number): number[] {
  const bytes = [];
  for (let rest = value | 0; ; rest >>= 7) {
    if (rest >= -64 && rest < 64) return [...bytes, rest & 0x7f];
    bytes.push((rest & 0x7f) | 0x80);
  }
}

export class ByteWriter {
  #bytes = new Uint8Array(2 ** 16);
  length = 0;

  get bytes(): Uint8Array<ArrayBuffer> {
    return this.#bytes.slice(0, this.length);
  }

  write(bytes: ArrayLike<number>): void {
    if (this.length + bytes.length > this.#bytes.length) {
      const larger = new Uint8Array(2 * (this.length + bytes.length));
      larger.set(this.#bytes);
      this.#bytes = larger;
    }
    this.#bytes.set(bytes, this.length);
    this.length += bytes.length;
  }

  section(id: number, contents: ArrayLike<number>): void {
    this.write([id, ...encodeUnsignedLeb128(contents.length)]);
    this.write(contents);
  }
}
