/** Walks the tree of a type. */

import { type AnySchemaType, Scalar } from "./drafts/type.ts";
import { MutableScalarArrayType } from "./types/array.ts";
import { InternedType } from "./types/interned.ts";
import { MutableListType } from "./types/list.ts";
import { MutableRecordType } from "./types/record.ts";
import { MutableNestedArrayType } from "./types/rows.ts";
import { MutableSetType } from "./types/set.ts";
import { InternedWideType } from "./types/wide.ts";

/** A type and the types of all its parts, each once. */
export function typesIn(type: AnySchemaType): AnySchemaType[] {
  const found = new Set<AnySchemaType>();
  const visit = (part: AnySchemaType): void => {
    if (found.has(part)) return;
    found.add(part);
    for (const inner of childTypesOf(part)) visit(inner);
  };
  visit(type);
  return [...found];
}

/** The interned types within a type, each once. */
export function internedTypesIn(type: AnySchemaType): InternedType<unknown>[] {
  return typesIn(type).filter((part) => part instanceof InternedType);
}

/** The direct children of a type. */
export function childTypesOf(type: AnySchemaType): readonly AnySchemaType[] {
  if (type instanceof MutableRecordType)
    return [...(type.nodes ? [type.nodes] : []), ...type.fields.map(([, field]) => field)];
  if (type instanceof MutableScalarArrayType) return [type.index, type.item];
  if (type instanceof MutableNestedArrayType) return [type.index, type.row];
  if (type instanceof MutableSetType || type instanceof MutableListType) return [type.item];
  if (type instanceof InternedWideType) return [type.of];
  if (type instanceof InternedType) return type.ids ? [type.ids.of] : type.inner;
  return type instanceof Scalar ? type.inner : [];
}
