import { expect, test } from "vitest";
import { diskHolding } from "../../explore/test/fixtures/disk.ts";
import { compareRandomModels } from "./fixtures/agreement.ts";

test("liveness checks of states on disk give the verdicts of a plain search", async () => {
  const seen = await compareRandomModels(60, 27, diskHolding(2));
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(0);
});
