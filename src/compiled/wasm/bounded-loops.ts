/**
 * Code whose loops end. No thread can stop a call into WebAssembly, so each loop is given a counter that all share: where
 * it comes to 0, the code traps. Whoever calls the code sets it first.
 */

import { ByteReader } from "./byte-reader.ts";
import { SECTION, type Section, sectionsOf } from "./wasm-sections.ts";

/** The name of the exported global that has the rounds that loops may still go. */
export const ROUNDS = "muchado_rounds";

export interface BoundedCode {
  readonly module: Uint8Array<ArrayBuffer>;
  /** Where an instruction stood before that is now at a place in the module. */
  originalPlace(place: number): number;
}

interface Insertion {
  /** In the new module, after what was inserted. */
  readonly at: number;
  /** How many bytes the code there has moved. */
  readonly moved: number;
}

export function boundLoops(original: Uint8Array): BoundedCode {
  const sections = sectionsOf(original);
  const counter = globalsOf(original, sections);
  const step = stepOf(counter);
  const out = new Output();
  out.write(original.subarray(0, 8));
  const insertions: Insertion[] = [];
  let hasGlobals = false;
  for (const section of sections) {
    const contents = original.subarray(section.start, section.end);
    if (section.id === SECTION.custom) {
      if (section.name === "name") out.section(SECTION.custom, [...named(section.name), ...contents]);
      continue;
    }
    if (!hasGlobals && section.id >= SECTION.global) {
      // A global of 32 bits that can be set, 0 at first.
      const added = [0x7f, 0x01, 0x41, 0x00, 0x0b];
      out.section(SECTION.global, section.id === SECTION.global ? appended(contents, added) : [1, ...added]);
      hasGlobals = true;
      if (section.id === SECTION.global) continue;
    }
    if (section.id === SECTION.export) {
      out.section(section.id, appended(contents, [...named(ROUNDS), 0x03, ...leb(counter)]));
    } else if (section.id === SECTION.code) {
      writeCode(out, original, section, step, insertions);
    } else out.section(section.id, contents);
  }
  return {
    module: out.bytes,
    originalPlace(place) {
      return place - (insertions.findLast(({ at }) => at <= place)?.moved ?? 0);
    },
  };
}

/** How many globals a module has, those that it imports among them. */
function globalsOf(module: Uint8Array, sections: readonly Section[]): number {
  let count = 0;
  for (const { id, start, end } of sections) {
    const reader = new ByteReader(module, start, end);
    if (id === SECTION.global) count += reader.unsigned();
    if (id !== SECTION.import) continue;
    for (let left = reader.unsigned(); left > 0; left--) {
      reader.name();
      reader.name();
      const kind = reader.u8();
      if (kind === 3) count++;
      if (kind === 0) reader.unsigned();
      else if (kind === 3) reader.skip(2);
      else {
        if (kind === 1) reader.u8();
        const hasMost = reader.u8() & 1;
        reader.unsigned();
        if (hasMost) reader.unsigned();
      }
    }
  }
  return count;
}

/** Traps if the counter is 0, and takes 1 off it. */
function stepOf(counter: number): number[] {
  const get = [0x23, ...leb(counter)];
  return [...get, 0x45, 0x04, 0x40, 0x00, 0x0b, ...get, 0x41, 0x01, 0x6b, 0x24, ...leb(counter)];
}

function writeCode(
  out: Output,
  module: Uint8Array,
  { start, end }: Section,
  step: readonly number[],
  insertions: Insertion[],
): void {
  const reader = new ByteReader(module, start, end);
  const functions = reader.unsigned();
  // Each body, and where in it the steps go.
  const bodies = Array.from({ length: functions }, () => {
    const size = reader.unsigned();
    const body = {
      start: reader.at,
      end: reader.at + size,
      loops: loopsIn(module, reader.at, reader.at + size),
    };
    reader.at = body.end;
    return body;
  });
  const sizes = bodies.map(({ start, end, loops }) => leb(end - start + loops.length * step.length));
  const total = bodies.reduce(
    (sum, { start, end, loops }, i) => sum + sizes[i]!.length + end - start + loops.length * step.length,
    leb(functions).length,
  );
  out.write([SECTION.code, ...leb(total), ...leb(functions)]);
  for (const [i, { start, end, loops }] of bodies.entries()) {
    out.write(sizes[i]!);
    insertions.push({ at: out.length, moved: out.length - start });
    let from = start;
    for (const loop of loops) {
      out.write(module.subarray(from, loop));
      out.write(step);
      insertions.push({ at: out.length, moved: out.length - loop });
      from = loop;
    }
    out.write(module.subarray(from, end));
  }
}

/** Where the contents of loops begin in the body of a function. */
function loopsIn(module: Uint8Array, start: number, end: number): number[] {
  const reader = new ByteReader(module, start, end);
  for (let groups = reader.unsigned(); groups > 0; groups--) {
    reader.unsigned();
    reader.u8();
  }
  const loops: number[] = [];
  while (!reader.isAtEnd) {
    const code = reader.u8();
    skipOperands(reader, code);
    if (code === 0x03) loops.push(reader.at);
  }
  return loops;
}

/** What follows an instruction: https://webassembly.github.io/spec/core/binary/instructions.html */
function skipOperands(reader: ByteReader, code: number): void {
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
  if (code >= 0x06 && code <= 0x09)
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

/** A section of many items with one more. */
function appended(contents: Uint8Array, item: readonly number[]): number[] {
  const reader = new ByteReader(contents);
  const count = reader.unsigned();
  return [...leb(count + 1), ...contents.subarray(reader.at), ...item];
}

function named(name: string): number[] {
  const bytes = new TextEncoder().encode(name);
  return [...leb(bytes.length), ...bytes];
}

function leb(value: number): number[] {
  const bytes = [];
  for (let rest = value; ; rest = Math.floor(rest / 128)) {
    if (rest < 128) return [...bytes, rest];
    bytes.push((rest % 128) + 128);
  }
}

class Output {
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
    this.write([id, ...leb(contents.length)]);
    this.write(contents);
  }
}
