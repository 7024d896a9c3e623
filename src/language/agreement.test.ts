import { expect, it } from "vitest";
import { agreeOn } from "./test-agreement.ts";
import { formedProgram, program } from "./test-programs.ts";

/** So few programs come to every verdict only if they are chosen. */
const SEED = 5;

it("the model of a theorem decides random programs as whole trees and whole histories do", () => {
  const seen = agreeOn(15, 1500, program, SEED);
  expect(seen["implements holds"]).toBeGreaterThan(0);
  expect(seen["implements violated"]).toBeGreaterThan(0);
});

it("and those that have calling forms only, in which pulls skip no time", () => {
  const seen = agreeOn(8, 1500, formedProgram, SEED);
  expect(Object.keys(seen).length).toBeGreaterThan(2);
});
