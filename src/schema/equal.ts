import { elementsOf } from "./drafts/collection.ts";

/**
 * Whether two values are equal, part by part: parts of a state, plain data, or one of each. Records are equal where their fields
 * are; sets, lists and arrays where their elements are, in their order.
 */
export function equal(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  if (Symbol.iterator in a || Symbol.iterator in b) {
    if (!(Symbol.iterator in a && Symbol.iterator in b)) return false;
    const [all, others] = [elementsOf(a as Iterable<unknown>), elementsOf(b as Iterable<unknown>)];
    return all.length === others.length && all.every((element, i) => equal(element, others[i]));
  }
  const names = Object.keys(a);
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => Object.hasOwn(b, name) && equal(a[name as never], b[name as never]))
  );
}
