/** What a module declares outside of its code: its globals, its data and the names of its functions. */

import { ByteReader } from "./byte-reader.ts";
import { skipOperands, WASM_OPCODE, WASM_TYPE_CODE } from "./instructions.ts";
import { WASM_SECTION_ID, type WasmSection, wasmSectionsOf } from "./wasm-sections.ts";

/** A global that holds a number and that the code can set. */
export interface MutableGlobal {
  readonly index: number;
  readonly name: string | undefined;
}

export interface WasmModuleOutline {
  readonly sections: readonly WasmSection[];
  /** Imported functions have the first indices. */
  readonly importCount: number;
  readonly typeCount: number;
  readonly tableCount: number;
  readonly globalCount: number;
  readonly mutableGlobals: readonly MutableGlobal[];
  /** By index; empty where the names were stripped. */
  readonly functionNames: ReadonlyMap<number, string>;
  /** The address after each segment of data. */
  readonly dataEnds: readonly number[];
}

const IMPORT_KINDS = ["function", "table", "memory", "global", "tag"];
const NAMES = { functions: 1, globals: 7 };

/** @throws TypeError where the bytes are no module, it imports anything but functions, or it has several memories */
export function readWasmModuleOutline(module: Uint8Array): WasmModuleOutline {
  if (new TextDecoder().decode(module.subarray(0, 4)) !== "\0asm")
    throw new TypeError("the bytes under `code` are no WebAssembly module: compile the code for wasm32");
  const sections = wasmSectionsOf(module);
  const readerOf = (key: number | string): ByteReader => {
    const found = sections.find(({ id, name }) => (name || id) === key);
    return found ? new ByteReader(module, found.start, found.end) : new ByteReader(Uint8Array.of(0), 0, 0);
  };
  if (readerOf(WASM_SECTION_ID.memory).unsigned() > 1)
    throw new TypeError(
      "the module has several memories: export only the first, and join them with `wasm-opt --multi-memory-lowering`",
    );
  const globalNames = namesOf(readerOf("name"), NAMES.globals);
  const globals = itemsOf(readerOf(WASM_SECTION_ID.global), isMutableNumber);
  return {
    sections,
    importCount: itemsOf(readerOf(WASM_SECTION_ID.import), skipImport).length,
    typeCount: readerOf(WASM_SECTION_ID.type).unsigned(),
    tableCount: readerOf(WASM_SECTION_ID.table).unsigned(),
    globalCount: globals.length,
    mutableGlobals: globals.flatMap((is, index) => (is ? [{ index, name: globalNames.get(index) }] : [])),
    functionNames: namesOf(readerOf("name"), NAMES.functions),
    dataEnds: itemsOf(readerOf(WASM_SECTION_ID.data), endOfSegment).flat(),
  };
}

const itemsOf = <T>(reader: ByteReader, read: (reader: ByteReader) => T): T[] =>
  Array.from({ length: reader.unsigned() }, () => read(reader));

function skipImport(reader: ByteReader): void {
  reader.name();
  const name = reader.name();
  const kind = IMPORT_KINDS[reader.u8()];
  if (kind !== "function")
    throw new TypeError(`the code imports the ${kind} ${name}, and can import functions only`);
  reader.unsigned();
}

function isMutableNumber(reader: ByteReader): boolean {
  const type = reader.u8();
  const isMutable = reader.u8() === 1;
  skipExpression(reader);
  return isMutable && type >= WASM_TYPE_CODE.f64;
}

function skipExpression(reader: ByteReader): void {
  for (let code = reader.u8(); code !== WASM_OPCODE.end; code = reader.u8()) skipOperands(reader, code);
}

/** The end address of a data segment; none if it has no fixed address. */
function endOfSegment(reader: ByteReader): number[] {
  const mode = reader.unsigned();
  if (mode === 2) reader.unsigned();
  const isFixed = mode !== 1 && reader.bytes[reader.at] === WASM_OPCODE.i32Const;
  const start = isFixed ? new ByteReader(reader.bytes, reader.at + 1).signed() : 0;
  if (mode !== 1) skipExpression(reader);
  const { length } = reader.take(reader.unsigned());
  return isFixed ? [start + length] : [];
}

function namesOf(reader: ByteReader, wanted: number): Map<number, string> {
  while (!reader.isAtEnd) {
    const [kind, size] = [reader.u8(), reader.unsigned()];
    if (kind === wanted) return new Map(itemsOf(reader, () => [reader.unsigned(), reader.name()] as const));
    reader.skip(size);
  }
  return new Map();
}
