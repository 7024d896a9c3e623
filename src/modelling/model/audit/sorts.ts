/**
 * Groups the types of a state into sorts. Parts of one sort have the same fields or methods, so the audit can substitute one
 * for another.
 */

import { type AnySchemaType, Scalar } from "../../schema/drafts/type.ts";
import { typesIn } from "../../schema/parts.ts";
import { MutableScalarArrayType } from "../../schema/types/array.ts";
import { InternedType } from "../../schema/types/interned.ts";
import { MutableListType } from "../../schema/types/list.ts";
import { MutableRecordType } from "../../schema/types/record.ts";
import { RecordValueType } from "../../schema/types/record-values.ts";
import { MutableNestedArrayType } from "../../schema/types/rows.ts";
import { MutableSetType } from "../../schema/types/set.ts";
import type { Instance } from "../instance.ts";

const sorts = new WeakMap<AnySchemaType, string | undefined>();

/** A key that is equal for types of the same sort; `undefined` for types whose parts are never compared. */
export function typeSortKey(type: AnySchemaType): string | undefined {
  if (!sorts.has(type)) sorts.set(type, makeSort(type));
  return sorts.get(type);
}

/** Whether a record has no lists, sets or arrays in it, so that it is read like a value or an ordinary object. */
export const isValueLikeRecordType = (type: AnySchemaType): boolean =>
  typeSortKey(type)?.startsWith("value") === true;

function makeSort(type: AnySchemaType): string | undefined {
  if (type instanceof MutableRecordType || type instanceof RecordValueType) {
    const fields: readonly (readonly [string, AnySchemaType])[] = type.fields;
    const isValue = ([, field]: (typeof fields)[number]): boolean =>
      field instanceof Scalar || isValueLikeRecordType(field);
    const names = fields.map((field) =>
      isValue(field) ? field[0] : `${field[0]}: ${sortOfField(field[1])}`,
    );
    return `${fields.every(isValue) ? "value" : "record"} of ${names.sort()}`;
  }
  if (type instanceof MutableListType) return `list of ${type.item.size}`;
  if (type instanceof MutableScalarArrayType) return `array of ${type.index.domain}`;
  if (!(type instanceof MutableSetType)) return undefined;
  const { item, isBag } = type;
  return `${isBag ? "bag" : "set"} of ${item.domain} ${item instanceof RecordValueType ? item.tag : ""}`;
}

/** An array of parts has no sort, but it tells its record from others. */
const sortOfField = (type: AnySchemaType): string | undefined =>
  type instanceof MutableNestedArrayType
    ? `array of ${type.index.domain} of ${sortOfField(type.row)}`
    : typeSortKey(type);

/** The types of the parts that can be equal to another part of the same state, or to a value. */
export function typesWithEqualParts({ root, transitions }: Instance): ReadonlySet<AnySchemaType> {
  const places = placesIn(root, false);
  const parameters = transitions.flatMap(({ parameters }) =>
    parameters.flatMap(([, { type }]) => type ?? []),
  );
  const values = [root, ...parameters].flatMap(typesIn);
  // Any record can be equal to a JSON value.
  const hasJson = values.some((type) => type instanceof InternedType);
  const all = [...places, ...values.filter((type) => type instanceof RecordValueType)].map(typeSortKey);
  const isShared = (sort: string | undefined): boolean => all.indexOf(sort) !== all.lastIndexOf(sort);
  return new Set(
    places.filter((type) => isShared(typeSortKey(type)) || (hasJson && type instanceof MutableRecordType)),
  );
}

/**
 * The types of all parts. A type that an array repeats is listed twice, except the array's own records, which are never
 * shared.
 */
function placesIn(type: AnySchemaType, isRepeated: boolean): AnySchemaType[] {
  const own =
    typeSortKey(type) === undefined || type instanceof RecordValueType
      ? []
      : isRepeated
        ? [type, type]
        : [type];
  if (type instanceof MutableRecordType)
    return [...own, ...type.fields.flatMap(([, field]) => placesIn(field, isRepeated))];
  if (!(type instanceof MutableNestedArrayType)) return own;
  return placesIn(type.row, true).slice(type.row instanceof MutableRecordType ? 1 : 0);
}
