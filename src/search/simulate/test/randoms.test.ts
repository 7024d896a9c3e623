import { expect, test } from "vitest";
import { randomsOfRuns } from "../randoms.ts";
import { nextFraction } from "../strategy.ts";

test("a seed gives the numbers that it gave in the releases, which took them from fast-check 4", () => {
  expect(Array.from(randomsOfRuns(7).take(3), nextFraction)).toEqual([
    0.8406505184183705, 0.937780765776069, 0.09919329307456282,
  ]);
});
