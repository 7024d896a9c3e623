/** Describes a type as plain data, so that its values can be read without the model. */

import type { AnySchemaType } from "./drafts/type.ts";
import { MutableScalarArrayType } from "./types/array.ts";
import { MutableListType } from "./types/list.ts";
import { MutableRecordType } from "./types/record.ts";
import { RecordValueType, VariantType } from "./types/record-values.ts";
import { MutableNestedArrayType } from "./types/rows.ts";
import { MutableSetType } from "./types/set.ts";
import { SubsetType } from "./types/subset.ts";
import { EnumerationType, FlagType, NodeType, OptionType, RangeType, SequenceType } from "./types/values.ts";

/** A JSON description of the structure of a state's plain data. */
export type StateShape =
  | { readonly kind: "integer" | "name" | "flag" | "any" }
  /** An id counted from 0. It prints as the prefix followed by the id plus one. */
  | { readonly kind: "node"; readonly prefix: string }
  /** `null` or a value. */
  | { readonly kind: "option"; readonly of: StateShape }
  | { readonly kind: "sequence" | "set" | "bag"; readonly of: StateShape }
  /** An array with one element for each index; `indices` has their printed names. */
  | { readonly kind: "array"; readonly indices: readonly string[]; readonly of: StateShape }
  /** With a tag it is a message, and `type` is the tag. */
  | {
      readonly kind: "record";
      readonly tag: string | null;
      readonly fields: { readonly [field: string]: StateShape };
    }
  /** One of several messages. */
  | { readonly kind: "variant"; readonly of: readonly StateShape[] };

export function stateShapeOf(type: AnySchemaType): StateShape {
  if (type instanceof NodeType) return { kind: "node", prefix: type.prefix };
  if (type instanceof RangeType) return { kind: "integer" };
  if (type instanceof EnumerationType) return { kind: "name" };
  if (type instanceof FlagType) return { kind: "flag" };
  if (type instanceof OptionType) return { kind: "option", of: stateShapeOf(type.some) };
  if (type instanceof SequenceType || type instanceof MutableListType)
    return { kind: "sequence", of: stateShapeOf(type.item) };
  if (type instanceof SubsetType) return { kind: "set", of: stateShapeOf(type.of) };
  if (type instanceof MutableSetType)
    return { kind: type.isBag ? "bag" : "set", of: stateShapeOf(type.item) };
  if (type instanceof MutableScalarArrayType) return arrayOf(type.index, type.item);
  if (type instanceof MutableNestedArrayType) return arrayOf(type.index, type.row);
  if (type instanceof MutableRecordType) return recordOf(null, type.fields);
  if (type instanceof RecordValueType) return recordOf(type.tag ?? null, type.fields);
  if (type instanceof VariantType) {
    return { kind: "variant", of: [...type.variants.values()].map(({ record }) => stateShapeOf(record)) };
  }
  return { kind: "any" };
}

function arrayOf(index: RangeType, element: AnySchemaType): StateShape {
  return { kind: "array", indices: index.values().map((i) => index.print(i)), of: stateShapeOf(element) };
}

function recordOf(tag: string | null, fields: readonly (readonly [string, AnySchemaType])[]): StateShape {
  return {
    kind: "record",
    tag,
    fields: Object.fromEntries(fields.map(([name, field]) => [name, stateShapeOf(field)])),
  };
}
