import { expect, it } from "vitest";
import { isLong, sliced, sliceOf } from "../../test/fixtures/length.ts";
import { agreeOn } from "./fixtures/agreement.ts";
import { abortingProgram, checkedProgram, formedProgram, program } from "./fixtures/programs.ts";

const SEED = 5;
/** Programs with more states than this are left out. A slice has a lower limit, at which all outcomes still come. */
const MAX_STATES = 6000;

it.each(
  sliceOf([
    ["with all operations", program, 1200, 6, 1000],
    ["with calling forms only", formedProgram, 400, 4, 1000],
    ["that look at each failure", checkedProgram, 400, 3, 2500],
  ] as const),
)(
  "the models of theorems decide many random programs %s as whole trees and whole histories do",
  (_, kind, count, slices, statesInSlice) => {
    const seen = agreeOn(sliced(count, slices), isLong ? MAX_STATES : statesInSlice, kind, SEED);
    // In the long run, the rarest outcome comes about a dozen times.
    for (const kind of ["implements", "always", "never", "sometimes", "returns"]) {
      expect(seen[`${kind} holds`]).toBeGreaterThan(0);
      expect(seen[`${kind} violated`]).toBeGreaterThan(0);
    }
  },
);

it("the models of theorems decide random programs that abort as whole trees and whole histories do", () => {
  const seen = agreeOn(sliced(200, 4), MAX_STATES, abortingProgram, SEED);
  expect(seen["implements holds"]).toBeGreaterThan(0);
  expect(seen["implements violated"]).toBeGreaterThan(0);
});
