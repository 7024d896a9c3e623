/** The sections of a WebAssembly module. */

import { createHash } from "node:crypto";
import { ByteReader } from "./byte-reader.ts";

export interface WasmSection {
  readonly id: number;
  /** The name of a custom section; empty for others. */
  readonly name: string;
  /** Where its contents begin and end in the module, after its name. */
  readonly start: number;
  readonly end: number;
}

export const WASM_SECTION_ID = {
  custom: 0,
  type: 1,
  import: 2,
  table: 4,
  memory: 5,
  global: 6,
  export: 7,
  start: 8,
  code: 10,
  data: 11,
} as const;

const HEADER = 8;

export function wasmSectionsOf(module: Uint8Array): WasmSection[] {
  const reader = new ByteReader(module, HEADER);
  const sections: WasmSection[] = [];
  while (!reader.isAtEnd) {
    const id = reader.u8();
    const size = reader.unsigned();
    const end = reader.at + size;
    const name = id === WASM_SECTION_ID.custom ? reader.name() : "";
    sections.push({ id, name, start: reader.at, end });
    reader.at = end;
  }
  return sections;
}

/** SHA-256, in hexadecimal, of a module without its custom sections, which name the folder of its build. */
export function strippedModuleDigest(module: Uint8Array): string {
  const hash = createHash("sha256");
  for (const { id, start, end } of wasmSectionsOf(module))
    if (id !== WASM_SECTION_ID.custom) hash.update(module.subarray(start, end));
  return hash.digest("hex");
}
