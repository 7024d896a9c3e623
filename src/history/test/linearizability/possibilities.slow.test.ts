import { it } from "vitest";
import { sliced } from "../../../test/fixtures/length.ts";
import { comparePossibilities } from "../fixtures/possibilities.ts";

it("Of many random histories, possibilities are left exactly of those with a linearization", () => {
  comparePossibilities(sliced(5000));
});
