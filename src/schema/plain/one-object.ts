/**
 * Equal values are one object on a thread, whichever types they are of, so that `===` gives the same answer whatever the bounds
 * are. Values of small domains stay; those of large ones are given up now and then, when nobody holds one.
 */

/** Something that keeps values of a large domain by their codes. */
export interface Keeper {
  /** Gives up the values that were kept. */
  forget(): void;
}

/** Values of large domains that are kept before they are given up. */
const MOST_PASSING = 2 ** 18;
/** Likewise the characters of their keys, since values can be long. */
const MOST_CHARACTERS = 2 ** 24;

const lasting = new Map<string, object>();
const passing = new Map<string, object>();
/** A number for each such object, and one below 0 for others that stand in them. */
const numbers = new WeakMap<object, number>();
const keepers = new Set<WeakRef<Keeper>>();
/** The records that were met in JSON values, and when last. */
const untyped = new WeakMap<object, number>();
/** How often values were given up. */
let era = 0;
let count = 0;
let characters = 0;

/** Whether a value is such an object: of the elements and fields that types have, not of what models make themselves. */
export const isOneObject = (value: object): boolean => (numbers.get(value) ?? 0) > 0;

/** Has `keeper` forget along with all others. */
export function enrol(keeper: Keeper): void {
  keepers.add(new WeakRef(keeper));
}

/**
 * The object that all values equal to `value` are, which is frozen, and whose parts are such objects themselves. Fields in
 * another order make another value.
 */
export function oneObject<V>(value: V, isLasting: boolean): V {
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

/** The same for a JSON value that is frozen to its leaves, and for all that is in it. */
export function oneJsonValue(value: unknown, isLasting: boolean): unknown {
  if (typeof value !== "object" || value === null) return value === 0 ? 0 : value;
  if (!isLasting && untyped.get(value) === era) return value;
  const old = Array.isArray(value) ? [...value] : Object.values(value);
  const parts = old.map((part) => oneJsonValue(part, isLasting));
  const isReady = parts.every((part, i) => part !== undefined && Object.is(part, old[i]));
  const one = oneObject(isReady ? value : Object.freeze(withParts(value, parts)), isLasting);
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
  if (typeof value !== "object" || value === null) return JSON.stringify(value) ?? "undefined";
  if (!numbers.has(value)) numbers.set(value, -++count);
  return `#${numbers.get(value)}`;
}

/** Gives up values of large domains if there are many. To be called only when nobody holds a value of a state. */
export function forgetMany(): void {
  if (passing.size <= MOST_PASSING && characters <= MOST_CHARACTERS) return;
  era++;
  characters = 0;
  passing.clear();
  for (const keeper of keepers) {
    const kept = keeper.deref();
    if (kept === undefined) keepers.delete(keeper);
    else kept.forget();
  }
}
