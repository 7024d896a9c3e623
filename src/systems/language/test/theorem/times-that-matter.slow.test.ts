import { expect, test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { compareAnswers } from "../fixtures/times-that-matter.ts";

test("dropping the times that no client can observe keeps the results and depths of many searches", async () => {
  expect(Math.min(...Object.values(await compareAnswers(scaled(75))))).toBeGreaterThan(scaled(7));
});
