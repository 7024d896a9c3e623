import { describe, expect, test } from "vitest";
import { sliced } from "../../test/fixtures/length.ts";
import { compareOnRandomModels } from "./fixtures/order.ts";

describe("a search reduced by partial order", () => {
  test("decides many random models as the full one does, and most of those that can be smaller are", () => {
    expect(compareOnRandomModels(sliced(400, 12))).toBeGreaterThanOrEqual(sliced(20, 12));
  });
});
