import { expect, test } from "vitest";
import { isLong, scaled } from "../../../../test/fixtures/tiers.ts";
import { compareOnRandomModels } from "../fixtures/dead.ts";

test("random models get the same verdicts, lengths of traces and views when dead values are reset", async () => {
  const models = scaled(30);
  const { smaller, restarted } = await compareOnRandomModels(models);
  expect(smaller).toBeGreaterThan(models / 4);
  // One model in six restarts, which few models show only roughly.
  expect(restarted).toBeGreaterThan(isLong ? models / 10 : 0);
});
