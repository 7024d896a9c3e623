import { expect, it } from "vitest";
import { sampleOf, scaled } from "../../../test/fixtures/tiers.ts";
import { agreeOn } from "./fixtures/agreement.ts";
import { abortingProgram, checkedProgram, formedProgram, program } from "./fixtures/programs.ts";

const SEED = 5;
/** Programs with more states than this are left out. The first test has lower limits, at which all outcomes still come. */
const MAX_STATES = 6000;

it.each(
  sampleOf(
    [
      ["with all operations", program, 200, 1000],
      ["with calling forms only", formedProgram, 100, 1000],
      ["that look at each failure", checkedProgram, 134, 2500],
    ] as const,
    1,
  ),
)(
  "theorems get the same verdicts as with full ADO trees and histories, on random programs %s",
  async (_, kind, count, maxStates) => {
    const seen = await agreeOn(scaled(count), maxStates, kind, SEED);
    for (const kind of ["implements", "always", "never", "sometimes", "returns"]) {
      expect(seen[`${kind} holds`]).toBeGreaterThan(0);
      expect(seen[`${kind} violated`]).toBeGreaterThan(0);
    }
  },
);

it("theorems get the same verdicts as with full ADO trees and histories, on programs that abort", async () => {
  const seen = await agreeOn(scaled(50), MAX_STATES, abortingProgram, SEED);
  expect(seen["implements holds"]).toBeGreaterThan(0);
  expect(seen["implements violated"]).toBeGreaterThan(0);
});
