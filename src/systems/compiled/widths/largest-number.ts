/** How large the numbers are that a model can give to its code. */

import type { AnySchemaType } from "../../../modelling/schema/drafts/type.ts";
import { MutableScalarArrayType } from "../../../modelling/schema/types/array.ts";
import { MutableRecordType } from "../../../modelling/schema/types/record.ts";
import { RecordValueType } from "../../../modelling/schema/types/record-values.ts";
import { MutableNestedArrayType } from "../../../modelling/schema/types/rows.ts";
import { RangeType, SequenceType } from "../../../modelling/schema/types/values.ts";
import { unwrapInternedWideType } from "../../../modelling/schema/types/wide.ts";

/** The largest magnitude in the ranges of a type. */
export function largestNumberIn(whole: AnySchemaType): number {
  const type = unwrapInternedWideType(whole);
  if (type instanceof RangeType) return Math.max(-type.low, type.high);
  if (type instanceof SequenceType || type instanceof MutableScalarArrayType)
    return largestNumberIn(type.item);
  if (type instanceof MutableNestedArrayType) return largestNumberIn(type.row);
  const fields = type instanceof MutableRecordType || type instanceof RecordValueType ? type.fields : [];
  return Math.max(0, ...fields.map(([, field]) => largestNumberIn(field)));
}
