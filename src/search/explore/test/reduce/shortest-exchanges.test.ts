import * as fc from "fast-check";
import { describe, expect } from "vitest";
import { testForAll } from "../../../../test/fixtures/for-all.ts";
import { shortestEquivalentSwaps } from "../../reduce/shortest-exchanges.ts";

const groups = [
  { sort: "a", first: 0, size: 4 },
  { sort: "b", first: 1, size: 3 },
];
/** Of the first group three exchanges, then two of the second. */
const exchanges = fc.array(fc.nat({ max: 4 }), { maxLength: 40 });

/** Where some exchanges put the things of both groups. */
function orderAfter(all: readonly number[]): string {
  const things = [..."abcdwxy"];
  for (const exchange of all) {
    const at = exchange < 3 ? exchange : exchange + 1;
    [things[at], things[at + 1]] = [things[at + 1]!, things[at]!];
  }
  return things.join("");
}

describe("swaps of neighbouring ids", () => {
  testForAll([exchanges])("are shortened to a few swaps that give the same order", (all) => {
    const few = shortestEquivalentSwaps(all, groups);
    expect(orderAfter(few)).toBe(orderAfter(all));
    expect(few.length).toBeLessThanOrEqual(Math.min(all.length, 6 + 3));
  });
});
