import { expect, test } from "vitest";
import { sliced } from "../../../test/fixtures/length.ts";
import { compareAnswers } from "../fixtures/times-that-matter.ts";

test("many searches without what no client can tell answer as those of everything, after as many steps", () => {
  expect(Math.min(...Object.values(compareAnswers(sliced(300))))).toBeGreaterThan(sliced(25));
});
