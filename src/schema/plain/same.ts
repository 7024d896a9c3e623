/** Tests whether two plain values have the same JSON text, mostly without serializing them. */

import { sharedStart } from "./shared-list.ts";

export function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (Number.isFinite(a) && Number.isFinite(b)) return false;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && isSameFrom(sharedStart(a, b), a, b);
  if (!isRecord(a) || !isRecord(b)) return JSON.stringify([a]) === JSON.stringify([b]);
  const names = Object.keys(a);
  const others = Object.keys(b);
  if (names.length !== others.length || names.some((name, i) => name !== others[i]))
    return JSON.stringify(a) === JSON.stringify(b);
  return names.every((name) => isSame(a[name], b[name]));
}

function isSameFrom(start: number, a: readonly unknown[], b: readonly unknown[]): boolean {
  for (let i = start; i < a.length; i++) if (!isSame(a[i], b[i])) return false;
  return true;
}

/** Whether a value is an object whose JSON is made of its fields. */
function isRecord(value: unknown): value is { readonly [name: string]: unknown } {
  if (typeof value !== "object" || value === null || "toJSON" in value) return false;
  return !Array.isArray(value) && !(value instanceof String || value instanceof Number);
}
