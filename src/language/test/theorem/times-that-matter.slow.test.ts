import { expect, test } from "vitest";
import { compareAnswers } from "../fixtures/times-that-matter.ts";

test("300 searches without what no client can tell answer as those of everything, after as many steps", () => {
  expect(Math.min(...Object.values(compareAnswers(300)))).toBeGreaterThan(25);
});
