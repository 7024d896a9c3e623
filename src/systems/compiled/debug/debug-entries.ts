/** Parses the entries of `.debug_info`, which describe a program's types, functions and variables (DWARF 4, section 7). */

import { ByteReader } from "../wasm/byte-reader.ts";

/** Debug information in another version of DWARF. */
export class UnsupportedDwarf extends TypeError {}

export const DWARF_TAG = {
  arrayType: 0x01,
  enumerationType: 0x04,
  formalParameter: 0x05,
  member: 0x0d,
  pointerType: 0x0f,
  referenceType: 0x10,
  structureType: 0x13,
  typedef: 0x16,
  unionType: 0x17,
  inheritance: 0x1c,
  inlinedSubroutine: 0x1d,
  subrangeType: 0x21,
  baseType: 0x24,
  constType: 0x26,
  enumerator: 0x28,
  subprogram: 0x2e,
  variable: 0x34,
  volatileType: 0x35,
  restrictType: 0x37,
  atomicType: 0x47,
} as const;

export const DWARF_ATTRIBUTE = {
  external: 0x3f,
  location: 0x02,
  name: 0x03,
  byteSize: 0x0b,
  bitOffset: 0x0c,
  bitSize: 0x0d,
  stmtList: 0x10,
  lowPc: 0x11,
  highPc: 0x12,
  constValue: 0x1c,
  upperBound: 0x2f,
  abstractOrigin: 0x31,
  count: 0x37,
  memberLocation: 0x38,
  declFile: 0x3a,
  declLine: 0x3b,
  declaration: 0x3c,
  encoding: 0x3e,
  specification: 0x47,
  type: 0x49,
  ranges: 0x55,
  callFile: 0x58,
  callLine: 0x59,
  dataBitOffset: 0x6b,
  linkageName: 0x6e,
} as const;

export interface DwarfEntry {
  readonly tag: number;
  /** The index of its compilation unit. */
  readonly unit: number;
  readonly values: ReadonlyMap<number, number | string | Uint8Array>;
  readonly children: readonly DwarfEntry[];
}

interface Abbreviation {
  readonly tag: number;
  readonly hasChildren: boolean;
  readonly attributes: readonly (readonly [attribute: number, form: number])[];
}

export interface DebugSections {
  readonly info: Uint8Array;
  readonly abbreviations: Uint8Array;
  readonly texts: Uint8Array;
}

/** All entries by their offset in the section, and the compilation units among them. */
export interface DwarfEntries {
  readonly units: readonly DwarfEntry[];
  at(offset: unknown): DwarfEntry | undefined;
}

export function readDwarfEntries({ info, abbreviations, texts }: DebugSections): DwarfEntries {
  const byOffset = new Map<number, DwarfEntry>();
  const units: DwarfEntry[] = [];
  const reader = new ByteReader(info);
  while (!reader.isAtEnd) {
    const unit = reader.at;
    const end = reader.u32() + reader.at;
    const version = reader.u16();
    if (version !== 4)
      throw new UnsupportedDwarf(`its debug information is DWARF ${version}: compile it with -gdwarf-4`);
    const known = abbreviationsAt(abbreviations, reader.u32());
    reader.skip(1); // the size of an address, which is 4
    const readAll = (): DwarfEntry[] => {
      const entries: DwarfEntry[] = [];
      while (reader.at < end) {
        const offset = reader.at;
        const abbreviation = known.get(reader.unsigned());
        if (abbreviation === undefined) break;
        const { tag, attributes, hasChildren } = abbreviation;
        const values = new Map(
          attributes.map(([attribute, form]) => [attribute, readValue(reader, form, { unit, texts })]),
        );
        const entry: DwarfEntry = { tag, unit: units.length, values, children: hasChildren ? readAll() : [] };
        byOffset.set(offset, entry);
        entries.push(entry);
      }
      return entries;
    };
    units.push(...readAll());
    reader.at = end;
  }
  return { units, at: (offset) => byOffset.get(offset as number) };
}

function abbreviationsAt(bytes: Uint8Array, at: number): Map<number, Abbreviation> {
  const reader = new ByteReader(bytes, at);
  const known = new Map<number, Abbreviation>();
  for (let code = reader.unsigned(); code !== 0; code = reader.unsigned()) {
    const tag = reader.unsigned();
    const hasChildren = reader.u8() === 1;
    const attributes: [number, number][] = [];
    for (;;) {
      const attribute = reader.unsigned();
      const form = reader.unsigned();
      if (attribute === 0 && form === 0) break;
      attributes.push([attribute, form]);
    }
    known.set(code, { tag, hasChildren, attributes });
  }
  return known;
}

/** A value in one of the forms of section 7.5.4; references are offsets in the whole section. */
function readValue(
  reader: ByteReader,
  form: number,
  { unit, texts }: { unit: number; texts: Uint8Array },
): number | string | Uint8Array {
  switch (form) {
    case 0x01: // an address
    case 0x06: // data of 4 bytes
    case 0x10: // a reference to another unit
    case 0x17: // an offset in another section
      return reader.u32();
    case 0x03:
      return reader.take(reader.u16());
    case 0x04:
      return reader.take(reader.u32());
    case 0x05:
      return reader.u16();
    case 0x07:
    case 0x20:
      return reader.u64();
    case 0x08:
      return reader.text();
    case 0x09: // a block, an expression
    case 0x18:
      return reader.take(reader.unsigned());
    case 0x0a:
      return reader.take(reader.u8());
    case 0x0b:
    case 0x0c:
      return reader.u8();
    case 0x0d:
      return reader.signed();
    case 0x0e:
      return new ByteReader(texts, reader.u32()).text();
    case 0x0f:
      return reader.unsigned();
    case 0x11: // references within the unit
      return unit + reader.u8();
    case 0x12:
      return unit + reader.u16();
    case 0x13:
      return unit + reader.u32();
    case 0x14:
      return unit + reader.u64();
    case 0x15:
      return unit + reader.unsigned();
    case 0x16:
      return readValue(reader, reader.unsigned(), { unit, texts });
    case 0x19:
      return 1;
  }
  throw new UnsupportedDwarf(
    `its debug information has a form ${form} that is not in DWARF 4: compile it with -gdwarf-4`,
  );
}
