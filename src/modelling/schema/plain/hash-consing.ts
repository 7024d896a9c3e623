/**
 * Hash-consing: on each thread, equal values are the same object whatever their types, so the result of `===` does not
 * depend on the bounds. Values of small domains are kept for good. Those of large domains are evicted now and then, at
 * times when no code holds one.
 */

/** A cache of the values of a large domain, by code. */
export interface ValueCache {
  /** Clears the cache. */
  forget(): void;
}

/** How many values of large domains are kept before they are evicted. */
const MAX_PASSING = 2 ** 18;
/** The same limit for the total length of their keys, since values can be long. */
const MAX_CHARACTERS = 2 ** 24;

const lasting = new Map<string, object>();
const passing = new Map<string, object>();
/** A positive id for each canonical object, and a negative one for other objects nested in them. */
const numbers = new WeakMap<object, number>();
const caches = new Set<WeakRef<ValueCache>>();
/** The records that occurred in JSON values, with the era in which each was last seen. */
const untyped = new WeakMap<object, number>();
/** How many evictions there have been. */
let era = 0;
let count = 0;
let characters = 0;

/** Whether an object is canonical. The values that types produce are; objects that a model builds itself are not. */
export const isHashConsed = (value: object): boolean => (numbers.get(value) ?? 0) > 0;

/** Registers a cache to be cleared at each eviction. */
export function registerCache(cache: ValueCache): void {
  caches.add(new WeakRef(cache));
}

/**
 * The canonical object for all values equal to `value`, which must be frozen and have canonical parts. Objects whose
 * fields are in different orders count as different.
 */
export function hashCons<V>(value: V, isLasting: boolean): V {
  if (typeof value !== "object" || value === null) return value;
  const text = Array.isArray(value)
    ? `[${[...value].map(part).join()}]`
    : `{${Object.entries(value)
        .map(([name, field]) => `${JSON.stringify(name)}:${part(field)}`)
        .join()}}`;
  const known = lasting.get(text) ?? passing.get(text);
  if (known === undefined) numbers.set(value, ++count);
  if (known === undefined && !isLasting) characters += text.length;
  const one = known ?? value;
  (isLasting ? lasting : passing).set(text, one);
  return one as V;
}

/** Saves a canonical value and its parts from eviction, because a model may keep it. */
export function pinHashConsedValue(value: unknown): void {
  if (typeof value !== "object" || value === null || !isHashConsed(value)) return;
  Object.values(value).forEach(pinHashConsedValue);
  hashCons(value, true);
}

/** Hash-conses a deeply frozen JSON value and all its parts. */
export function hashConsJson(value: unknown, isLasting: boolean): unknown {
  if (typeof value !== "object" || value === null) return value === 0 ? 0 : value;
  if (!isLasting && untyped.get(value) === era) return value;
  const old = Array.isArray(value) ? [...value] : Object.values(value);
  const parts = old.map((part) => hashConsJson(part, isLasting));
  const isReady = parts.every((part, i) => part !== undefined && Object.is(part, old[i]));
  const one = hashCons(isReady ? value : Object.freeze(withParts(value, parts)), isLasting);
  if (!Array.isArray(one)) untyped.set(one, era);
  return one;
}

function withParts(value: object, parts: unknown[]): object {
  if (Array.isArray(value)) return parts;
  const fields = Object.keys(value).map((name, i) => [name, parts[i]]);
  return Object.fromEntries(fields.filter(([, part]) => part !== undefined));
}

/** Whether an object may lack fields that a model asks for: no type lists the fields of a JSON value. */
export const hasOptionalFields = (value: object): boolean => untyped.has(value);

function part(value: unknown): string {
  if (Number.isFinite(value)) return String(value);
  if (typeof value !== "object" || value === null) return JSON.stringify(value) ?? "undefined";
  if (!numbers.has(value)) numbers.set(value, -++count);
  return `#${numbers.get(value)}`;
}

/** Evicts the values of large domains if there are too many. Call it only when no code holds a value of a state. */
export function evictHashConsedIfFull(): void {
  if (passing.size <= MAX_PASSING && characters <= MAX_CHARACTERS) return;
  era++;
  characters = 0;
  passing.clear();
  for (const cache of caches) {
    const kept = cache.deref();
    if (kept === undefined) caches.delete(cache);
    else kept.forget();
  }
}
