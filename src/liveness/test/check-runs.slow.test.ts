import { expect, test } from "vitest";
import { sliced } from "../../test/fixtures/length.ts";
import { compareRandomModels } from "./fixtures/agreement.ts";

test("many random models have the verdicts of a plain search, and every loop replays", () => {
  const { held, forward, loops, rests } = compareRandomModels(sliced(400), 26);
  expect(Math.min(held, forward, loops, rests)).toBeGreaterThan(sliced(200));
});
