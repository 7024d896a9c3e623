/** Compares answers leaf by leaf, to tell which of two is closer to the recorded one. */

import { isList, type Value } from "../operations/value.ts";

/** A number, text, truth value or null inside an answer; `undefined` where the answer has none. */
export type ResultLeafValue = Exclude<Value, object> | undefined;

/** A leaf in which two answers differ. */
export interface ResultLeafChange {
  readonly path: readonly string[];
  readonly before: ResultLeafValue;
  readonly after: ResultLeafValue;
}

type Parts = Readonly<Record<string, Value | undefined>>;

/** The leaves in which two answers differ. A list counts as a map from its indices. */
export function changedResultLeaves(before: Value, after: Value): ResultLeafChange[] {
  const changes: ResultLeafChange[] = [];
  const compare = (one: Value | undefined, other: Value | undefined, path: readonly string[]): void => {
    if (leafOf(one) !== leafOf(other)) changes.push({ path, before: leafOf(one), after: leafOf(other) });
    const [these, those] = [partsOf(one), partsOf(other)];
    if (Array.isArray(these) && Array.isArray(those)) {
      for (let i = 0; i < these.length || i < those.length; i++)
        if (these[i] !== those[i]) compare(these[i], those[i], [...path, String(i)]);
      return;
    }
    for (const name of Object.keys(these))
      if (these[name] !== those[name]) compare(these[name], those[name], [...path, name]);
    for (const name of Object.keys(those))
      if (these[name] === undefined) compare(undefined, those[name], [...path, name]);
  };
  compare(before, after, []);
  return changes;
}

export function resultLeafAt(answer: Value, path: readonly string[]): ResultLeafValue {
  return leafOf(path.reduce<Value | undefined>((part, name) => partsOf(part)[name], answer));
}

/** Whether a change arrives at `wanted`, or makes a text a longer beginning of it. */
export function doesChangeYieldWantedResult(
  { before, after }: ResultLeafChange,
  wanted: ResultLeafValue,
): boolean {
  if (typeof after !== "string" || typeof wanted !== "string") return after === wanted;
  return after === wanted || (wanted.startsWith(after) && after.startsWith(String(before ?? "")));
}

/** Whether a change arrives at `wanted`, or brings a number closer to it. */
export function doesChangeApproachWantedResult(change: ResultLeafChange, wanted: ResultLeafValue): boolean {
  const { before, after } = change;
  if (typeof before !== "number" || typeof after !== "number" || typeof wanted !== "number")
    return doesChangeYieldWantedResult(change, wanted);
  return Math.abs(after - wanted) < Math.abs(before - wanted);
}

const leafOf = (value: Value | undefined): ResultLeafValue =>
  typeof value === "object" && value !== null ? undefined : value;

const NO_PARTS: Parts = Object.create(null);
const rowsByKey = new WeakMap<object, Parts>();

function partsOf(value: Value | undefined): Parts {
  if (typeof value !== "object" || value === null) return NO_PARTS;
  if (!isList(value) || keyOfRow(value[0]) === undefined) return value as Parts;
  if (!rowsByKey.has(value)) rowsByKey.set(value, indexRows(value));
  return rowsByKey.get(value)!;
}

/**
 * A list of rows, such as pairs of key and value, by the first member of each, so that a new row does not shift the others. Each
 * row has the key of its predecessor with it. A list whose rows have no distinct keys stays as it is.
 */
function indexRows(rows: readonly Value[]): Parts {
  const parts: Record<string, Value> = Object.create(null);
  let previous = "";
  for (const row of rows) {
    const key = keyOfRow(row);
    if (key === undefined || key in parts) return rows as unknown as Parts;
    parts[key] = { previous, row };
    previous = key;
  }
  return parts;
}

function keyOfRow(row: Value | undefined): string | undefined {
  const first = typeof row === "object" && row !== null ? leafOf(Object.values(row)[0]) : undefined;
  return first === undefined ? undefined : String(first);
}
