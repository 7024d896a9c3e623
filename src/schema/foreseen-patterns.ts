/**
 * Reads from a model's source whether it assigns rows of an array. A search that does not expect that lets the first such body store
 * its object itself, and the body's next write to the row would then change that object, which may be a constant.
 */

import { type AccessPatterns, noAccessPatterns } from "./drafts/replaced.ts";
import type { AnyType } from "./drafts/type.ts";
import { typesIn } from "./parts.ts";
import { type AnyFunction, sourceOf } from "./plain/function-source.ts";
import { RowsPlace } from "./types/array.ts";
import { RecordPlace } from "./types/record.ts";

/** `servers[at] =`, with the name of the array. */
const ASSIGNMENT = /\b(\w+)\[(?:[^[\]]|\[[^[\]]*\])+\]\s*=(?!=)/g;

/** It misses an assignment in a function outside `code`, and one through a variable with another name. The probes of a model file see those. */
export function foreseenPatterns(root: AnyType, code: readonly AnyFunction[]): AccessPatterns {
  const fields = typesIn(root).flatMap((type) => (type instanceof RecordPlace ? type.fields : []));
  const arrays = fields.flatMap(([name, type]) => (type instanceof RowsPlace ? name : []));
  const assigned = code.flatMap((one) => [...sourceOf(one).matchAll(ASSIGNMENT)]);
  return { ...noAccessPatterns(), assignsElements: assigned.some(([, name]) => arrays.includes(name!)) };
}
