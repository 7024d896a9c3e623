import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type BoundsPoint, extrapolateGrowth } from "../growth.ts";

/** Knows a count at all points but those that are not below `target`. */
const below =
  (target: BoundsPoint, count: (point: BoundsPoint) => number) =>
  (point: BoundsPoint): number | undefined =>
    point.join() === target.join() ? undefined : count(point);

describe("an extrapolation", () => {
  test("is exact for a product of geometric series", async () => {
    const ratios = fc.array(fc.double({ min: 1.5, max: 14, noNaN: true }), { minLength: 1, maxLength: 3 });
    const property = fc.property(ratios, fc.integer({ min: 2, max: 4 }), (ratio, size) => {
      const target = ratio.map(() => size);
      const count = (point: BoundsPoint): number =>
        point.reduce((product, value, i) => product * ratio[i]! ** value, 7);
      const found = extrapolateGrowth(target, below(target, count))!;
      expect(found / count(target)).toBeCloseTo(1, 6);
    });
    await fc.assert(property);
  });

  test("follows a ratio that changes", () => {
    // The states of two-phase commit with 3 to 7 participants, and with 8.
    const states = new Map([3, 4, 5, 6, 7].map((n, i) => [n, [288, 1_568, 8_832, 50_816, 296_448][i]!]));
    const found = extrapolateGrowth([8], ([n]) => states.get(n!))!;
    expect(found / 1_745_408).toBeCloseTo(1, 1);
  });

  test("reaches a bound that is several steps beyond the known counts", () => {
    const known = ([n]: BoundsPoint): number | undefined => (n! <= 3 ? 10 ** n! : undefined);
    expect(extrapolateGrowth([6], known)).toBeCloseTo(10 ** 6, 0);
  });

  test("says nothing where too little is known", () => {
    expect(extrapolateGrowth([3], () => undefined)).toBeUndefined();
    expect(extrapolateGrowth([3], ([n]) => (n === 1 ? 5 : undefined))).toBeUndefined();
    expect(extrapolateGrowth([], () => undefined)).toBeUndefined();
  });

  test("says nothing about a distant point, or if its estimates disagree widely", () => {
    const known = ([n]: BoundsPoint): number | undefined => (n! <= 3 ? 10 ** n! : undefined);
    expect(extrapolateGrowth([7], known)).toBeDefined();
    expect(extrapolateGrowth([8], known)).toBeUndefined();
    expect(extrapolateGrowth([5], ([n]) => [1, 10 ** 4, 10 ** 9][n!])).toBeUndefined();
    const wild = new Map(Object.entries({ "0,2": 1, "1,2": 10 ** 5, "2,0": 10 ** 6, "2,1": 10 ** 6 }));
    expect(extrapolateGrowth([2, 2], (at) => wild.get(at.join()))).toBeUndefined();
  });

  test("raises all bounds together if counts are known only where the bounds are equal", () => {
    const known = ([a, b]: BoundsPoint): number | undefined => (a === b && a! < 4 ? 3 ** a! : undefined);
    expect(extrapolateGrowth([4, 4], known)).toBeCloseTo(81, 6);
  });
});
