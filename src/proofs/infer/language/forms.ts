/** The types of a model at all sizes. Values can be compared if they have one *sort*, such as ballots or the ids of servers. */

import type { AnySchemaType } from "../../../modelling/schema/drafts/type.ts";
import { MutableScalarArrayType } from "../../../modelling/schema/types/array.ts";
import { MutableListType } from "../../../modelling/schema/types/list.ts";
import { FAULT_COUNTS_FIELD, MutableRecordType } from "../../../modelling/schema/types/record.ts";
import { RecordValueType, VariantType } from "../../../modelling/schema/types/record-values.ts";
import { MutableNestedArrayType } from "../../../modelling/schema/types/rows.ts";
import { MutableSetType } from "../../../modelling/schema/types/set.ts";
import { SubsetType } from "../../../modelling/schema/types/subset.ts";
import {
  EnumerationType,
  FlagType,
  NodeType,
  OptionType,
  RangeType,
  SequenceType,
} from "../../../modelling/schema/types/values.ts";
import type { FormulaOverBounds } from "./expression.ts";
import type { ModelAtNearbyBounds, ValuesAtNearbyBounds } from "./formulas.ts";

export interface ParametricNumberType {
  readonly kind: "number";
  readonly sort: string;
  /** Set for the ids of nodes. */
  readonly prefix: string | undefined;
  /** The free bounds with which it grows. */
  readonly bounds: readonly string[];
  readonly low: number;
  readonly highs: ValuesAtNearbyBounds;
  readonly high: FormulaOverBounds | undefined;
}

export interface ParametricEnumType {
  readonly kind: "name";
  readonly sort: string;
  /** Unless they depend on a bound. */
  readonly names: readonly string[] | undefined;
}

export interface ParametricRecordType {
  readonly kind: "record";
  readonly tag: string | undefined;
  readonly fields: readonly (readonly [string, ParametricType])[];
}

export interface ParametricCollectionType {
  readonly kind: "set" | "list";
  /** Whether it is an array of JavaScript, and no draft. */
  readonly isValue: boolean;
  readonly isBag: boolean;
  readonly item: ParametricType;
  /** The form of its size or length. */
  readonly size: ParametricNumberType;
}

export type ParametricType =
  | ParametricNumberType
  | ParametricEnumType
  | ParametricRecordType
  | ParametricCollectionType
  | { readonly kind: "flag" | "other" }
  | { readonly kind: "option"; readonly some: ParametricType }
  | {
      readonly kind: "array";
      readonly hasCells: boolean;
      readonly index: ParametricNumberType;
      readonly item: ParametricType;
    }
  | { readonly kind: "variant"; readonly records: readonly ParametricRecordType[] };

const OTHER: ParametricType = { kind: "other" };

export function parametricNumberType(
  nearby: ModelAtNearbyBounds,
  low: number,
  highs: ValuesAtNearbyBounds,
  prefix?: string,
): ParametricNumberType {
  const bounds = nearby.boundsOf(highs);
  const high = nearby.fit(highs);
  const sort = `${prefix ?? ""}:${high ? bounds.join() || highs[0] : highs}`;
  return { kind: "number", sort, prefix, bounds, low, highs, high };
}

/** @param types one type, as it is at each of the nearby sizes */
export function parametricTypeOf(
  types: readonly (AnySchemaType | undefined)[],
  nearby: ModelAtNearbyBounds,
): ParametricType {
  const [type] = types;
  if (type === undefined || types.some((other) => other?.constructor !== type.constructor)) return OTHER;
  const each = <T extends AnySchemaType, V>(_: T, read: (own: T) => V): V[] => (types as T[]).map(read);
  const inner = <T extends AnySchemaType>(
    own: T,
    read: (own: T) => AnySchemaType | undefined,
  ): ParametricType => parametricTypeOf(each(own, read), nearby);
  const collection = (
    kind: "set" | "list",
    item: ParametricType,
    sizes: ValuesAtNearbyBounds,
  ): ParametricType => ({
    kind,
    isValue: type instanceof SubsetType || type instanceof SequenceType,
    isBag: type instanceof MutableSetType && type.isBag,
    item,
    size: parametricNumberType(nearby, 0, sizes),
  });

  if (type instanceof RangeType) {
    if (each(type, ({ low }) => low).some((low) => low !== type.low)) return OTHER;
    return parametricNumberType(
      nearby,
      type.low,
      each(type, ({ high }) => high),
      type instanceof NodeType ? type.prefix : undefined,
    );
  }
  if (type instanceof EnumerationType) {
    const bounds = nearby.boundsOf(each(type, ({ size }) => size));
    const names = bounds.length === 0 ? type.names : undefined;
    return { kind: "name", sort: `names of ${names ?? bounds}`, names };
  }
  if (type instanceof FlagType) return { kind: "flag" };
  if (type instanceof OptionType) return { kind: "option", some: inner(type, ({ some }) => some) };
  if (type instanceof MutableScalarArrayType || type instanceof MutableNestedArrayType) {
    const index = inner(type, (own) => own.index);
    const item = inner(type, (own) => (own instanceof MutableScalarArrayType ? own.item : own.row));
    if (index.kind !== "number" || index.low < 0) return OTHER;
    return { kind: "array", hasCells: type instanceof MutableScalarArrayType, index, item };
  }
  if (type instanceof MutableSetType)
    return collection(
      "set",
      inner(type, ({ item }) => item),
      each(type, ({ item }) => item.size),
    );
  if (type instanceof SubsetType)
    return collection(
      "set",
      inner(type, ({ of }) => of),
      each(type, ({ of }) => of.size),
    );
  if (type instanceof MutableListType || type instanceof SequenceType)
    return collection(
      "list",
      inner(type, ({ item }) => item),
      each(type, ({ max }) => max),
    );
  if (type instanceof VariantType) {
    const records = [...type.variants.keys()].map((tag) =>
      inner(type, (own) => own.variants.get(tag)?.record),
    );
    return { kind: "variant", records: records.filter((one) => one.kind === "record") };
  }
  if (!(type instanceof MutableRecordType || type instanceof RecordValueType)) return OTHER;
  const fields = type.fields
    .filter(([name]) => name !== FAULT_COUNTS_FIELD)
    .map(
      ([name]) => [name, inner(type, (own) => own.fields.find(([other]) => other === name)?.[1])] as const,
    );
  return { kind: "record", tag: type instanceof RecordValueType ? type.tag : undefined, fields };
}

/** A form and all within it, each with the name of the nearest field. */
export function parametricTypesIn(
  form: ParametricType,
  name = "",
): (readonly [name: string, form: ParametricType])[] {
  const inner = (): (readonly [string, ParametricType])[] => {
    if (form.kind === "record") return form.fields.flatMap(([field, own]) => parametricTypesIn(own, field));
    if (form.kind === "variant") return form.records.flatMap((own) => parametricTypesIn(own, name));
    if (form.kind === "option") return parametricTypesIn(form.some, name);
    if (form.kind === "array")
      return [...parametricTypesIn(form.index), ...parametricTypesIn(form.item, name)];
    return "item" in form ? parametricTypesIn(form.item, name) : [];
  };
  return [[name, form], ...inner()];
}

/** Whether all values of one form are values of another. */
export const isNumberSubtype = (some: ParametricNumberType, all: ParametricNumberType): boolean =>
  some.sort === all.sort && some.low >= all.low && some.highs.every((high, i) => high! <= all.highs[i]!);
