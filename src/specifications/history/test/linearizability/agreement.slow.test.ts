import { test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { compareWithForce, objects } from "../fixtures/agreement.ts";

test.each(objects)("the checker agrees with brute force on many small histories of $name", async (one) => {
  await compareWithForce(one, scaled(1250));
});
