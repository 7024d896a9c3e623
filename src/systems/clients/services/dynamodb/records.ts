/** Objects whose names come from a client, so that `__proto__` and `constructor` are names like any other. */

export type Named<T> = { readonly [name: string]: T };

export function isRecord(value: unknown): value is Named<unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function ownValue<T>(record: Named<T> | undefined, name: string): T | undefined {
  return record !== undefined && Object.hasOwn(record, name) ? record[name] : undefined;
}

/** An object whose JSON does not depend on the order of `entries`. It leaves out those that are `undefined`. */
export function sortedRecord<T>(entries: Iterable<readonly [string, T | undefined]>): Named<T> {
  const defined = [...entries].filter((entry): entry is [string, T] => entry[1] !== undefined);
  return Object.fromEntries(defined.sort(([a], [b]) => (a < b ? -1 : Number(a > b))));
}

/** Maps the values of an object into a {@link sortedRecord}. */
export function mapRecord<T, U>(record: Named<T>, map: (value: T, name: string) => U | undefined): Named<U> {
  return sortedRecord(Object.entries(record).map(([name, value]) => [name, map(value, name)]));
}
