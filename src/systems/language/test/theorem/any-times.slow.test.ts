import { expect, test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { compareWithManyTimes } from "../fixtures/any-times.ts";

test("without a bound on times, random programs reach exactly what they reach with many times", () => {
  const runs = scaled(60);
  expect(compareWithManyTimes(runs)).toBeGreaterThan(runs / 5);
});
