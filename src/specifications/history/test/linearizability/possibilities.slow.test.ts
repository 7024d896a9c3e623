import { it } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { comparePossibilities } from "../fixtures/possibilities.ts";

it("Of many random histories, possibilities are left exactly of those with a linearization", () => {
  comparePossibilities(scaled(1250));
});
