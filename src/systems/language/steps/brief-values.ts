/** Words values and their changes briefly, for the one line that a trace gives to a call. */

import { entryOf, isKind, printWith, sameValue, type Value } from "../compile/values.ts";

/** A value with its records written like calls, without the names of their fields: `Id(1, 2)`. */
export const briefValue = (value: Value): string =>
  printWith(value, (name, fields) => `${name}(${fields.map(([, text]) => text).join(", ")})`);

export const briefCall = (name: string, given: readonly Value[]): string =>
  `${name}(${given.map(briefValue).join(", ")})`;

/** A change whose two values together are longer than this shows only the new one. */
const MAX_CHANGE_LENGTH = 24;

/** The changes from one value to another, each as `path: before → after`. A map has one for each entry that changes. */
export function changeWords(path: string, [before, after]: readonly [Value, Value]): string[] {
  if (sameValue(before, after)) return [];
  if (
    isKind(before, "map") &&
    isKind(after, "map") &&
    before.entries.every(([key]) => entryOf(after, key) !== undefined)
  )
    return after.entries.flatMap(([key, value]) => {
      const place = `${path}[${briefValue(key)}]`;
      const old = entryOf(before, key);
      return old === undefined ? `${place} → ${briefValue(value)}` : changeWords(place, [old, value]);
    });
  const both = `${briefValue(before)} → ${briefValue(after)}`;
  return [both.length <= MAX_CHANGE_LENGTH ? `${path}: ${both}` : `${path} → ${briefValue(after)}`];
}
