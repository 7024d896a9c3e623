/** Matches a model's types with C types, and says in an error how they differ. */

import { type AnySchemaType, Scalar } from "../../../modelling/schema/drafts/type.ts";
import { MutableRecordType } from "../../../modelling/schema/types/record.ts";
import { RecordValueType } from "../../../modelling/schema/types/record-values.ts";
import { SubsetType } from "../../../modelling/schema/types/subset.ts";
import { EnumerationType, FlagType, RangeType } from "../../../modelling/schema/types/values.ts";
import { type CField, type CStruct, type CType, isCIntegerOrEnum } from "../debug/c-type.ts";

export function recordFieldsOf(type: AnySchemaType): readonly (readonly [string, AnySchemaType])[] {
  if (type instanceof MutableRecordType || type instanceof RecordValueType) return type.fields;
  throw new TypeError("only a record can be a struct");
}

/** The names that the length field of the buffer `name` may have. */
const lengthNames = (name: string): string[] => [
  ...["length", "count", "size", "len"].map((word) => `${name}_${word}`),
  ...["n", "num"].map((word) => `${word}_${name}`),
];

export function lengthFieldOf(struct: CStruct, name: string, path: string): CField {
  const names = lengthNames(name);
  const found = struct.fields.find((field) => names.includes(field.name));
  if (found === undefined)
    throw new TypeError(
      `${path}.${name} is a sequence in the model, and its length is not beside it: name it ${names.slice(0, 2).join(" or ")}`,
    );
  return found;
}

export function requireStruct(path: string, c: CType): CStruct {
  if (c.kind !== "struct")
    throw new TypeError(`${path} is a record in the model, and ${describeCType(c)} in the code`);
  return c;
}

export function describeCType(c: CType): string {
  if (c.kind === "integer")
    return `${c.isSigned ? "" : "un"}signed number of ${bitWidthOf(c)} bits`.replace(
      /^/,
      c.isSigned ? "a " : "an ",
    );
  if (c.kind === "array") return `an array of ${c.length}`;
  if (c.kind === "struct") return `a struct ${c.name}`;
  return c.kind === "enum" ? "an enum" : c.what;
}

/** Whether a value of the type is encoded as one number. */
export const isEncodedAsNumber = (type: AnySchemaType): boolean =>
  [FlagType, EnumerationType, SubsetType, RangeType].some((kind) => type instanceof kind);

/** @throws TypeError unless both types are numbers, and the model's range fits into the C type */
export function requireNumber(path: string, type: AnySchemaType, c: CType): void {
  if (!isEncodedAsNumber(type) || !(type instanceof Scalar))
    throw new TypeError(
      `${path} has a type in the model that no field of a struct can have: use numbers, names, records, sequences and arrays`,
    );
  if (c.kind !== "integer" && c.kind !== "enum")
    throw new TypeError(`${path} is ${type.domain} in the model, and ${describeCType(c)} in the code`);
  if (!(type instanceof RangeType)) return;
  const bits = bitWidthOf(c) - (c.isSigned ? 1 : 0);
  const [low, high] = [c.isSigned ? -(2 ** bits) : 0, 2 ** bits - 1];
  if (type.low < low || type.high > high)
    throw new TypeError(`${path} is ${type.domain} in the model, and the code has room for ${low}..${high}`);
}

/** The names of an enumeration with their numbers, one or more for each. If the C type is a plain integer, they count from 0. */
export function enumerationCodesOf(
  path: string,
  { names }: EnumerationType<string>,
  c: CType,
): [string, number][] {
  if (c.kind !== "enum") return names.map((name, i) => [name, i]);
  const stray = [...names].find((name) => !c.names.some((one) => one.name === name));
  const listed = c.names.filter(({ name }) => names.includes(name));
  const unnamed = c.names.find(({ value }) => !listed.some((one) => one.value === value));
  if (stray !== undefined || unnamed !== undefined)
    throw new TypeError(
      `${path} is ${names.join(" | ")} in the model, and ${c.names.map(({ name }) => name).join(" | ")} in the code`,
    );
  return listed.map(({ name, value }) => [name, value]);
}

export const bitWidthOf = (c: CType): number => (isCIntegerOrEnum(c) && c.bits ? c.bits.width : 8 * c.size);
