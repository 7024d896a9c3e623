import * as fc from "fast-check";
import { expect, test } from "vitest";
import { NumberSorter } from "../../plain/number-sorter.ts";

test("A number sorter sorts as the built-in function does, whatever it has sorted before", async () => {
  const compare = (a: number, b: number): number => (a % 7) - (b % 7) || b - a;
  const sorter = new NumberSorter(compare);
  const lists = fc.array(fc.oneof(fc.nat({ max: 9 }), fc.nat({ max: 2 ** 22 })), { maxLength: 12 });
  const property = fc.property(lists, (numbers) => {
    const expected = numbers.toSorted(compare);
    expect([sorter.of(numbers), sorter.of(numbers)]).toEqual([expected, expected]);
  });
  await fc.assert(property, { numRuns: 1000 });
});
