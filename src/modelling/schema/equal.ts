/** Structural equality for drafts and plain data. */

import { types } from "node:util";
import { iterableToArray, UNORDERED_COLLECTION_MARK } from "./drafts/collection.ts";
import { StateMisuse } from "./drafts/errors.ts";
import { isOwnEnumerableKey } from "./plain/same.ts";

/** A test runner may have its own `Set` and `Map`, which `instanceof` would miss. */
const isUnordered = (value: object): boolean =>
  UNORDERED_COLLECTION_MARK in value ||
  (Symbol.toStringTag in value && (types.isSet(value) || types.isMap(value)));

/**
 * Whether two values are deeply equal. Each may be a part of a state or plain data. Records are compared by their
 * fields, and sets, lists and arrays by their elements. Order matters unless one side is a set, a bag or a `Map`.
 */
export function equal(a: unknown, b: unknown, ...more: []): boolean {
  // Libraries pass further arguments to a comparison, but not just one of the same kind.
  if ((more as unknown[]).length === 1 && b !== undefined && typeof more.at(0) === typeof b)
    throw new StateMisuse("equal takes two values and got 3: write equal(a, b) && equal(b, c)");
  return isEqual(a, b);
}

function isEqual(a: unknown, b: unknown): boolean {
  if (a === b || Object.is(a, b)) return true;
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  if (Symbol.iterator in a || Symbol.iterator in b) {
    if (!(Symbol.iterator in a && Symbol.iterator in b)) return false;
    const [all, others] = [iterableToArray(a as Iterable<unknown>), iterableToArray(b as Iterable<unknown>)];
    if (all.length !== others.length) return false;
    if (all.every((element, i) => isEqual(element, others[i]))) return true;
    if (!isUnordered(a) && !isUnordered(b)) return false;
    for (const element of all) {
      const at = others.findIndex((other) => isEqual(element, other));
      if (at < 0) return false;
      others.splice(at, 1);
    }
    return true;
  }
  const [names, others] = [Object.keys(a), Object.keys(b)];
  return (
    names.length === others.length &&
    names.every(
      (name, i) =>
        (others[i] === name || isOwnEnumerableKey(b, name)) && isEqual(a[name as never], b[name as never]),
    )
  );
}
