/**
 * Checks that a value is pure JSON. Interned values are compared by their JSON text, in which other values would look
 * alike.
 */

import { isHashConsed } from "./hash-consing.ts";

/**
 * Returns the value itself, or a copy in which drafts are replaced by their current contents. A field that is
 * `undefined` counts as absent.
 * @throws TypeError naming the part of `value` that JSON cannot represent
 */
export function asJson<V>(value: V, path: string): V {
  return plain(value, path) as V;
}

function plain(value: unknown, path: string): unknown {
  if (value === null || typeof value === "string" || typeof value === "boolean") return value;
  if (typeof value === "number" && Number.isFinite(value)) return value;
  if (typeof value !== "object") throw refusal(value, path);
  if (isHashConsed(value)) return value;
  if ("$path" in value) return JSON.parse(JSON.stringify(value));
  if (Array.isArray(value)) {
    const items = Array.from(value, (item, i) => plain(item, `${path}[${i}]`));
    return items.every((item, i) => item === value[i]) ? value : items;
  }
  if (!isPlain(value)) throw refusal(value, path);
  let copy: { [name: string]: unknown } | undefined;
  for (const name of Object.keys(value)) {
    const field = value[name as never] as unknown;
    if (field === undefined) continue;
    const own = plain(field, `${path}.${name}`);
    if (own === field) continue;
    copy ??= { ...value };
    copy[name] = own;
  }
  return copy ?? value;
}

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
