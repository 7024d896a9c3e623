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

const lasting = new Map<string, object>();
const passing = new Map<string, object>();
/** A number for each such object, and one below 0 for others that stand in them. */
const numbers = new WeakMap<object, number>();
const keepers = new Set<WeakRef<Keeper>>();
let count = 0;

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
    ? `[${value.map(part).join()}]`
    : `{${Object.entries(value)
        .map(([name, field]) => `${name}:${part(field)}`)
        .join()}}`;
  const known = lasting.get(text) ?? passing.get(text);
  if (known === undefined) numbers.set(value, ++count);
  const one = known ?? value;
  (isLasting ? lasting : passing).set(text, one);
  return one as V;
}

function part(value: unknown): string {
  if (typeof value !== "object" || value === null) return JSON.stringify(value) ?? "undefined";
  if (!numbers.has(value)) numbers.set(value, -++count);
  return `#${numbers.get(value)}`;
}

/** Gives up values of large domains if there are many. To be called only when nobody holds a value of a state. */
export function forgetMany(): void {
  if (passing.size <= MOST_PASSING) return;
  passing.clear();
  for (const keeper of keepers) {
    const kept = keeper.deref();
    if (kept === undefined) keepers.delete(keeper);
    else kept.forget();
  }
}
