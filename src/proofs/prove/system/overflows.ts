/** The assumption that no step overflows: gives a part of the state a value of the right kind that lies outside its type. */

import { CapacityExceeded, OutOfRange } from "../../../modelling/schema/drafts/errors.ts";
import type { AnySchemaType } from "../../../modelling/schema/drafts/type.ts";
import { MutableScalarArrayType } from "../../../modelling/schema/types/array.ts";
import { MutableRecordType } from "../../../modelling/schema/types/record.ts";
import { MutableNestedArrayType } from "../../../modelling/schema/types/rows.ts";
import { and } from "../logic/formulas.ts";
import { type Term, TRUE } from "../logic/term.ts";
import { type ExecutionHazard, mapHazard, noHazardHypothesis } from "../values/execution.ts";

/** That a step does not overflow, and its other hazards. Each of those still counts unless an overflow comes before it. */
export function assumeNoOverflow(all: readonly ExecutionHazard[]): {
  assumed: Term;
  hazards: ExecutionHazard[];
} {
  let assumed = TRUE;
  const hazards: ExecutionHazard[] = [];
  for (const one of all) {
    if (one.overflows !== undefined) assumed = and(assumed, noHazardHypothesis([one]));
    else hazards.push(mapHazard(one, (when) => and(assumed, when)));
  }
  return { assumed, hazards };
}

/** Whether a plain step has failed for a value, and not for an index, a position or the history. */
export function isStateValueOutOfRangeError(
  root: MutableRecordType<object, unknown>,
  error: unknown,
): boolean {
  if (!(error instanceof OutOfRange) || error instanceof CapacityExceeded || error.path.endsWith(" position"))
    return false;
  const parts = error.path.match(/\[[^\]]*\]|\w+/g) ?? [""];
  if (error.value === null || error.value === undefined || !root.keys.includes(parts[0])) return false;
  let type: AnySchemaType | undefined = root;
  for (const part of parts) {
    if (type instanceof MutableRecordType) type = type.fields.find(([name]) => name === part)?.[1];
    else if (type instanceof MutableNestedArrayType || type instanceof MutableScalarArrayType)
      type = part.startsWith("[")
        ? type instanceof MutableNestedArrayType
          ? type.row
          : type.item
        : undefined;
  }
  return type !== undefined;
}

/** Whether a plain step has failed because a list or a set is full that lies in one of these parts of the state. */
export function exceedsCapacity(parts: readonly string[], error: unknown): boolean {
  const path = error instanceof CapacityExceeded ? error.path.replaceAll(/\[[^\]]*\]/g, "[*]") : undefined;
  return parts.some((part) => path?.startsWith(part) && !/^\w/.test(path.slice(part.length)));
}
