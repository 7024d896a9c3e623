/** The types that the entries of the debug information describe. */

import { type CField, type CStruct, type CType, isCNumber } from "./c-type.ts";
import { AT, type Entries, type Entry, TAG } from "./debug-entries.ts";

/** A type as a declaration names it. */
export interface NamedType {
  /** Its typedefs and its tag. */
  readonly names: readonly string[];
  /** `undefined` unless it is a struct whose fields the file knows. */
  readonly struct: CStruct | undefined;
}

const QUALIFIERS: readonly number[] = [TAG.constType, TAG.volatileType, TAG.restrictType, TAG.atomicType];
const POINTERS: readonly number[] = [TAG.pointerType, TAG.referenceType];

export class Types {
  readonly #entries: Entries;
  readonly #placeOf: (entry: Entry) => string | undefined;
  readonly #known = new Map<Entry, CType>();

  constructor(entries: Entries, placeOf: (entry: Entry) => string | undefined) {
    this.#entries = entries;
    this.#placeOf = placeOf;
  }

  of(entry: Entry | undefined): CType {
    if (entry === undefined) return { kind: "other", size: 0, what: "void" };
    const known = this.#known.get(entry);
    if (known !== undefined) return known;
    // A struct can hold pointers to itself; those are not followed.
    const type = this.#make(entry);
    this.#known.set(entry, type);
    return type;
  }

  named(entry: Entry | undefined): NamedType {
    const names = this.#layers(entry).flatMap(({ values }) => values.get(AT.name)?.toString() ?? []);
    const type = this.of(entry);
    return { names, struct: type.kind === "struct" ? type : undefined };
  }

  /** What a pointer points to, or else the type itself. */
  behind(entry: Entry | undefined): NamedType {
    const last = this.#layers(entry).at(-1);
    return this.named(last && POINTERS.includes(last.tag) ? this.#inner(last) : entry);
  }

  /** The typedefs and qualifiers around a type, and then the type. */
  #layers(entry: Entry | undefined): Entry[] {
    if (entry === undefined) return [];
    const isLayer = entry.tag === TAG.typedef || QUALIFIERS.includes(entry.tag);
    return isLayer ? [entry, ...this.#layers(this.#inner(entry))] : [entry];
  }

  #inner({ values }: Entry): Entry | undefined {
    return this.#entries.at(values.get(AT.type));
  }

  #make(entry: Entry): CType {
    const { tag, values, children } = entry;
    const inner = (): CType => this.of(this.#inner(entry));
    const name = String(values.get(AT.name) ?? "");
    const size = Number(values.get(AT.byteSize) ?? 0);
    if (QUALIFIERS.includes(tag)) return inner();
    if (POINTERS.includes(tag)) return { kind: "other", size: 4, what: "a pointer", target: inner };
    switch (tag) {
      case TAG.typedef: {
        const type = inner();
        return type.kind === "struct" && type.name === "" ? { ...type, name } : type;
      }
      case TAG.baseType: {
        // DW_ATE: 4 is a floating-point number, 5 and 6 are signed.
        const encoding = Number(values.get(AT.encoding));
        if (encoding === 4) return { kind: "other", size, what: name };
        return { kind: "integer", size, isSigned: encoding === 5 || encoding === 6, name };
      }
      case TAG.enumerationType: {
        const names = children
          .filter((child) => child.tag === TAG.enumerator)
          .map((child) => ({
            name: String(child.values.get(AT.name)),
            value: Number(child.values.get(AT.constValue)),
          }));
        const base = inner();
        const isSigned = isCNumber(base) ? base.isSigned : names.some(({ value }) => value < 0);
        return { kind: "enum", size, isSigned, names };
      }
      case TAG.arrayType: {
        const lengths = children.filter((child) => child.tag === TAG.subrangeType).map(lengthOf);
        return lengths.reduceRight<CType>(
          (item, length) => ({ kind: "array", size: item.size * length, item, length }),
          inner(),
        );
      }
      case TAG.structureType: {
        if (values.has(AT.declaration))
          return { kind: "other", size, what: `the undefined struct ${name}`, declared: name };
        const fields = this.#membersOf(entry).flatMap((one) => this.#fields(one));
        const place = this.#placeOf(entry);
        return { kind: "struct", name, size, fields, ...(place && { place }) };
      }
      case TAG.unionType:
        return { kind: "other", size, what: "a union" };
    }
    return { kind: "other", size, what: name || "a type without a name" };
  }

  /** A base of C++ is like a member without a name, unless it is empty. A virtual one has no fixed place, and is left out. */
  #membersOf({ children }: Entry): Entry[] {
    return children.filter((child) => {
      if (child.tag !== TAG.inheritance) return child.tag === TAG.member;
      const base = this.#layers(this.#inner(child)).at(-1)!;
      return typeof child.values.get(AT.memberLocation) === "number" && this.#membersOf(base).length > 0;
    });
  }

  /** A member is one field, but the fields of a struct without a name belong to the struct around it. */
  #fields(member: Entry): CField[] {
    const { values } = member;
    // A static member of C++ lies outside the struct.
    if (values.has(AT.declaration)) return [];
    const name = String(values.get(AT.name) ?? "");
    const offset = Number(values.get(AT.memberLocation) ?? 0);
    const type = this.of(this.#inner(member));
    if (name === "" && type.kind === "struct")
      return type.fields.map((field) => ({ ...field, offset: offset + field.offset }));
    if (!values.has(AT.bitSize) || !isCNumber(type)) return [{ name, offset, type }];
    const width = Number(values.get(AT.bitSize));
    const first = 8 * offset + firstBitOf(member, type.size);
    const shift = first % 8;
    const size = Math.ceil((shift + width) / 8);
    return [{ name, offset: (first - shift) / 8, type: { ...type, size, bits: { shift, width } } }];
  }
}

/** The lowest bit of a bit field, counted from the member's location. Older compilers count down from the top of its type. */
function firstBitOf({ values }: Entry, typeSize: number): number {
  if (!values.has(AT.bitOffset)) return Number(values.get(AT.dataBitOffset) ?? 0);
  const size = Number(values.get(AT.byteSize) ?? typeSize);
  return 8 * size - Number(values.get(AT.bitOffset)) - Number(values.get(AT.bitSize));
}

function lengthOf({ values }: Entry): number {
  const count = values.get(AT.count);
  return count === undefined ? Number(values.get(AT.upperBound) ?? -1) + 1 : Number(count);
}
