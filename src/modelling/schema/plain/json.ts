/**
 * Checks that a value is pure JSON. Interned values are compared by their JSON text, in which other values would look
 * alike.
 */

import { isHashConsed } from "./hash-consing.ts";

/**
 * Returns the value itself, or a copy in which drafts are replaced by their current contents. A field that is
 * `undefined` counts as absent. In an array of the state, the items before its first index become `null`.
 * @throws TypeError naming the part of `value` that JSON cannot represent
 */
export function toPlainJsonValue<V>(value: V, path: string): V {
  return plain(value, path) as V;
}

function plain(value: unknown, path: string): unknown {
  if (isJsonPrimitive(value)) return value;
  if (typeof value !== "object" || value === null) throw refusal(value, path);
  if (isHashConsed(value)) return value;
  if ("$path" in value) return JSON.parse(JSON.stringify(value));
  if (Array.isArray(value)) return plainItems(value, path);
  if (!isPlain(value)) throw refusal(value, path);
  let copy: { [name: string]: unknown } | undefined;
  for (const name of Object.keys(value)) {
    const field = value[name as never] as unknown;
    if (field === undefined || isJsonPrimitive(field)) continue;
    const own = plain(field, `${path}.${name}`);
    if (own === field) continue;
    copy ??= { ...value };
    copy[name] = own;
  }
  return copy ?? value;
}

function plainItems(items: readonly unknown[], path: string): unknown {
  let copy: unknown[] | undefined;
  for (let i = 0; i < items.length; i++) {
    const item = items[i];
    if (isJsonPrimitive(item)) continue;
    if (item === undefined && areRows(items)) return JSON.parse(JSON.stringify(items));
    const own = plain(item, `${path}[${i}]`);
    if (own === item) continue;
    copy ??= Array.from(items);
    copy[i] = own;
  }
  return copy ?? items;
}

/** Whether an array is like one of places whose indices begin above 0. Packed ones have no `$path` to tell them by. */
function areRows(items: readonly unknown[]): boolean {
  const first = items.findIndex((item) => item !== undefined);
  const isPart = (item: unknown): boolean =>
    typeof item === "object" && item !== null && ("$path" in item || (Array.isArray(item) && areRows(item)));
  return first >= 0 && items.slice(first).every(isPart);
}

/** Whether a value is JSON without parts. */
export const isJsonPrimitive = (value: unknown): boolean =>
  value === null || typeof value === "string" || typeof value === "boolean" || Number.isFinite(value);

function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

function refusal(value: unknown, path: string): TypeError {
  return new TypeError(
    `${path} is ${nameOf(value)}: make it of numbers, texts, true, false, null, and lists and plain objects of them`,
  );
}

function nameOf(value: unknown): string {
  if (typeof value !== "object") return typeof value === "number" ? String(value) : typeof value;
  const name: unknown = Object.getPrototypeOf(value).constructor?.name;
  return ["Map", "Set", "Date", "Promise"].includes(String(name)) ? `a ${name}` : "no plain object";
}
