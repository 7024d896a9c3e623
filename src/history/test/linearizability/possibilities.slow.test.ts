import { it } from "vitest";
import { comparePossibilities } from "../fixtures/possibilities.ts";

it("Of many random histories, possibilities are left exactly of those with a linearization", () => {
  comparePossibilities(5000);
});
