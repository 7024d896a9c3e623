import { expect, test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { compareWithSearch, KINDS } from "../fixtures/collections.ts";

test.each(KINDS)("the monitor of a %s agrees with the search on many more histories", (kind) => {
  const runs = scaled(4000);
  expect(compareWithSearch(kind, runs, 10_000).undecided).toBeLessThan(runs / 500);
});
