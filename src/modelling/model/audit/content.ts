/**
 * Converts a part of the state, a value or plain data to canonical text. Equal things have the same text, whatever their
 * field order.
 */

import { iterableToArray, UNORDERED_COLLECTION_MARK } from "../../schema/drafts/collection.ts";
import { isHashConsed } from "../../schema/plain/hash-consing.ts";

/** Data that is nested deeper cannot be a value of a state, and may have cycles. */
const MAX_DEPTH = 8;

export function canonicalTextOf(thing: unknown, depth = 0): string {
  if (typeof thing === "string") return JSON.stringify(thing);
  if (typeof thing !== "object" || thing === null) return String(thing);
  if (isHashConsed(thing)) return canonicalTextOfValue(thing);
  return depth > MAX_DEPTH ? "…" : spell(thing, depth);
}

const ofValues = new WeakMap<object, string>();

/** The content of an immutable value whose content was asked for before; otherwise `undefined`. */
export const cachedCanonicalText = (thing: object): string | undefined => ofValues.get(thing);

/** The content of an immutable value. Its text is made once. */
export function canonicalTextOfValue(value: object): string {
  const content = ofValues.get(value) ?? spell(value, 0);
  ofValues.set(value, content);
  return content;
}

function spell(thing: object, depth: number): string {
  const inner = (part: unknown): string => canonicalTextOf(part, depth + 1);
  if (Array.isArray(thing) || ("$path" in thing && Symbol.iterator in thing)) {
    const elements = iterableToArray(thing as Iterable<unknown>).map(inner);
    return `[${UNORDERED_COLLECTION_MARK in thing ? elements.sort() : elements}]`;
  }
  const names = Object.keys(thing).sort();
  return `{${names.map((name) => `${name}:${inner(thing[name as never])}`)}}`;
}
