/** The fields of a node that outlive a crash. */

import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import type { RecordFieldTypes } from "../../modelling/schema/schema.ts";
import { VolatileFieldMarker } from "../../modelling/schema/types/values.ts";

/** The fields that are not volatile.  @throws TypeError if only part of a field is volatile */
export function durableFields(state: RecordFieldTypes): RecordFieldTypes {
  const durable = Object.entries(state).filter(([, type]) => !(type instanceof VolatileFieldMarker));
  const [mixed] = durable.find(([, type]) => (type as AnySchemaType).isVolatile) ?? [];
  if (mixed !== undefined)
    throw new TypeError(
      `part of ${mixed} is volatile, and compiled code loses whole fields of a node only: mark all of ${mixed} as volatile, or move that part out of it`,
    );
  return Object.fromEntries(durable);
}
