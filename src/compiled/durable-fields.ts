/** The fields of a node that outlive a crash. */

import type { AnyType } from "../schema/drafts/type.ts";
import type { Fields } from "../schema/schema.ts";
import { RowsPlace } from "../schema/types/array.ts";
import { RecordPlace, Volatile } from "../schema/types/record.ts";

/** @throws TypeError where only part of a field is volatile: a field is stored whole or not at all */
export function durableFields(state: Fields): Fields {
  const durable = Object.entries(state).filter(([, type]) => !(type instanceof Volatile));
  const [mixed] = durable.find(([, type]) => hasVolatile(type as AnyType)) ?? [];
  if (mixed !== undefined)
    throw new TypeError(
      `part of ${mixed} is volatile, and compiled code loses whole fields of a node only: mark all of ${mixed} as volatile, or move that part out of it`,
    );
  return Object.fromEntries(durable);
}

function hasVolatile(type: AnyType): boolean {
  if (type instanceof RowsPlace) return hasVolatile(type.row);
  return (
    type instanceof RecordPlace && (type.isVolatile || type.fields.some(([, field]) => hasVolatile(field)))
  );
}
