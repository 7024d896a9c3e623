import { expect, test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { compareAnswers } from "../fixtures/times-that-matter.ts";

test("many searches without what no client can tell answer as those of everything, after as many steps", () => {
  expect(Math.min(...Object.values(compareAnswers(scaled(75))))).toBeGreaterThan(scaled(7));
});
