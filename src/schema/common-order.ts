/**
 * Lets equal values be the same object even if their types declare fields or names in different orders. An object has
 * only one order, so all such values take that of the first type. Codes do not change.
 */

import { type AnyType, Scalar } from "./drafts/type.ts";
import { internedIn, typesIn } from "./parts.ts";
import { entry } from "./plain/entry.ts";
import { RecordValueType } from "./types/record-values.ts";
import { SubsetType } from "./types/subset.ts";
import { RangeType } from "./types/values.ts";

/** Subsets of larger domains keep their own order. */
const MOST_ELEMENTS = 1024;

/** Gives the records and subsets in `roots` a common order. */
export function shareOrders(roots: readonly AnyType[]): void {
  const types = [...new Set(roots.flatMap(typesIn))];
  for (const share of [shareFieldOrders, shareElementOrders]) {
    if (!share(types)) continue;
    for (const type of types) if (type instanceof Scalar) type.forget();
  }
}

/** Whether some subset, and some record, has got another order than it declares. */
export function reorderedIn(roots: readonly AnyType[]): {
  readonly subset: boolean;
  readonly record: boolean;
} {
  const types = roots.flatMap(typesIn);
  return {
    subset: types.some((type) => type instanceof SubsetType && type.isReordered),
    record: types.some((type) => type instanceof RecordValueType && type.isReordered),
  };
}

function shareFieldOrders(types: readonly AnyType[]): boolean {
  const first = new Map<string, readonly string[]>();
  const changes = types.map((type) => {
    if (!(type instanceof RecordValueType)) return false;
    const names = type.fields.map(([name]) => name);
    return type.listFieldsAs(entry(first, JSON.stringify([type.tag, names.toSorted()]), () => names));
  });
  return changes.includes(true);
}

function shareElementOrders(types: readonly AnyType[]): boolean {
  const first = new Map<string, { readonly of: Scalar<unknown>; readonly order: string }>();
  const changes = types.map((type) => {
    if (!(type instanceof SubsetType) || type.of instanceof RangeType || type.of.size > MOST_ELEMENTS)
      return false;
    if (internedIn(type).length > 0) return false;
    const texts = type.of.values().map((value) => JSON.stringify(value));
    const order = texts.join();
    const common = entry(first, texts.toSorted().join(), () => ({ of: type.of, order }));
    return type.listElementsAs(common.order === order ? type.of : common.of);
  });
  return changes.includes(true);
}
