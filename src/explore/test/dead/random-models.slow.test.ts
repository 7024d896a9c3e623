import { expect, test } from "vitest";
import { sliced } from "../../../test/fixtures/length.ts";
import { compareOnRandomModels } from "../fixtures/dead.ts";

test("random models get the same verdicts, lengths of traces and views when dead values are reset", () => {
  const models = sliced(1000, 20);
  const { smaller, restarted } = compareOnRandomModels(models);
  expect(smaller).toBeGreaterThan(models / 4);
  expect(restarted).toBeGreaterThan(models / 10);
});
