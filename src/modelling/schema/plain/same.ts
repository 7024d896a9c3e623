/** Compares plain values, mostly without serializing them. */

import { isJsonPrimitive } from "./json.ts";
import { sharedPrefixLength } from "./shared-list.ts";

/** Whether two values have the same JSON text. */
export function hasSameJsonText(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (isJsonPrimitive(a) && isJsonPrimitive(b)) return false;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && isSameFrom(sharedPrefixLength(a, b), a, b);
  if (!isRecord(a) || !isRecord(b)) return JSON.stringify([a]) === JSON.stringify([b]);
  const names = Object.keys(a);
  const others = Object.keys(b);
  if (names.length !== others.length || names.some((name, i) => name !== others[i]))
    return JSON.stringify(a) === JSON.stringify(b);
  return names.every((name) => hasSameJsonText(a[name], b[name]));
}

/** The first of each group of values that have the same JSON text. */
export const distinctByJson = <T>(all: readonly T[]): T[] =>
  all.filter((one, i) => all.findIndex((other) => hasSameJsonText(one, other)) === i);

function isSameFrom(start: number, a: readonly unknown[], b: readonly unknown[]): boolean {
  for (let i = start; i < a.length; i++) if (!hasSameJsonText(a[i], b[i])) return false;
  return true;
}

/** Like {@link hasSameJsonText}, but the order of an object's fields does not matter. A field that is `undefined` counts as absent. */
export function isSameJsonValue(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (isJsonPrimitive(a) && isJsonPrimitive(b)) return false;
  if (Array.isArray(a) && Array.isArray(b)) {
    if (a.length !== b.length) return false;
    for (let i = sharedPrefixLength(a, b); i < a.length; i++)
      if (!isSameJsonValue(a[i] ?? null, b[i] ?? null)) return false;
    return true;
  }
  if (hasJson(a) || hasJson(b)) return isSameJson(a, b);
  if (!isRecord(a) || !isRecord(b)) return JSON.stringify(a) === JSON.stringify(b);
  const others = Object.keys(b);
  let names = 0;
  for (const name of Object.keys(a)) {
    if (a[name] === undefined) continue;
    if ((others[names] !== name && !isOwnEnumerableKey(b, name)) || !isSameJsonValue(a[name], b[name]))
      return false;
    names++;
  }
  for (const name of others) if (b[name] !== undefined) names--;
  return names === 0;
}

/** Whether `Object.keys` lists a name. It does not list all own fields: a state has `spent` and its history besides. */
export const isOwnEnumerableKey = (object: object, name: string): boolean =>
  Object.prototype.propertyIsEnumerable.call(object, name);

const hasJson = (value: unknown): boolean =>
  typeof value === "object" && value !== null && "toJSON" in value && typeof value.toJSON === "function";

/** Compares values that choose their own JSON, as sets and lists of a state do. */
const isSameJson = (a: unknown, b: unknown): boolean =>
  isSameJsonValue(JSON.parse(JSON.stringify([a])), JSON.parse(JSON.stringify([b])));

/** Whether a value is an object whose JSON is made of its fields. */
function isRecord(value: unknown): value is { readonly [name: string]: unknown } {
  if (typeof value !== "object" || value === null || hasJson(value)) return false;
  return !Array.isArray(value) && !(value instanceof String || value instanceof Number);
}
