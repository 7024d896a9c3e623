/** Reads a module's structs, function signatures, variables and source lines from its DWARF debug information. */

import { ByteReader } from "../wasm/byte-reader.ts";
import { WASM_SECTION_ID, type WasmSection, wasmSectionsOf } from "../wasm/wasm-sections.ts";
import type { CStruct, CType } from "./c-type.ts";
import {
  DWARF_ATTRIBUTE,
  DWARF_TAG,
  type DwarfEntries,
  type DwarfEntry,
  readDwarfEntries,
} from "./debug-entries.ts";
import { type CSourceLine, type LineTableRow, lineTableOf } from "./debug-lines.ts";
import { type DwarfNamedType, DwarfTypeResolver } from "./debug-types.ts";

/** The code of a function, from `low` up to but excluding `high`. Both are offsets in the code section. */
export interface FunctionCodeRange {
  readonly name: string;
  readonly low: number;
  readonly high: number;
  /** Where an inlined function was called. */
  readonly calledAt?: CSourceLine;
}

export interface DebugVariable {
  readonly name: string;
  readonly address: number;
  readonly size: number;
  /** The offset of this piece in the variable, if the compiler has split the variable. */
  readonly offset: number;
  /** The type of the whole variable. */
  readonly type: () => CType;
}

/** A struct, and the compilation unit that defines it. */
export interface StructDefinition {
  readonly struct: CStruct;
  readonly unit: number;
}

/** The parameters of a function, as one compilation unit defines or declares it. */
export interface CSignature {
  readonly unit: number;
  readonly isDefinition: boolean;
  readonly parameters: readonly { readonly type: CType; readonly behind: DwarfNamedType }[];
}

export interface DebugInfo {
  /** By their tags and typedefs. */
  readonly structs: ReadonlyMap<string, readonly StructDefinition[]>;
  /** The signatures of the functions that are not `static`, by symbol. */
  readonly signatures: ReadonlyMap<string, readonly CSignature[]>;
  readonly variables: readonly DebugVariable[];
  /** The code ranges of functions. An inlined function comes after the one that contains it. */
  readonly functions: readonly FunctionCodeRange[];
  readonly lines: readonly LineTableRow[];
}

/** The debug information of a module; `undefined` if it has none. */
export function debugInfoOf(module: Uint8Array): DebugInfo | undefined {
  const sections = new Map(wasmSectionsOf(module).map((section) => [section.name || section.id, section]));
  const contents = (name: string): Uint8Array => {
    const section: WasmSection | undefined = sections.get(name);
    return section ? module.subarray(section.start, section.end) : new Uint8Array();
  };
  if (!sections.has(".debug_info")) return undefined;
  const entries = readDwarfEntries({
    info: contents(".debug_info"),
    abbreviations: contents(".debug_abbrev"),
    texts: contents(".debug_str"),
  });
  const ranges = contents(".debug_ranges");
  const { lines, files } = lineTableOf(contents(".debug_line"));
  const fileOf = ({ unit, values }: DwarfEntry, attribute: number) =>
    files.get(entries.units[unit]!.values.get(DWARF_ATTRIBUTE.stmtList))?.[Number(values.get(attribute))];
  const types = new DwarfTypeResolver(entries, (entry) => {
    const file = fileOf(entry, DWARF_ATTRIBUTE.declFile)?.file;
    return file && `${file}:${entry.values.get(DWARF_ATTRIBUTE.declLine)}`;
  });
  const all = entries.units.flatMap(withDescendants);
  const tagged = (...tags: number[]): DwarfEntry[] => all.filter(({ tag }) => tags.includes(tag));
  const variables = tagged(DWARF_TAG.variable).flatMap((entry) => {
    const location = entry.values.get(DWARF_ATTRIBUTE.location);
    if (!(location instanceof Uint8Array)) return [];
    const type = (): CType => types.of(entries.at(inheritedAttribute(entries, entry, DWARF_ATTRIBUTE.type)));
    const name = nameOf(entries, entry);
    return piecesIn(location).map(({ size = type().size, ...place }) => ({ name, ...place, size, type }));
  });
  const functions = tagged(DWARF_TAG.subprogram, DWARF_TAG.inlinedSubroutine).flatMap((entry) => {
    const unitLow = Number(entries.units[entry.unit]!.values.get(DWARF_ATTRIBUTE.lowPc) ?? 0);
    const file = fileOf(entry, DWARF_ATTRIBUTE.callFile);
    const line = Number(entry.values.get(DWARF_ATTRIBUTE.callLine));
    return rangesOf(entry, ranges, unitLow).map(([low, high]) => ({
      name: nameOf(entries, entry),
      low,
      high,
      ...(file?.file && line > 0 && { calledAt: { ...file, line } }),
    }));
  });
  const structs = structsOf(tagged(DWARF_TAG.structureType, DWARF_TAG.typedef), types);
  return {
    structs,
    signatures: signaturesOf(tagged(DWARF_TAG.subprogram), entries, types),
    variables,
    functions,
    lines,
  };
}

const withDescendants = (entry: DwarfEntry): DwarfEntry[] => [
  entry,
  ...entry.children.flatMap(withDescendants),
];

function structsOf(
  entries: readonly DwarfEntry[],
  types: DwarfTypeResolver,
): Map<string, StructDefinition[]> {
  const structs = new Map<string, StructDefinition[]>();
  const add = (name: string, more: readonly StructDefinition[]): void => {
    if (more.length > 0) structs.set(name, [...(structs.get(name) ?? []), ...more]);
  };
  const named = entries
    .filter(({ values }) => values.has(DWARF_ATTRIBUTE.name))
    .map((one) => ({ ...types.named(one), unit: one.unit }));
  for (const { names, struct, unit } of named) if (struct) add(names[0]!, [{ struct, unit }]);
  // One file can have the typedef, and another the fields.
  for (const { names } of named)
    if (!structs.has(names[0]!)) add(names[0]!, structs.get(names.at(-1)!) ?? []);
  return structs;
}

function signaturesOf(
  functions: readonly DwarfEntry[],
  entries: DwarfEntries,
  types: DwarfTypeResolver,
): Map<string, CSignature[]> {
  const signatures = new Map<string, CSignature[]>();
  for (const entry of functions) {
    if (!inheritedAttribute(entries, entry, DWARF_ATTRIBUTE.external)) continue;
    const symbol = String(
      inheritedAttribute(entries, entry, DWARF_ATTRIBUTE.linkageName) ?? nameOf(entries, entry),
    );
    // A copy of an inlined function can lack the parameters that it does not use.
    const { children } = entries.at(entry.values.get(DWARF_ATTRIBUTE.abstractOrigin)) ?? entry;
    const parameters = children
      .filter(({ tag }) => tag === DWARF_TAG.formalParameter)
      .map((one) => entries.at(inheritedAttribute(entries, one, DWARF_ATTRIBUTE.type)))
      .map((type) => ({ type: types.of(type), behind: types.behind(type) }));
    const signature = {
      unit: entry.unit,
      isDefinition: !entry.values.has(DWARF_ATTRIBUTE.declaration),
      parameters,
    };
    signatures.set(symbol, [...(signatures.get(symbol) ?? []), signature]);
  }
  return signatures;
}

/** Where the contents of the code section begin: addresses of code are counted from there. */
export const codeSectionOffset = (module: Uint8Array): number =>
  wasmSectionsOf(module).find(({ id }) => id === WASM_SECTION_ID.code)?.start ?? 0;

const nameOf = (entries: DwarfEntries, entry: DwarfEntry): string =>
  String(inheritedAttribute(entries, entry, DWARF_ATTRIBUTE.name) ?? "");

/** An attribute of an entry, or else of its abstract origin or its specification. */
function inheritedAttribute(entries: DwarfEntries, { values }: DwarfEntry, attribute: number): unknown {
  if (values.has(attribute)) return values.get(attribute);
  const origin = entries.at(
    values.get(DWARF_ATTRIBUTE.abstractOrigin) ?? values.get(DWARF_ATTRIBUTE.specification),
  );
  return origin && inheritedAttribute(entries, origin, attribute);
}

/** The places of a static variable: one `DW_OP_addr`, or several with a `DW_OP_piece` each where the compiler split it. */
function piecesIn(location: Uint8Array): { address: number; offset: number; size?: number }[] {
  const ADDRESS = 0x03;
  const PIECE = 0x93;
  const reader = new ByteReader(location);
  const pieces = [];
  let offset = 0;
  while (!reader.isAtEnd) {
    const operation = reader.u8();
    if (operation === PIECE) {
      offset += reader.unsigned();
      continue;
    }
    if (operation !== ADDRESS) break;
    const address = reader.u32();
    if (reader.isAtEnd) return [...pieces, { address, offset }];
    if (reader.u8() !== PIECE) break;
    const size = reader.unsigned();
    pieces.push({ address, offset, size });
    offset += size;
  }
  return pieces;
}

function rangesOf(
  { values }: DwarfEntry,
  ranges: Uint8Array,
  unitLow: number,
): [low: number, high: number][] {
  const low = values.get(DWARF_ATTRIBUTE.lowPc);
  if (low !== undefined) {
    // The linker gives removed functions an address of 2^31 or more.
    const isThere = Number(low) < 2 ** 31;
    return isThere ? [[Number(low), Number(low) + Number(values.get(DWARF_ATTRIBUTE.highPc))]] : [];
  }
  const at = values.get(DWARF_ATTRIBUTE.ranges);
  if (at === undefined) return [];
  const found: [number, number][] = [];
  const reader = new ByteReader(ranges, Number(at));
  for (let base = unitLow; ;) {
    const [from, to] = [reader.u32(), reader.u32()];
    if (from === 0 && to === 0) return found;
    if (from === 0xffffffff) base = to;
    else found.push([base + from, base + to]);
  }
}
