import { it } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { comparePossibilities } from "../fixtures/possibilities.ts";

it("in many random histories, possibilities remain exactly if there is a linearization", async () => {
  await comparePossibilities(scaled(1250));
});
