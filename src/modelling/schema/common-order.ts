/**
 * Lets equal values be the same object even if their types declare fields or names in different orders. An object has
 * only one order, so all such values take that of the first type, or of one whose values the model has listed
 * already. Codes do not change.
 */

import { getOrCreate } from "../../base/get-or-create.ts";
import { type AnySchemaType, Scalar } from "./drafts/type.ts";
import { internedTypesIn, typesIn } from "./parts.ts";
import { MutableRecordType } from "./types/record.ts";
import { RecordValueType } from "./types/record-values.ts";
import { SubsetType } from "./types/subset.ts";
import { RangeType } from "./types/values.ts";

/** Subsets of larger domains keep their own order. */
const MAX_ELEMENTS = 1024;

/** Gives the records and subsets in `roots` a common order.  @throws RangeError if the model has listed values in two */
export function unifyDeclarationOrders(roots: readonly AnySchemaType[]): void {
  const types = [...new Set(roots.flatMap(typesIn))]
    .filter((type) => type instanceof Scalar)
    .toSorted((a, b) => Number(b.wasListedEarly) - Number(a.wasListedEarly));
  for (const type of types) type.noteSharing();
  for (const share of [shareFieldOrders, shareElementOrders]) {
    const changed = share(types);
    const listed = changed.find((type) => type.wasListedEarly);
    if (listed !== undefined)
      throw new RangeError(
        `the model lists the values of ${listed.domain}, and of a type that has them in another order: declare both in one order`,
      );
    if (changed.length > 0) for (const type of types) type.forget();
  }
}

/** Whether some subset, and some record, has got another order than it declares. */
export function findReorderedTypeKinds(roots: readonly AnySchemaType[]): {
  readonly subset: boolean;
  readonly record: boolean;
} {
  const types = roots.flatMap(typesIn);
  return {
    subset: types.some((type) => type instanceof SubsetType && type.isReordered),
    record: types.some(
      (type) => (type instanceof RecordValueType || type instanceof MutableRecordType) && type.isReordered,
    ),
  };
}

/** @returns the types whose order has changed */
function shareFieldOrders(types: readonly Scalar<unknown>[]): Scalar<unknown>[] {
  const first = new Map<string, readonly string[]>();
  return types.filter((type) => {
    if (!(type instanceof RecordValueType)) return false;
    const names = type.fields.map(([name]) => name);
    return type.listFieldsAs(getOrCreate(first, JSON.stringify([type.tag, names.toSorted()]), () => names));
  });
}

/** @returns the types whose order has changed */
function shareElementOrders(types: readonly Scalar<unknown>[]): Scalar<unknown>[] {
  const first = new Map<string, { readonly of: Scalar<unknown>; readonly order: string }>();
  return types.filter((type) => {
    if (!(type instanceof SubsetType) || type.of instanceof RangeType || type.of.size > MAX_ELEMENTS)
      return false;
    if (internedTypesIn(type).length > 0) return false;
    const texts = type.of.values().map((value) => JSON.stringify(value));
    const order = texts.join();
    const common = getOrCreate(first, texts.toSorted().join(), () => ({ of: type.of, order }));
    return type.listElementsAs(common.order === order ? type.of : common.of);
  });
}
