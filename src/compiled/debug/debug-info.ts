/** What the code of a module is made of, by the names that its author gave: from the debug information of its compiler. */

import { ByteReader } from "../wasm/byte-reader.ts";
import { SECTION, type Section, sectionsOf } from "../wasm/wasm-sections.ts";
import type { CField, CStruct, CType } from "./c-type.ts";
import { AT, type Entries, type Entry, entriesOf, TAG } from "./debug-entries.ts";
import { type Line, linesOf } from "./debug-lines.ts";

/** Code of a function, from `low` to before `high`, counted from the contents of the code section. */
export interface CodeRange {
  readonly name: string;
  readonly low: number;
  readonly high: number;
}

export interface Variable {
  readonly name: string;
  readonly address: number;
  readonly size: number;
}

export interface DebugInfo {
  readonly structs: ReadonlyMap<string, CStruct>;
  /** What each function takes that is not `static`. */
  readonly parameters: ReadonlyMap<string, readonly CType[]>;
  readonly variables: readonly Variable[];
  /** Functions, and those that were compiled into them after them. */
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
  const structs = new Map<string, CStruct>();
  const parameters = new Map<string, CType[]>();
  const variables: Variable[] = [];
  const functions: CodeRange[] = [];
  const types = new Types(entries);

  const visit = (entry: Entry, unitLow: number): void => {
    const { tag, children } = entry;
    if (tag === TAG.structureType || tag === TAG.typedef) {
      const type = types.of(entry);
      if (type.kind === "struct" && type.name !== "") structs.set(type.name, type);
    }
    if (tag === TAG.variable) {
      const address = addressIn(entry.values.get(AT.location));
      if (address !== undefined)
        variables.push({
          name: nameOf(entries, entry),
          address,
          size: types.of(entries.at(typeOf(entries, entry))).size,
        });
    }
    if (tag === TAG.subprogram || tag === TAG.inlinedSubroutine) {
      const name = nameOf(entries, entry);
      for (const [low, high] of rangesOf(entry, ranges, unitLow)) functions.push({ name, low, high });
    }
    if (tag === TAG.subprogram && entry.values.has(AT.external) && !entry.values.has(AT.declaration)) {
      const taken = children.filter((child) => child.tag === TAG.formalParameter);
      parameters.set(
        nameOf(entries, entry),
        taken.map((one) => types.of(entries.at(typeOf(entries, one)))),
      );
    }
    for (const child of children) visit(child, unitLow);
  };
  for (const unit of entries.units) visit(unit, Number(unit.values.get(AT.lowPc) ?? 0));
  const lines = linesOf(contents(".debug_line"));
  return { structs, parameters, variables, functions, lines };
}

/** Where the contents of the code section begin: addresses of code are counted from there. */
export const codeStart = (module: Uint8Array): number =>
  sectionsOf(module).find(({ id }) => id === SECTION.code)?.start ?? 0;

/** The name of an entry, or of what it is an instance of. */
function nameOf(entries: Entries, { values }: Entry): string {
  const name = values.get(AT.name);
  if (typeof name === "string") return name;
  const origin = entries.at(values.get(AT.abstractOrigin) ?? values.get(AT.specification));
  return origin ? nameOf(entries, origin) : "";
}

function typeOf(entries: Entries, { values }: Entry): unknown {
  if (values.has(AT.type)) return values.get(AT.type);
  const origin = entries.at(values.get(AT.abstractOrigin) ?? values.get(AT.specification));
  return origin && typeOf(entries, origin);
}

/** The address in a location of the form `DW_OP_addr`. */
function addressIn(location: unknown): number | undefined {
  const isAddress = location instanceof Uint8Array && location[0] === 0x03 && location.length === 5;
  return isAddress ? new ByteReader(location, 1).u32() : undefined;
}

function rangesOf({ values }: Entry, ranges: Uint8Array, unitLow: number): [low: number, high: number][] {
  const low = values.get(AT.lowPc);
  if (low !== undefined) {
    // The linker leaves what it removed at an address that no code has.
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

/** Types by their entries. */
class Types {
  readonly #entries: Entries;
  readonly #known = new Map<Entry, CType>();

  constructor(entries: Entries) {
    this.#entries = entries;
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

  #make(entry: Entry): CType {
    const { tag, values, children } = entry;
    const inner = (): CType => this.of(this.#entries.at(values.get(AT.type)));
    const name = String(values.get(AT.name) ?? "");
    const size = Number(values.get(AT.byteSize) ?? 0);
    const hasBits = children.some((child) => child.values.has(AT.bitSize));
    switch (tag) {
      case TAG.constType:
      case TAG.volatileType:
        return inner();
      case TAG.typedef: {
        const type = inner();
        return type.kind === "struct" && type.name === "" ? { ...type, name } : type;
      }
      case TAG.baseType: {
        // DW_ATE: 4 is a floating-point number, 5 and 6 are signed.
        const encoding = Number(values.get(AT.encoding));
        if (encoding === 4) return { kind: "other", size, what: name };
        return { kind: "integer", size, isSigned: encoding === 5 || encoding === 6 };
      }
      case TAG.enumerationType: {
        const names = children
          .filter((child) => child.tag === TAG.enumerator)
          .map((child) => ({
            name: String(child.values.get(AT.name)),
            value: Number(child.values.get(AT.constValue)),
          }));
        return { kind: "enum", size, isSigned: names.some(({ value }) => value < 0), names };
      }
      case TAG.arrayType: {
        const lengths = children.filter((child) => child.tag === TAG.subrangeType).map(lengthOf);
        return lengths.reduceRight<CType>(
          (item, length) => ({ kind: "array", size: item.size * length, item, length }),
          inner(),
        );
      }
      case TAG.structureType: {
        if (hasBits) return { kind: "other", size, what: `struct ${name}, which has bit fields,` };
        const fields = children
          .filter((child) => child.tag === TAG.member)
          .map(
            (child): CField => ({
              name: String(child.values.get(AT.name) ?? ""),
              offset: Number(child.values.get(AT.memberLocation) ?? 0),
              type: this.of(this.#entries.at(child.values.get(AT.type))),
            }),
          );
        return { kind: "struct", name, size, fields };
      }
      case TAG.pointerType:
        return { kind: "other", size: 4, what: "a pointer" };
      case TAG.unionType:
        return { kind: "other", size, what: "a union" };
    }
    return { kind: "other", size, what: name || "a type without a name" };
  }
}

function lengthOf({ values }: Entry): number {
  const count = values.get(AT.count);
  return count === undefined ? Number(values.get(AT.upperBound) ?? -1) + 1 : Number(count);
}
