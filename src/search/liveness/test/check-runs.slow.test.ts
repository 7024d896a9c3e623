import { expect, test } from "vitest";
import { scaled } from "../../../test/fixtures/tiers.ts";
import { compareRandomModels } from "./fixtures/agreement.ts";

test("liveness gets the verdicts of a plain search on many random models, and every loop replays", async () => {
  const { held, forward, loops, rests } = await compareRandomModels(scaled(100), 26);
  expect(Math.min(held, forward, loops, rests)).toBeGreaterThan(scaled(50));
});
