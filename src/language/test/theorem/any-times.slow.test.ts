import { expect, test } from "vitest";
import { isLong } from "../../../test/fixtures/length.ts";
import { compareWithManyTimes } from "../fixtures/any-times.ts";

test("without times, random programs reach exactly what they reach with many", () => {
  const runs = isLong ? 600 : 60;
  expect(compareWithManyTimes(runs)).toBeGreaterThan(runs / 5);
});
