import { expect, test } from "vitest";
import { isLong, sliced } from "../../../test/fixtures/length.ts";
import { compareOnRandomModels } from "../fixtures/dead.ts";

test("random models get the same verdicts, lengths of traces and views when dead values are reset", () => {
  const models = sliced(1000, 20);
  const { smaller, restarted } = compareOnRandomModels(models);
  expect(smaller).toBeGreaterThan(models / 4);
  // One model in six restarts, which a slice shows only roughly.
  expect(restarted).toBeGreaterThan(isLong ? models / 10 : 0);
});
