/** Reads a module's structs, function signatures, variables and source lines from its DWARF debug information. */

import { ByteReader } from "../wasm/byte-reader.ts";
import { SECTION, type Section, sectionsOf } from "../wasm/wasm-sections.ts";
import type { CStruct, CType } from "./c-type.ts";
import { AT, type Entries, type Entry, entriesOf, TAG } from "./debug-entries.ts";
import { type Line, lineTableOf, type SourceLine } from "./debug-lines.ts";
import { type NamedType, Types } from "./debug-types.ts";

/** The code of a function, from `low` up to but excluding `high`. Both are offsets in the code section. */
export interface CodeRange {
  readonly name: string;
  readonly low: number;
  readonly high: number;
  /** Where an inlined function was called. */
  readonly calledAt?: SourceLine;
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
export interface Definition {
  readonly struct: CStruct;
  readonly unit: number;
}

/** The parameters of a function, as one compilation unit defines or declares it. */
export interface Signature {
  readonly unit: number;
  readonly isDefinition: boolean;
  readonly parameters: readonly { readonly type: CType; readonly behind: NamedType }[];
}

export interface DebugInfo {
  /** By their tags and typedefs. */
  readonly structs: ReadonlyMap<string, readonly Definition[]>;
  /** The signatures of the functions that are not `static`, by symbol. */
  readonly signatures: ReadonlyMap<string, readonly Signature[]>;
  readonly variables: readonly DebugVariable[];
  /** The code ranges of functions. An inlined function comes after the one that contains it. */
  readonly functions: readonly CodeRange[];
  readonly lines: readonly Line[];
}

/** The debug information of a module; `undefined` if it has none. */
export function debugInfoOf(module: Uint8Array): DebugInfo | undefined {
  const sections = new Map(sectionsOf(module).map((section) => [section.name || section.id, section]));
  const contents = (name: string): Uint8Array => {
    const section: Section | undefined = sections.get(name);
    return section ? module.subarray(section.start, section.end) : new Uint8Array();
  };
  if (!sections.has(".debug_info")) return undefined;
  const entries = entriesOf({
    info: contents(".debug_info"),
    abbreviations: contents(".debug_abbrev"),
    texts: contents(".debug_str"),
  });
  const ranges = contents(".debug_ranges");
  const { lines, files } = lineTableOf(contents(".debug_line"));
  const fileOf = ({ unit, values }: Entry, attribute: number) =>
    files.get(entries.units[unit]!.values.get(AT.stmtList))?.[Number(values.get(attribute))];
  const types = new Types(entries, (entry) => {
    const file = fileOf(entry, AT.declFile)?.file;
    return file && `${file}:${entry.values.get(AT.declLine)}`;
  });
  const all = entries.units.flatMap(withDescendants);
  const tagged = (...tags: number[]): Entry[] => all.filter(({ tag }) => tags.includes(tag));
  const variables = tagged(TAG.variable).flatMap((entry) => {
    const location = entry.values.get(AT.location);
    if (!(location instanceof Uint8Array)) return [];
    const type = (): CType => types.of(entries.at(inheritedAttribute(entries, entry, AT.type)));
    const name = nameOf(entries, entry);
    return piecesIn(location).map(({ size = type().size, ...place }) => ({ name, ...place, size, type }));
  });
  const functions = tagged(TAG.subprogram, TAG.inlinedSubroutine).flatMap((entry) => {
    const unitLow = Number(entries.units[entry.unit]!.values.get(AT.lowPc) ?? 0);
    const [file, line] = [fileOf(entry, AT.callFile), Number(entry.values.get(AT.callLine))];
    return rangesOf(entry, ranges, unitLow).map(([low, high]) => ({
      name: nameOf(entries, entry),
      low,
      high,
      ...(file?.file && line > 0 && { calledAt: { ...file, line } }),
    }));
  });
  const structs = structsOf(tagged(TAG.structureType, TAG.typedef), types);
  return {
    structs,
    signatures: signaturesOf(tagged(TAG.subprogram), entries, types),
    variables,
    functions,
    lines,
  };
}

const withDescendants = (entry: Entry): Entry[] => [entry, ...entry.children.flatMap(withDescendants)];

function structsOf(entries: readonly Entry[], types: Types): Map<string, Definition[]> {
  const structs = new Map<string, Definition[]>();
  const add = (name: string, more: readonly Definition[]): void => {
    if (more.length > 0) structs.set(name, [...(structs.get(name) ?? []), ...more]);
  };
  const named = entries
    .filter(({ values }) => values.has(AT.name))
    .map((one) => ({ ...types.named(one), unit: one.unit }));
  for (const { names, struct, unit } of named) if (struct) add(names[0]!, [{ struct, unit }]);
  // One file can have the typedef, and another the fields.
  for (const { names } of named)
    if (!structs.has(names[0]!)) add(names[0]!, structs.get(names.at(-1)!) ?? []);
  return structs;
}

function signaturesOf(functions: readonly Entry[], entries: Entries, types: Types): Map<string, Signature[]> {
  const signatures = new Map<string, Signature[]>();
  for (const entry of functions) {
    if (!inheritedAttribute(entries, entry, AT.external)) continue;
    const symbol = String(inheritedAttribute(entries, entry, AT.linkageName) ?? nameOf(entries, entry));
    // A copy of an inlined function can lack the parameters that it does not use.
    const { children } = entries.at(entry.values.get(AT.abstractOrigin)) ?? entry;
    const parameters = children
      .filter(({ tag }) => tag === TAG.formalParameter)
      .map((one) => entries.at(inheritedAttribute(entries, one, AT.type)))
      .map((type) => ({ type: types.of(type), behind: types.behind(type) }));
    const signature = { unit: entry.unit, isDefinition: !entry.values.has(AT.declaration), parameters };
    signatures.set(symbol, [...(signatures.get(symbol) ?? []), signature]);
  }
  return signatures;
}

/** Where the contents of the code section begin: addresses of code are counted from there. */
export const codeStart = (module: Uint8Array): number =>
  sectionsOf(module).find(({ id }) => id === SECTION.code)?.start ?? 0;

const nameOf = (entries: Entries, entry: Entry): string =>
  String(inheritedAttribute(entries, entry, AT.name) ?? "");

/** An attribute of an entry, or else of its abstract origin or its specification. */
function inheritedAttribute(entries: Entries, { values }: Entry, attribute: number): unknown {
  if (values.has(attribute)) return values.get(attribute);
  const origin = entries.at(values.get(AT.abstractOrigin) ?? values.get(AT.specification));
  return origin && inheritedAttribute(entries, origin, attribute);
}

/** The places of a static variable: one `DW_OP_addr`, or several with a `DW_OP_piece` each where the compiler split it. */
function piecesIn(location: Uint8Array): { address: number; offset: number; size?: number }[] {
  const [ADDRESS, PIECE] = [0x03, 0x93];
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

function rangesOf({ values }: Entry, ranges: Uint8Array, unitLow: number): [low: number, high: number][] {
  const low = values.get(AT.lowPc);
  if (low !== undefined) {
    // The linker gives removed functions an address of 2^31 or more.
    const isThere = Number(low) < 2 ** 31;
    return isThere ? [[Number(low), Number(low) + Number(values.get(AT.highPc))]] : [];
  }
  const at = values.get(AT.ranges);
  if (at === undefined) return [];
  const found: [number, number][] = [];
  const reader = new ByteReader(ranges, Number(at));
  for (let base = unitLow; ; ) {
    const [from, to] = [reader.u32(), reader.u32()];
    if (from === 0 && to === 0) return found;
    if (from === 0xffffffff) base = to;
    else found.push([base + from, base + to]);
  }
}
