import { describe, expect, test } from "vitest";
import { compareOnRandomModels } from "./test-order.ts";

describe("a search reduced by partial order", () => {
  test("decides 400 random models as the full one does, and most of those that can be smaller are", () => {
    expect(compareOnRandomModels(400)).toBeGreaterThanOrEqual(20);
  });
});
