import { expect, test } from "vitest";
import type { Known } from "../src/validate/mapping.ts";
import { elected, filledIn, methods } from "./test-silent-leader.ts";

// The next leader learns of a method that nobody but the old one has stored, some events ago.
test("The log of a silent leader is explained where it was killed before it told its last method, and not where there is none", () => {
  const invoke = { action: "invoke", with: { ballot: 1 } };
  const log = (length: number, ...last: Known[]) => [
    ...elected(1, 0),
    ...methods,
    ...last,
    ...elected(2, length),
  ];
  expect(filledIn(log(31, invoke))).toMatchObject({ verdict: "explained", filled: 31 });
  expect(filledIn(log(31))).toMatchObject({ verdict: "explained", filled: 32 });
  expect(filledIn(log(29), { fill: 2 }).verdict).toBe("not explained");
});
