/**
 * Generates the functions that copy between a model's fields and the bytes of a C struct. The schema and the compiler's layout
 * are compared once, and an error names the field that does not match.
 */

import { OutOfRange } from "../../../modelling/schema/drafts/errors.ts";
import type { AnySchemaType } from "../../../modelling/schema/drafts/type.ts";
import { MutableScalarArrayType } from "../../../modelling/schema/types/array.ts";
import { MutableRecordType } from "../../../modelling/schema/types/record.ts";
import { RecordValueType } from "../../../modelling/schema/types/record-values.ts";
import { MutableNestedArrayType } from "../../../modelling/schema/types/rows.ts";
import { SubsetType } from "../../../modelling/schema/types/subset.ts";
import { EnumerationType, FlagType, SequenceType } from "../../../modelling/schema/types/values.ts";
import { unwrapInternedWideType } from "../../../modelling/schema/types/wide.ts";
import { type CField, type CStruct, type CType, isCIntegerOrEnum } from "../debug/c-type.ts";
import { loadBitField, markNonPaddingBits, storeBitField } from "./bit-fields.ts";
import { bitmaskCodecOf } from "./bit-sets.ts";
import {
  bitWidthOf,
  describeCType,
  enumerationCodesOf,
  lengthFieldOf,
  recordFieldsOf,
  requireNumber,
  requireStruct,
} from "./type-matching.ts";

/** Fills a buffer beyond its length. Correct code never reads those bytes. */
const STALE = 0xa5;

/** Writes a value as the struct at `place`; all its bytes are set. */
export type WriteStruct = (memory: DataView, place: number, value: unknown) => void;
/** Reads the struct at `place`. The ranges of its numbers are checked later, when the value is stored. */
export type ReadStruct = (memory: DataView, place: number) => unknown;
/** Copies into a draft the fields in which the struct at `place` differs from that at `before`.  @throws OutOfRange */
export type CopyChangedStructFields = (
  memory: DataView,
  place: number,
  before: number,
  draft: unknown,
) => void;

/** The fields of a struct that the schema may leave out, or `"any"`. */
export type OmittableStructFields = readonly string[] | "any";

interface Pair {
  readonly path: string;
  readonly type: AnySchemaType;
  readonly c: CType;
  /** For a sequence, the field that holds its length. */
  readonly length?: CField;
  readonly offset: number;
}

export class StructMarshaller {
  /** Doubts about the fields that it has paired. */
  readonly warnings = new Set<string>();
  readonly #bound: unknown[] = [];

  write(type: AnySchemaType, struct: CStruct, omitted: OmittableStructFields = []): WriteStruct {
    const source = this.#pairs(type, struct, omitted)
      .map(({ name, ...pair }) => this.#write(pair, `p + ${pair.offset}`, `value.${name}`))
      .join("\n");
    return this.#evaluate(`(m, p, value) => { clear(m, p, ${struct.size}); ${source} }`);
  }

  read(type: AnySchemaType, struct: CStruct, omitted: OmittableStructFields = []): ReadStruct {
    const fields = this.#pairs(type, struct, omitted).map(
      ({ name, ...pair }) => `${name}: ${this.#read(pair, `p + ${pair.offset}`)}`,
    );
    return this.#evaluate(`(m, p) => ({ ${fields.join(", ")} })`);
  }

  update(
    type: MutableRecordType<object, unknown>,
    struct: CStruct,
    omitted: OmittableStructFields = [],
  ): CopyChangedStructFields {
    const source = this.#pairs(type, struct, omitted).map(({ name, ...pair }) => {
      const differs = [
        pair,
        ...(pair.length ? [{ offset: pair.length.offset, c: pair.length.type }] : []),
      ].map(({ offset, c }) => `differs(m, p + ${offset}, before + ${offset}, ${c.size})`);
      return `if (${differs.join(" || ")}) { ${this.#assign(pair, `p + ${pair.offset}`, `draft.${name}`)} }`;
    });
    return this.#evaluate(`(m, p, before, draft) => { ${source.join("\n")} }`);
  }

  /** A mask of the bits that a record's fields occupy in a struct, which may have further fields. */
  mask(type: AnySchemaType, struct: CStruct): Uint8Array {
    const mask = new Uint8Array(struct.size);
    for (const { offset, c, length } of this.#pairs(type, struct, "any")) {
      // The mask includes inner padding, so that a stored field has exactly the same bytes after a crash.
      if (isCIntegerOrEnum(c)) markNonPaddingBits(mask, offset, c);
      else mask.fill(0xff, offset, offset + c.size);
      if (length) markNonPaddingBits(mask, length.offset, length.type);
    }
    return mask;
  }

  /** Generates the function that encodes a value as the number that a field would hold.  @throws TypeError */
  number(path: string, type: AnySchemaType, c: CType): (value: unknown) => number {
    return this.#evaluate(`(value) => ${this.#number(path, type, c, "value")}`);
  }

  /** Generates the function that writes one numeric field. */
  writeField(struct: CStruct, name: string): WriteStruct {
    const field = struct.fields.find((one) => one.name === name);
    if (field === undefined) throw new TypeError(`struct ${struct.name} has no field ${name}`);
    if (field.type.kind !== "integer" && field.type.kind !== "enum")
      throw new TypeError(
        `struct ${struct.name}.${name} is ${describeCType(field.type)} in the code, and a number in the model`,
      );
    return this.#evaluate(
      `(m, p, value) => { ${store({ path: `struct ${struct.name}.${name}`, c: field.type }, `p + ${field.offset}`, "value")} }`,
    );
  }

  /** Pairs the model's fields with the struct's.  @throws TypeError naming a field that only one of them has */
  #pairs(
    type: AnySchemaType,
    struct: CStruct,
    omitted: OmittableStructFields,
    path = `struct ${struct.name}`,
  ): (Pair & { name: string })[] {
    const fields = recordFieldsOf(type).map(
      ([name, field]) => [name, unwrapInternedWideType(field)] as const,
    );
    const used = new Set(omitted === "any" ? [] : omitted);
    const pairs = fields.map(([name, field]) => {
      const found = struct.fields.find((one) => one.name === name);
      if (found === undefined)
        throw new TypeError(
          `${path} has no field ${name}; it has ${struct.fields.map((one) => one.name).join(", ")}`,
        );
      used.add(name);
      const length = field instanceof SequenceType ? lengthFieldOf(struct, name, path) : undefined;
      if (length) used.add(length.name);
      return {
        name,
        path: `${path}.${name}`,
        type: field,
        c: found.type,
        offset: found.offset,
        ...(length && { length }),
      };
    });
    const stray = struct.fields.find(({ name }) => !used.has(name));
    if (stray === undefined || omitted === "any") return pairs;
    const advice = bitField(stray.type)
      ? ": list bit fields like other fields, or leave those that are padding without a name"
      : "";
    throw new TypeError(`${path} has a field ${stray.name} that the model does not have${advice}`);
  }

  #write({ path, type, c, length, offset }: Pair, place: string, value: string): string {
    if (type instanceof SequenceType) {
      const { item, room } = this.#items(path, type, c);
      const i = this.#name();
      const items = `for (let ${i} = 0; ${i} < ${value}.length; ${i}++) { ${this.#write(item, `${place} + ${i} * ${item.c.size}`, `${value}[${i}]`)} }`;
      const from = `${value}.length * ${item.c.size}`;
      const at = `(${place}) - ${offset} + ${length!.offset}`;
      return `${items} for (let j = ${from}; j < ${room * item.c.size}; j++) m.setUint8(${place} + j, ${STALE});
        ${store({ path: `the length of ${path}`, c: length!.type }, at, `${value}.length`)}`;
    }
    if (type instanceof MutableScalarArrayType || type instanceof MutableNestedArrayType) {
      const { low, item, size } = this.#elements(path, type, c);
      const i = this.#name();
      const element =
        type instanceof MutableScalarArrayType ? `${value}.get(${i} + ${low})` : `${value}[${i} + ${low}]`;
      return `for (let ${i} = 0; ${i} < ${size}; ${i}++) { ${this.#write(item, `${place} + ${i} * ${item.c.size}`, element)} }`;
    }
    if (type instanceof MutableRecordType || type instanceof RecordValueType) {
      const inner = this.#pairs(type, requireStruct(path, c), [], path);
      return inner
        .map(({ name, ...pair }) => this.#write(pair, `${place} + ${pair.offset}`, `${value}.${name}`))
        .join("\n");
    }
    return store({ path, c: asHeld(type, c) }, place, this.#number(path, type, c, value));
  }

  /** The source of an expression that encodes a value as a number. */
  #number(path: string, type: AnySchemaType, c: CType, value: string): string {
    requireNumber(path, type, c);
    if (type instanceof FlagType) return `(${value} ? 1 : 0)`;
    if (type instanceof EnumerationType)
      return `${this.#bind(new Map(enumerationCodesOf(path, type, c)))}.get(${value})`;
    if (!(type instanceof SubsetType)) return value;
    const mask = `${this.#bind(bitmaskCodecOf(path, type, bitWidthOf(c)))}.maskOf(${value})`;
    return c.size === 8 && !bitField(c) ? mask : `Number(${mask})`;
  }

  #read({ path, type, c, length, offset }: Pair, place: string): string {
    if (type instanceof SequenceType) {
      const { item, room } = this.#items(path, type, c);
      const count = load(length!.type, `(${place}) - ${offset} + ${length!.offset}`);
      const one = `(p) => ${this.#read({ ...item, offset: 0 }, "p")}`;
      return `items(m, ${place}, ${count}, ${room}, ${item.c.size}, ${one}, ${JSON.stringify(length!.name)})`;
    }
    if (type instanceof MutableRecordType || type instanceof RecordValueType) {
      const inner = this.#pairs(type, requireStruct(path, c), [], path);
      const fields = inner.map(
        ({ name, ...pair }) => `${name}: ${this.#read(pair, `${place} + ${pair.offset}`)}`,
      );
      return `({ ${fields.join(", ")} })`;
    }
    requireNumber(path, type, c);
    if (type instanceof SubsetType)
      return `${this.#bind(bitmaskCodecOf(path, type, bitWidthOf(c)))}.elementsOf(${loadExactly(asHeld(type, c), place)})`;
    const number = load(asHeld(type, c), place);
    if (type instanceof FlagType) return `flagOf(${number})`;
    if (type instanceof EnumerationType) {
      const all = enumerationCodesOf(path, type, c);
      const names = new Map(all.map(([name, code]) => [code, name]));
      for (const [name, code] of all)
        if (names.get(code) !== name)
          this.warnings.add(
            `${name} has the value of ${names.get(code)}, so the model never sees it in ${path}: list only one of the two`,
          );
      return `(${this.#bind(names)}.get(${number}) ?? ${number})`;
    }
    return number;
  }

  /** The source of statements that copy the value at `place` into `draft`. */
  #assign(pair: Pair, place: string, draft: string): string {
    const { path, type, c } = pair;
    if (type instanceof MutableScalarArrayType || type instanceof MutableNestedArrayType) {
      const { low, item, size } = this.#elements(path, type, c);
      const i = this.#name();
      const at = `${place} + ${i} * ${item.c.size}`;
      const assign =
        type instanceof MutableScalarArrayType
          ? `${draft}.set(${i} + ${low}, ${this.#read(item, at)});`
          : this.#assign(item, at, `${draft}[${i} + ${low}]`);
      return `for (let ${i} = 0; ${i} < ${size}; ${i}++) { ${assign} }`;
    }
    if (type instanceof MutableRecordType) {
      return this.#pairs(type, requireStruct(path, c), [], path)
        .map(({ name, ...inner }) => this.#assign(inner, `${place} + ${inner.offset}`, `${draft}.${name}`))
        .join("\n");
    }
    return `${draft} = ${this.#read(pair, place)};`;
  }

  #items(path: string, type: SequenceType<unknown>, c: CType): { item: Pair; room: number } {
    if (c.kind !== "array")
      throw new TypeError(`${path} is a sequence in the model, and ${describeCType(c)} in the code`);
    if (c.length < type.max)
      throw new TypeError(`${path} has room for ${c.length} in the code, and up to ${type.max} in the model`);
    return { item: { path: `${path}[]`, type: type.item, c: c.item, offset: 0 }, room: c.length };
  }

  #elements(
    path: string,
    type: MutableScalarArrayType<unknown> | MutableNestedArrayType<unknown, unknown>,
    c: CType,
  ): { low: number; item: Pair; size: number } {
    const { low, size } = type.index;
    if (c.kind !== "array" || c.length !== size)
      throw new TypeError(`${path} is an array of ${size} in the model, and ${describeCType(c)} in the code`);
    const inner = unwrapInternedWideType(
      type instanceof MutableScalarArrayType ? type.item : (type.row as AnySchemaType),
    );
    return { low, size, item: { path: `${path}[]`, type: inner, c: c.item, offset: 0 } };
  }

  #name(): string {
    return `i${this.#bind(undefined).slice(6, -1)}`;
  }

  #bind(value: unknown): string {
    return `bound[${this.#bound.push(value) - 1}]`;
  }

  #evaluate<F>(source: string): F {
    const names = Object.keys(SUPPORT);
    return new Function("bound", ...names, `return ${source};`)(this.#bound, ...Object.values(SUPPORT)) as F;
  }
}

/** The functions that the generated code calls. */
const SUPPORT = {
  loadBits: loadBitField,
  storeBits: storeBitField,
  clear(memory: DataView, place: number, size: number): void {
    let at = place;
    for (; at + 4 <= place + size; at += 4) memory.setInt32(at, 0, true);
    for (; at < place + size; at++) memory.setUint8(at, 0);
  },
  differs(memory: DataView, a: number, b: number, size: number): boolean {
    let i = 0;
    for (; i + 4 <= size; i += 4)
      if (memory.getInt32(a + i, true) !== memory.getInt32(b + i, true)) return true;
    for (; i < size; i++) if (memory.getUint8(a + i) !== memory.getUint8(b + i)) return true;
    return false;
  },
  items(
    _memory: DataView,
    place: number,
    count: number,
    room: number,
    size: number,
    read: (place: number) => unknown,
    name: string,
  ): unknown[] {
    if (count < 0 || count > room) throw new OutOfRange(name, count, `0..${room}`);
    return Array.from({ length: count }, (_, i) => read(place + i * size));
  },
  flagOf: (number: number): unknown => (number === 0 ? false : number === 1 ? true : number),
};

/** A flag or a set is a pattern of bits, also in a signed field: `int leads : 1` reads as -1 in C. */
const asHeld = (type: AnySchemaType, c: CType): CType =>
  isCIntegerOrEnum(c) && (type instanceof FlagType || type instanceof SubsetType)
    ? { ...c, isSigned: false }
    : c;

const accessor = (c: CType): string => `${isCIntegerOrEnum(c) && c.isSigned ? "Int" : "Uint"}${8 * c.size}`;

/** Source that describes a bit field; `undefined` for other numbers. */
const bitField = (c: CType, path = ""): string | undefined =>
  isCIntegerOrEnum(c) && c.bits ? JSON.stringify({ ...c.bits, isSigned: c.isSigned, path }) : undefined;

function store({ path, c }: Pick<Pair, "path" | "c">, place: string, value: string): string {
  const field = bitField(c, path);
  if (field) return `storeBits(m, ${place}, ${field}, ${value});`;
  if (c.size === 8) return `m.setBigInt64(${place}, BigInt(${value}), true);`;
  return `m.set${accessor(c)}(${place}, ${value}, true);`;
}

/** The source of a number, which is a `bigint` for a whole field of 64 bits. */
function loadExactly(c: CType, place: string): string {
  const field = bitField(c);
  if (field) return `loadBits(m, ${place}, ${field})`;
  return `m.get${c.size === 8 ? "Big" : ""}${accessor(c)}(${place}, true)`;
}

const load = (c: CType, place: string): string =>
  c.size === 8 ? `Number(${loadExactly(c, place)})` : loadExactly(c, place);
