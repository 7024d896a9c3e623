/** Validates a claimed linearization by replaying it on the sequential object. */

import { type History, operationResultOf } from "../operations/history.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { canonicalText, isSameValue } from "../operations/value.ts";
import { subhistoryNameOf } from "./parts.ts";

/** Why `order`, indices of operations, is no linearization of `history`, in a sentence; `undefined` if it
 *  is one. By the definition and independent of how it was found: the right operations, in real-time
 *  order, run on `object`. */
export function whyNotLinearization(
  order: readonly number[],
  history: History,
  object: SequentialObject<unknown>,
): string | undefined {
  return wrongOperations(order, history) ?? wrongOrder(order, history) ?? wrongResult(order, history, object);
}

function wrongOperations(order: readonly number[], history: History): string | undefined {
  const taken = new Uint8Array(history.length);
  if (order.some((index) => taken[index]!++ > 0)) return "an operation takes effect twice";
  const lacking = history.findIndex(
    (operation, index) => operation.kind === "complete" && taken[index] === 0,
  );
  return lacking < 0 ? undefined : `operation ${lacking} returned but never takes effect`;
}

function wrongOrder(order: readonly number[], history: History): string | undefined {
  let latest = order[0];
  for (const index of order) {
    const operation = history[index]!;
    if (operation.kind === "complete" && operation.returned < history[latest!]!.invoked) {
      return `operation ${index} returned before operation ${latest} was called, but takes effect after it`;
    }
    if (operation.invoked > history[latest!]!.invoked) latest = index;
  }
  return undefined;
}

function wrongResult(
  order: readonly number[],
  history: History,
  object: SequentialObject<unknown>,
): string | undefined {
  const states = new Map<string, unknown>();
  for (const index of order) {
    const operation = history[index]!;
    const part = subhistoryNameOf(operation, object);
    const state = states.has(part) ? states.get(part) : object.initial;
    const [after, result = null] = object.apply(
      state,
      operation.method,
      operation.args,
      operationResultOf(operation),
    );
    if (operation.kind === "complete" && !isSameValue(result, operation.result)) {
      return `operation ${index} returned ${canonicalText(operation.result)}, but would return ${canonicalText(result)}`;
    }
    states.set(part, after);
  }
  return undefined;
}
