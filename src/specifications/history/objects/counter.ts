/** The sequential specification of a counter, with exact integer arithmetic. */

import { parseExactInteger } from "../formats/text-cursor.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { canonicalText, type Value } from "../operations/value.ts";

type Integer = number | bigint;

/** A whole number of any size to which others are added. */
export function sequentialCounterObject(initial: Value = 0): SequentialObject<Integer> {
  if (!isInteger(initial)) throw new RangeError("a counter begins with a whole number");
  return {
    initial,
    apply(count, method, [given = 1]) {
      if (method === "read") return [count, count];
      if (!isInteger(given)) throw new RangeError(`${canonicalText(given)} is no whole number`);
      if (method === "add" || method === "increment") return [addIntegers(count, given), null];
      if (method === "subtract" || method === "decrement") return [addIntegers(count, -given), null];
      throw new RangeError(
        `a counter has no ${method}; it has read(), add(number), subtract(number), increment() and decrement()`,
      );
    },
    key: String,
    isReadOnly: ({ method }) => method === "read",
  };
}

export function isInteger(value: Value): value is Integer {
  return typeof value === "bigint" || Number.isSafeInteger(value);
}

/** Exactly, whatever the size. */
export function addIntegers(a: Integer, b: Integer): Integer {
  if (typeof a === "number" && typeof b === "number" && Number.isSafeInteger(a + b)) return a + b;
  return parseExactInteger(String(BigInt(a) + BigInt(b)));
}
