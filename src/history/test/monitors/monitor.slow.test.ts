import { expect, test } from "vitest";
import { sliced } from "../../../test/fixtures/length.ts";
import { compareWithSearch, KINDS } from "../fixtures/collections.ts";

test.each(KINDS)("the monitor of a %s agrees with the search on many more histories", (kind) => {
  const runs = sliced(40_000, 10);
  expect(compareWithSearch(kind, runs, 10_000).undecided).toBeLessThan(runs / 500);
});
