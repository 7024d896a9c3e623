/** Words values and their changes briefly, for the one line that a trace gives to a call. */

import {
  isValueOfKind,
  lookUpMapEntry,
  printValueWithRecordFormat,
  sameValue,
  type Value,
} from "../compile/values.ts";

/** A value with its records written like calls, without the names of their fields: `Id(1, 2)`. */
export const printValueBriefly = (value: Value): string =>
  printValueWithRecordFormat(
    value,
    (name, fields) => `${name}(${fields.map(([, text]) => text).join(", ")})`,
  );

export const printCallBriefly = (name: string, given: readonly Value[]): string =>
  `${name}(${given.map(printValueBriefly).join(", ")})`;

/** A change whose two values together are longer than this shows only the new one. */
const MAX_CHANGE_LENGTH = 24;

/** The changes from one value to another, each as `path: before → after`. A map has one for each entry that changes. */
export function describeValueChanges(path: string, [before, after]: readonly [Value, Value]): string[] {
  if (sameValue(before, after)) return [];
  if (
    isValueOfKind(before, "map") &&
    isValueOfKind(after, "map") &&
    before.entries.every(([key]) => lookUpMapEntry(after, key) !== undefined)
  )
    return after.entries.flatMap(([key, value]) => {
      const place = `${path}[${printValueBriefly(key)}]`;
      const old = lookUpMapEntry(before, key);
      return old === undefined
        ? `${place} → ${printValueBriefly(value)}`
        : describeValueChanges(place, [old, value]);
    });
  const both = `${printValueBriefly(before)} → ${printValueBriefly(after)}`;
  return [both.length <= MAX_CHANGE_LENGTH ? `${path}: ${both}` : `${path} → ${printValueBriefly(after)}`];
}
