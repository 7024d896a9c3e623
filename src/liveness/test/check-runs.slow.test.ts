import { expect, test } from "vitest";
import { compareRandomModels } from "./fixtures/agreement.ts";

test("400 random models have the verdicts of a plain search, and every loop replays", () => {
  const { held, forward, loops, rests } = compareRandomModels(400, 26);
  expect(Math.min(held, forward, loops, rests)).toBeGreaterThan(200);
});
