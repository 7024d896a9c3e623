/** The types of a model at all sizes. Values can be compared if they have one *sort*, such as ballots or the ids of servers. */

import type { AnyType } from "../../../modelling/schema/drafts/type.ts";
import { CellsPlace } from "../../../modelling/schema/types/array.ts";
import { ListPlace } from "../../../modelling/schema/types/list.ts";
import { RecordPlace, SPENT } from "../../../modelling/schema/types/record.ts";
import { RecordValueType, VariantType } from "../../../modelling/schema/types/record-values.ts";
import { RowsPlace } from "../../../modelling/schema/types/rows.ts";
import { SetPlace } from "../../../modelling/schema/types/set.ts";
import { SubsetType } from "../../../modelling/schema/types/subset.ts";
import {
  EnumerationType,
  FlagType,
  NodeType,
  OptionType,
  RangeType,
  SequenceType,
} from "../../../modelling/schema/types/values.ts";
import type { BoundFormula } from "./expression.ts";
import type { NearbySizes, ValuesBySize } from "./formulas.ts";

export interface NumberForm {
  readonly kind: "number";
  readonly sort: string;
  /** Set for the ids of nodes. */
  readonly prefix: string | undefined;
  /** The free bounds with which it grows. */
  readonly bounds: readonly string[];
  readonly low: number;
  readonly highs: ValuesBySize;
  readonly high: BoundFormula | undefined;
}

export interface NameForm {
  readonly kind: "name";
  readonly sort: string;
  /** Unless they depend on a bound. */
  readonly names: readonly string[] | undefined;
}

export interface RecordForm {
  readonly kind: "record";
  readonly tag: string | undefined;
  readonly fields: readonly (readonly [string, TypeForm])[];
}

export interface CollectionForm {
  readonly kind: "set" | "list";
  /** Whether it is an array of JavaScript, and no draft. */
  readonly isValue: boolean;
  readonly isBag: boolean;
  readonly item: TypeForm;
  /** The form of its size or length. */
  readonly size: NumberForm;
}

export type TypeForm =
  | NumberForm
  | NameForm
  | RecordForm
  | CollectionForm
  | { readonly kind: "flag" | "other" }
  | { readonly kind: "option"; readonly some: TypeForm }
  | {
      readonly kind: "array";
      readonly hasCells: boolean;
      readonly index: NumberForm;
      readonly item: TypeForm;
    }
  | { readonly kind: "variant"; readonly records: readonly RecordForm[] };

const OTHER: TypeForm = { kind: "other" };

export function numberForm(
  nearby: NearbySizes,
  low: number,
  highs: ValuesBySize,
  prefix?: string,
): NumberForm {
  const bounds = nearby.boundsOf(highs);
  const high = nearby.fit(highs);
  const sort = `${prefix ?? ""}:${high ? bounds.join() || highs[0] : highs}`;
  return { kind: "number", sort, prefix, bounds, low, highs, high };
}

/** @param types one type, as it is at each of the nearby sizes */
export function formOfType(types: readonly (AnyType | undefined)[], nearby: NearbySizes): TypeForm {
  const [type] = types;
  if (type === undefined || types.some((other) => other?.constructor !== type.constructor)) return OTHER;
  const each = <T extends AnyType, V>(_: T, read: (own: T) => V): V[] => (types as T[]).map(read);
  const inner = <T extends AnyType>(own: T, read: (own: T) => AnyType | undefined): TypeForm =>
    formOfType(each(own, read), nearby);
  const collection = (kind: "set" | "list", item: TypeForm, sizes: ValuesBySize): TypeForm => ({
    kind,
    isValue: type instanceof SubsetType || type instanceof SequenceType,
    isBag: type instanceof SetPlace && type.isBag,
    item,
    size: numberForm(nearby, 0, sizes),
  });

  if (type instanceof RangeType) {
    if (each(type, ({ low }) => low).some((low) => low !== type.low)) return OTHER;
    return numberForm(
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
  if (type instanceof CellsPlace || type instanceof RowsPlace) {
    const index = inner(type, (own) => own.index);
    const item = inner(type, (own) => (own instanceof CellsPlace ? own.item : own.row));
    if (index.kind !== "number" || index.low < 0) return OTHER;
    return { kind: "array", hasCells: type instanceof CellsPlace, index, item };
  }
  if (type instanceof SetPlace)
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
  if (type instanceof ListPlace || type instanceof SequenceType)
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
  if (!(type instanceof RecordPlace || type instanceof RecordValueType)) return OTHER;
  const fields = type.fields
    .filter(([name]) => name !== SPENT)
    .map(
      ([name]) => [name, inner(type, (own) => own.fields.find(([other]) => other === name)?.[1])] as const,
    );
  return { kind: "record", tag: type instanceof RecordValueType ? type.tag : undefined, fields };
}

/** A form and all within it, each with the name of the nearest field. */
export function formsIn(form: TypeForm, name = ""): (readonly [name: string, form: TypeForm])[] {
  const inner = (): (readonly [string, TypeForm])[] => {
    if (form.kind === "record") return form.fields.flatMap(([field, own]) => formsIn(own, field));
    if (form.kind === "variant") return form.records.flatMap((own) => formsIn(own, name));
    if (form.kind === "option") return formsIn(form.some, name);
    if (form.kind === "array") return [...formsIn(form.index), ...formsIn(form.item, name)];
    return "item" in form ? formsIn(form.item, name) : [];
  };
  return [[name, form], ...inner()];
}

/** Whether all values of one form are values of another. */
export const isSubform = (some: NumberForm, all: NumberForm): boolean =>
  some.sort === all.sort && some.low >= all.low && some.highs.every((high, i) => high! <= all.highs[i]!);
