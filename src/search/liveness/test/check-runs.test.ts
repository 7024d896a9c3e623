import { describe, expect, test } from "vitest";
import { compareRandomModels } from "./fixtures/agreement.ts";

describe("liveness properties", () => {
  test("have the verdicts of a plain search on random models, and every loop replays", async () => {
    const { held, forward, loops, rests } = await compareRandomModels(40, 25);
    expect(Math.min(held, forward, loops, rests)).toBeGreaterThan(20);
  });
});
