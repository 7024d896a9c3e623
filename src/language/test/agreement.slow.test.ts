import { expect, it } from "vitest";
import { sliced } from "../../test/fixtures/length.ts";
import { agreeOn } from "./fixtures/agreement.ts";
import { checkedProgram, formedProgram, program } from "./fixtures/programs.ts";

const SEED = 5;

it.each([
  ["with all operations", program, 1200],
  ["with calling forms only", formedProgram, 400],
  ["that look at each failure", checkedProgram, 400],
])(
  "the models of theorems decide many random programs %s as whole trees and whole histories do",
  (_, kind, count) => {
    const seen = agreeOn(sliced(count), 6000, kind, SEED);
    // In the long run, the rarest outcome comes about a dozen times.
    for (const kind of ["implements", "always", "never", "sometimes", "returns"]) {
      expect(seen[`${kind} holds`]).toBeGreaterThan(0);
      expect(seen[`${kind} violated`]).toBeGreaterThan(0);
    }
  },
);
