import { expect, test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { compareWithManyTimes } from "../fixtures/any-times.ts";

test("random programs reach the same states with unbounded logical times as with a large bound", async () => {
  const runs = scaled(60);
  expect(await compareWithManyTimes(runs)).toBeGreaterThan(runs / 5);
});
