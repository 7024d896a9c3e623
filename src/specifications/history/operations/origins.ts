/** Detects results that show a value nobody wrote, without a search. */

import type { Operation } from "./history.ts";
import type { SequentialObject } from "./sequential-object.ts";
import { sequentialObjectTraitsOf } from "./traits.ts";
import { canonicalText, type Value } from "./value.ts";

/** An answer that no order of the calls can explain, since nothing has brought its value into the object by then. */
export interface UnwrittenValueRead {
  /** Index of the operation that showed the value. */
  readonly operation: number;
  readonly value: Value;
}

/** The first such answer among the operations of a part; `undefined` if there is none, or if the object does not say where its
 *  values come from. Linear, however hard the history is. */
export function firstUnwrittenValueRead(
  operations: readonly Operation[],
  object: SequentialObject<unknown>,
): UnwrittenValueRead | undefined {
  const { origins } = sequentialObjectTraitsOf(object);
  if (origins === undefined) return undefined;
  /** By value, when the first call that brings it was made. */
  const broughtAt = new Map<string | number, number>();
  const bring = (value: Value, at: number): void => {
    const key = keyOf(value);
    const known = broughtAt.get(key);
    if (known === undefined || at < known) broughtAt.set(key, at);
  };
  for (const value of origins.initial) bring(value, Number.NEGATIVE_INFINITY);
  for (const operation of operations) {
    const brought = origins.brings(operation);
    if (brought === undefined) return undefined;
    for (const value of brought) bring(value, operation.invoked);
  }
  let first: (UnwrittenValueRead & { readonly returned: number }) | undefined;
  for (const [index, operation] of operations.entries()) {
    if (operation.kind === "pending" || (first !== undefined && first.returned < operation.returned))
      continue;
    for (const value of origins.shows(operation)) {
      const at = broughtAt.get(keyOf(value));
      if (at === undefined || at > operation.returned) {
        first = { operation: index, value, returned: operation.returned };
        break;
      }
    }
  }
  return first && { operation: first.operation, value: first.value };
}

/** Small numbers are their own key. */
function keyOf(value: Value): string | number {
  return typeof value === "number" ? value : canonicalText(value);
}
