/** How large the numbers are that a model can give to its code. */

import type { AnyType } from "../../../modelling/schema/drafts/type.ts";
import { CellsPlace } from "../../../modelling/schema/types/array.ts";
import { RecordPlace } from "../../../modelling/schema/types/record.ts";
import { RecordValueType } from "../../../modelling/schema/types/record-values.ts";
import { RowsPlace } from "../../../modelling/schema/types/rows.ts";
import { RangeType, SequenceType } from "../../../modelling/schema/types/values.ts";
import { unwrapWide } from "../../../modelling/schema/types/wide.ts";

/** The largest magnitude in the ranges of a type. */
export function largestNumberIn(whole: AnyType): number {
  const type = unwrapWide(whole);
  if (type instanceof RangeType) return Math.max(-type.low, type.high);
  if (type instanceof SequenceType || type instanceof CellsPlace) return largestNumberIn(type.item);
  if (type instanceof RowsPlace) return largestNumberIn(type.row);
  const fields = type instanceof RecordPlace || type instanceof RecordValueType ? type.fields : [];
  return Math.max(0, ...fields.map(([, field]) => largestNumberIn(field)));
}
