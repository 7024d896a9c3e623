/** Detects results that show a value nobody wrote, without a search. */

import type { CompleteOperation, Operation } from "./history.ts";
import type { SequentialObject } from "./sequential-object.ts";
import { canonicalText, type Value } from "./value.ts";

/** Where the values of an object come from, if each that a result shows is one that the object began with or that a call
 *  brought. Then a value that nobody brought is found at once. */
export interface Origins {
  /** What the object can show at first. */
  readonly initial: readonly Value[];
  /** The values that a call may bring; `undefined` where it makes others of them, so that nothing can be said. */
  brings(operation: Operation): readonly Value[] | undefined;
  /** The values that the result of an operation shows. */
  shows(operation: CompleteOperation): readonly Value[];
}

const known = new WeakMap<
  object,
  { readonly origins: Origins; readonly initial: unknown; readonly apply: unknown }
>();

/** The object, of which it is known where its values come from. That is no field of it: whoever makes another object of a copy
 *  would have to change it too. */
export function withOrigins<State>(
  object: SequentialObject<State>,
  origins: Origins,
): SequentialObject<State> {
  known.set(object, { origins, initial: object.initial, apply: object.apply });
  return object;
}

function originsOf(object: SequentialObject<unknown>): Origins | undefined {
  const entry = known.get(object);
  return entry?.initial === object.initial && entry?.apply === object.apply ? entry.origins : undefined;
}

/** An answer that no order of the calls can explain, since nothing has brought its value into the object by then. */
export interface Unwritten {
  /** Index of the operation that showed the value. */
  readonly operation: number;
  readonly value: Value;
}

/** The first such answer among the operations of a part; `undefined` if there is none, or if the object does not say where its
 *  values come from. Linear, however hard the history is. */
export function firstUnwritten(
  operations: readonly Operation[],
  object: SequentialObject<unknown>,
): Unwritten | undefined {
  const origins = originsOf(object);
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
  let first: (Unwritten & { readonly returned: number }) | undefined;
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
