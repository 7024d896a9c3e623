/** Suggests mistakes in the log of a history that is not linearizable. */

import { type Specification, withInitialValue } from "../objects/specifications.ts";
import type { History, Operation } from "../operations/history.ts";
import type { FailedCall } from "../operations/history-recorder.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { canonicalText, isList, isSameValue, type Value } from "../operations/value.ts";
import type { Explanation } from "./explain.ts";

/** The call recorded as failed whose value the unexplained answer shows, though no other call has it: most often it did take
 *  effect, and nobody knew. */
export function failedCallExplainingResult(
  { returning, position, operations }: Explanation,
  history: History,
  failed: readonly FailedCall[],
  object: SequentialObject<unknown>,
): FailedCall | undefined {
  const answered = history[returning]!;
  if (answered.kind === "pending") return undefined;
  const shown = new Set(partsOf(answered.result).filter(isTelling).map(canonicalText));
  const elsewhere = new Set(operations.flatMap((operation) => textsOf(history[operation]!.args)));
  const partOf = (operation: Operation) => [operation.instance, object.partition?.(operation)].join(" ");
  return failed.find((call) => {
    const pending: Operation = { kind: "pending", ...call };
    return (
      call.invoked < position &&
      partOf(pending) === partOf(answered) &&
      object.isReadOnly?.(pending) !== true &&
      textsOf(call.args).some((text) => shown.has(text) && !elsewhere.has(text))
    );
  });
}

/** A value of which there are more than a few. */
const isTelling = (value: Value): boolean => value !== null && typeof value !== "boolean";

const textsOf = (values: readonly Value[]): string[] => values.flatMap(partsOf).map(canonicalText);

/** A value and those in it. */
function partsOf(value: Value): Value[] {
  if (typeof value !== "object" || value === null) return [value];
  const inner = isList(value) ? value : Object.values(value);
  return [value, ...inner.flatMap(partsOf)];
}

/** The unexplained answer, if the object may have begun with just that: nothing had changed it for certain before. */
export function suspectedInitialValue(
  { returning, operations }: Explanation,
  history: History,
  specification: Specification,
): Value | undefined {
  const { object } = specification;
  const answered = history[returning]!;
  if (answered.kind === "pending") return undefined;
  const { result, method, args, invoked } = answered;
  const isChanged = operations.some((index) => {
    const operation = history[index]!;
    return (
      operation.kind === "complete" && operation.returned < invoked && object.isReadOnly?.(operation) !== true
    );
  });
  if (isChanged || !object.isReadOnly?.(answered)) return undefined;
  try {
    const other = withInitialValue(specification, result).object;
    return isSameValue(other.apply(other.initial, method, args)[1], result) ? result : undefined;
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
