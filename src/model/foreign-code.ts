/**
 * Tracks code that a system runs from outside its module. Its digest is attached to the part of the state that it
 * changes, because that part survives when the system is embedded in a larger one.
 */

import type { AnyType } from "../schema/drafts/type.ts";
import { RowsPlace } from "../schema/types/array.ts";
import { RecordPlace } from "../schema/types/record.ts";

const digests = new WeakMap<AnyType, string>();

/** The files from which this thread has read such code. */
export const foreignFiles = new Set<string>();

export function noteForeignCode(part: AnyType, digest: string): void {
  digests.set(part, digest);
}

/** The digests attached to the parts of a state, in order. */
export function foreignCodeIn(type: AnyType): string[] {
  const own = digests.get(type);
  if (own !== undefined) return [own];
  if (type instanceof RowsPlace) return foreignCodeIn(type.row);
  return type instanceof RecordPlace ? type.fields.flatMap(([, field]) => foreignCodeIn(field)) : [];
}
