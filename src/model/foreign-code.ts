/**
 * Code that a system runs and its module does not hold. It is noted on the part of the state that it changes, which stays the same
 * where a system is taken apart to stand in a larger one.
 */

import type { AnyType } from "../schema/drafts/type.ts";
import { RowsPlace } from "../schema/types/array.ts";
import { RecordPlace } from "../schema/types/record.ts";

const digests = new WeakMap<AnyType, string>();

export function noteForeignCode(part: AnyType, digest: string): void {
  digests.set(part, digest);
}

/** The digests that are noted on the parts of a state, in their order. */
export function foreignCodeIn(type: AnyType): string[] {
  const own = digests.get(type);
  if (own !== undefined) return [own];
  if (type instanceof RowsPlace) return foreignCodeIn(type.row);
  return type instanceof RecordPlace ? type.fields.flatMap(([, field]) => foreignCodeIn(field)) : [];
}
