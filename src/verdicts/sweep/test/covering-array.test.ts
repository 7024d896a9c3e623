import { expect, test } from "vitest";
import { coveringArray } from "../covering-array.ts";

const numbers = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

test.for(numbers(37).slice(2))("a covering array of %i factors has each pair in all four ways", (count) => {
  const rows = coveringArray(numbers(count));
  for (const one of numbers(count))
    for (const other of numbers(one))
      expect(new Set(rows.map((row) => `${row.includes(one)} ${row.includes(other)}`)).size).toBe(4);
});

test("a covering array has the fewest possible rows, and its first row is empty", () => {
  const arrays = [0, 1, 3, 4, 10, 11, 35, 36].map((count) => coveringArray(numbers(count)));
  expect(arrays.map((rows) => rows.length)).toEqual([1, 2, 4, 5, 6, 7, 8, 9]);
  expect(arrays.flatMap(([first]) => first)).toEqual([]);
});
