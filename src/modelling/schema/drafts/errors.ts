/** The errors for misusing a state, and the functions that word their messages. */

import { stringifyWithoutCycles } from "../plain/plain-copy.ts";
import { pendingModelCodeReports, recordPendingError } from "./alarm.ts";

/** A write outside a type's domain. The message names the field, the value and the range. */
export class OutOfRange extends RangeError {
  override readonly name = "OutOfRange";
  readonly path: string;
  readonly value: unknown;

  constructor(path: string, value: unknown, domain: string) {
    super(`${path}: ${showValue(value)} is not in ${domain}`);
    this.path = path;
    this.value = value;
    recordPendingError(this);
  }
}

/** A list, a sequence or a set gets more items than its type has room for. */
export class CapacityExceeded extends OutOfRange {}

/** Whether a caught error is an {@link OutOfRange}. The caller deals with it, so it no longer counts as swallowed. */
export function acknowledgeOutOfRange(error: unknown): error is OutOfRange {
  if (!(error instanceof OutOfRange)) return false;
  if (pendingModelCodeReports.error === error) pendingModelCodeReports.error = undefined;
  return true;
}

/** Model code used a state in a way that would go wrong silently. The model cannot swallow this error. */
export class StateMisuse extends TypeError {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    recordPendingError(this);
  }
}

/** Prints any value for an error message. */
export function showValue(value: unknown): string {
  return typeof value === "number" ? String(value) : (stringifyWithoutCycles(value) ?? String(value));
}

/** Names the kind of a value for an error message: `a promise`, `nothing`. */
export function valueKindInWords(value: unknown): string {
  if (value === undefined) return "nothing";
  if (value === null) return "null";
  if (value instanceof Promise) return "a promise";
  return typeof value === "object" ? "an object" : `a ${typeof value}`;
}

/**
 * The first field of `value` that is not in `names`. It ignores `type`, so that a whole message can be passed where a
 * record is expected.
 */
export function findUnknownField(value: object, names: readonly string[]): string | undefined {
  return Object.keys(value).find((name) => name !== "type" && !names.includes(name));
}

/** The error for an unknown field of `what`. It lists the fields that exist. */
export function noSuchFieldError(
  path: string,
  name: string,
  what: string,
  names: readonly string[],
): StateMisuse {
  const where = path === "" ? "" : `${path}: `;
  return new StateMisuse(`${where}${name} is not a field of ${what}; it has ${names.join(", ") || "none"}`);
}

/** Whether `forEach` or `map` made these arguments: an element, its index, and the collection. */
export const areArrayCallbackArguments = (given: ArrayLike<unknown>): boolean =>
  given.length === 3 && typeof given[2] === "object" && given[2] !== null && given[2] !== given[0]
    ? Symbol.iterator in given[2] && (typeof given[1] === "number" || given[1] === given[0])
    : false;

/** @throws Misread if a call has more than the `most` arguments that it uses; `advice` says what to write instead */
export function requireAtMostArguments(
  most: number,
  given: ArrayLike<unknown>,
  what: string,
  advice: string,
): void {
  if (given.length <= most || areArrayCallbackArguments(given)) return;
  const takes = ["no argument", "one argument", "two arguments"][most];
  throw new StateMisuse(`${what} takes ${takes} and got ${given.length}: ${advice}`);
}

/** The path of a field: `leader.ballot`. */
export function joinFieldPath(path: string, field: string): string {
  return path === "" ? field : `${path}.${field}`;
}
