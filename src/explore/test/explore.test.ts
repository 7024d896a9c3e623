import { expect, test } from "vitest";
import { counters, type Draft, run } from "./fixtures/counters.ts";
import { describePackedSearches } from "./fixtures/packed-search.ts";

describePackedSearches(4);

test("A test that takes more than the state keeps the defaults of the rest", () => {
  const isBelow = ({ x }: Draft, most = 9): boolean => x < most;
  const { violations } = run(counters(({ always }) => ({ properties: { low: always(isBelow) } })));
  expect(violations.map(({ depth }) => depth)).toEqual([9]);
});
