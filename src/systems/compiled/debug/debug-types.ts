/** The types that the entries of the debug information describe. */

import { type CField, type CStruct, type CType, isCIntegerOrEnum } from "./c-type.ts";
import { DWARF_ATTRIBUTE, DWARF_TAG, type DwarfEntries, type DwarfEntry } from "./debug-entries.ts";

/** A type as a declaration names it. */
export interface DwarfNamedType {
  /** Its typedefs and its tag. */
  readonly names: readonly string[];
  /** `undefined` unless it is a struct whose fields the file knows. */
  readonly struct: CStruct | undefined;
}

const QUALIFIERS: readonly number[] = [
  DWARF_TAG.constType,
  DWARF_TAG.volatileType,
  DWARF_TAG.restrictType,
  DWARF_TAG.atomicType,
];
const POINTERS: readonly number[] = [DWARF_TAG.pointerType, DWARF_TAG.referenceType];

export class DwarfTypeResolver {
  readonly #entries: DwarfEntries;
  readonly #placeOf: (entry: DwarfEntry) => string | undefined;
  readonly #known = new Map<DwarfEntry, CType>();

  constructor(entries: DwarfEntries, placeOf: (entry: DwarfEntry) => string | undefined) {
    this.#entries = entries;
    this.#placeOf = placeOf;
  }

  of(entry: DwarfEntry | undefined): CType {
    if (entry === undefined) return { kind: "other", size: 0, what: "void" };
    const known = this.#known.get(entry);
    if (known !== undefined) return known;
    // A struct can hold pointers to itself; those are not followed.
    const type = this.#make(entry);
    this.#known.set(entry, type);
    return type;
  }

  named(entry: DwarfEntry | undefined): DwarfNamedType {
    const names = this.#layers(entry).flatMap(
      ({ values }) => values.get(DWARF_ATTRIBUTE.name)?.toString() ?? [],
    );
    const type = this.of(entry);
    return { names, struct: type.kind === "struct" ? type : undefined };
  }

  /** What a pointer points to, or else the type itself. */
  behind(entry: DwarfEntry | undefined): DwarfNamedType {
    const last = this.#layers(entry).at(-1);
    return this.named(last && POINTERS.includes(last.tag) ? this.#inner(last) : entry);
  }

  /** The typedefs and qualifiers around a type, and then the type. */
  #layers(entry: DwarfEntry | undefined): DwarfEntry[] {
    if (entry === undefined) return [];
    const isLayer = entry.tag === DWARF_TAG.typedef || QUALIFIERS.includes(entry.tag);
    return isLayer ? [entry, ...this.#layers(this.#inner(entry))] : [entry];
  }

  #inner({ values }: DwarfEntry): DwarfEntry | undefined {
    return this.#entries.at(values.get(DWARF_ATTRIBUTE.type));
  }

  #make(entry: DwarfEntry): CType {
    const { tag, values, children } = entry;
    const inner = (): CType => this.of(this.#inner(entry));
    const name = String(values.get(DWARF_ATTRIBUTE.name) ?? "");
    const size = Number(values.get(DWARF_ATTRIBUTE.byteSize) ?? 0);
    if (QUALIFIERS.includes(tag)) return inner();
    if (POINTERS.includes(tag)) return { kind: "other", size: 4, what: "a pointer", target: inner };
    switch (tag) {
      case DWARF_TAG.typedef: {
        const type = inner();
        return type.kind === "struct" && type.name === "" ? { ...type, name } : type;
      }
      case DWARF_TAG.baseType: {
        // DW_ATE: 4 is a floating-point number, 5 and 6 are signed.
        const encoding = Number(values.get(DWARF_ATTRIBUTE.encoding));
        if (encoding === 4) return { kind: "other", size, what: name };
        return { kind: "integer", size, isSigned: encoding === 5 || encoding === 6, name };
      }
      case DWARF_TAG.enumerationType: {
        const names = children
          .filter((child) => child.tag === DWARF_TAG.enumerator)
          .map((child) => ({
            name: String(child.values.get(DWARF_ATTRIBUTE.name)),
            value: Number(child.values.get(DWARF_ATTRIBUTE.constValue)),
          }));
        const base = inner();
        const isSigned = isCIntegerOrEnum(base) ? base.isSigned : names.some(({ value }) => value < 0);
        return { kind: "enum", size, isSigned, names };
      }
      case DWARF_TAG.arrayType: {
        const lengths = children.filter((child) => child.tag === DWARF_TAG.subrangeType).map(lengthOf);
        return lengths.reduceRight<CType>(
          (item, length) => ({ kind: "array", size: item.size * length, item, length }),
          inner(),
        );
      }
      case DWARF_TAG.structureType: {
        if (values.has(DWARF_ATTRIBUTE.declaration))
          return { kind: "other", size, what: `the undefined struct ${name}`, declared: name };
        const fields = this.#membersOf(entry).flatMap((one) => this.#fields(one));
        const place = this.#placeOf(entry);
        return { kind: "struct", name, size, fields, ...(place && { place }) };
      }
      case DWARF_TAG.unionType:
        return { kind: "other", size, what: "a union" };
    }
    return { kind: "other", size, what: name || "a type without a name" };
  }

  /** A base of C++ is like a member without a name, unless it is empty. A virtual one has no fixed place, and is left out. */
  #membersOf({ children }: DwarfEntry): DwarfEntry[] {
    return children.filter((child) => {
      if (child.tag !== DWARF_TAG.inheritance) return child.tag === DWARF_TAG.member;
      const base = this.#layers(this.#inner(child)).at(-1)!;
      return (
        typeof child.values.get(DWARF_ATTRIBUTE.memberLocation) === "number" &&
        this.#membersOf(base).length > 0
      );
    });
  }

  /** A member is one field, but the fields of a struct without a name belong to the struct around it. */
  #fields(member: DwarfEntry): CField[] {
    const { values } = member;
    // A static member of C++ lies outside the struct.
    if (values.has(DWARF_ATTRIBUTE.declaration)) return [];
    const name = String(values.get(DWARF_ATTRIBUTE.name) ?? "");
    const offset = Number(values.get(DWARF_ATTRIBUTE.memberLocation) ?? 0);
    const type = this.of(this.#inner(member));
    if (name === "" && type.kind === "struct")
      return type.fields.map((field) => ({ ...field, offset: offset + field.offset }));
    if (!values.has(DWARF_ATTRIBUTE.bitSize) || !isCIntegerOrEnum(type)) return [{ name, offset, type }];
    const width = Number(values.get(DWARF_ATTRIBUTE.bitSize));
    const first = 8 * offset + firstBitOf(member, type.size);
    const shift = first % 8;
    const size = Math.ceil((shift + width) / 8);
    return [{ name, offset: (first - shift) / 8, type: { ...type, size, bits: { shift, width } } }];
  }
}

/** The lowest bit of a bit field, counted from the member's location. Older compilers count down from the top of its type. */
function firstBitOf({ values }: DwarfEntry, typeSize: number): number {
  if (!values.has(DWARF_ATTRIBUTE.bitOffset)) return Number(values.get(DWARF_ATTRIBUTE.dataBitOffset) ?? 0);
  const size = Number(values.get(DWARF_ATTRIBUTE.byteSize) ?? typeSize);
  return (
    8 * size - Number(values.get(DWARF_ATTRIBUTE.bitOffset)) - Number(values.get(DWARF_ATTRIBUTE.bitSize))
  );
}

function lengthOf({ values }: DwarfEntry): number {
  const count = values.get(DWARF_ATTRIBUTE.count);
  return count === undefined ? Number(values.get(DWARF_ATTRIBUTE.upperBound) ?? -1) + 1 : Number(count);
}
