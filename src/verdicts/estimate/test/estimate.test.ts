import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { loadModel } from "../../../modelling/model/load.ts";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { range } from "../../../modelling/schema/schema.ts";
import { commit } from "../../../search/explore/test/fixtures/parallel.ts";
import { type CostEstimate, estimateCost } from "../estimate.ts";

/** Two jugs that are filled, emptied and poured into each other; without a common divisor, 2 · (big + small) states. */
const jugs = model({
  name: "jugs",
  about: "two jugs and a tap",
  bounds: {
    big: { default: 5, min: 1, max: 1_000_000, about: "what one holds" },
    small: { default: 3, min: 1, max: 1_000_000, about: "what the other holds" },
  },
  system({ big, small }) {
    return system({ big: range(0, big), small: range(0, small) }, ({ action, always }) => ({
      actions: {
        fill: action({ filled: range(0, 1) }, (s, { filled }) => {
          if (filled === 0 ? s.big === big : s.small === small) return false;
          if (filled === 0) s.big = big;
          else s.small = small;
        }),
        empty: action({ emptied: range(0, 1) }, (s, { emptied }) => {
          if (emptied === 0 ? s.big === 0 : s.small === 0) return false;
          if (emptied === 0) s.big = 0;
          else s.small = 0;
        }),
        pour: action({ from: range(0, 1) }, (s, { from }) => {
          const amount = from === 0 ? Math.min(s.big, small - s.small) : -Math.min(s.small, big - s.big);
          if (amount === 0) return false;
          s.big -= amount;
          s.small += amount;
        }),
      },
      properties: { within: always((s) => s.big <= big) },
    }));
  },
});

function estimate(big: number, small: number, maxSeconds: number): CostEstimate {
  return estimateCost(instantiate(jugs, { big, small }), { properties: ["within"], maxSeconds });
}

describe("an estimate", () => {
  // Each look at the clock takes a millisecond, so a search gets equally far on every machine.
  beforeEach(() => {
    let looks = 0;
    vi.spyOn(performance, "now").mockImplementation(() => looks++);
  });
  afterEach(() => {
    vi.restoreAllMocks();
  });

  test("tells what a check will cost, from smaller bounds", async () => {
    const instance = instantiate(await loadModel(commit), { participants: 8 });
    const { isExact, states, atLeast } = estimateCost(instance, {
      properties: ["consistent"],
      maxSeconds: 5,
    });
    expect(isExact).toBe(false);
    expect(states!.value / 1_745_408).toBeGreaterThan(0.5);
    expect(states!.value / 1_745_408).toBeLessThan(2);
    expect(states!.low).toBeGreaterThanOrEqual(atLeast);
  });

  test.for([
    [5, 3, 16],
    [20, 13, 66],
    [50, 37, 174],
  ] as const)("is exact for a check that ends in time: jugs of %i and %i", ([big, small, states]) => {
    const found = estimate(big, small, 5);
    expect(found).toMatchObject({ isExact: true, atLeast: states, measured: [] });
    expect(found.states).toEqual({ value: states, low: states, high: states });
  });

  test("is at least the number of states counted, and at most the number that the state's types allow", () => {
    for (const [big, small] of [
      [500_001, 4],
      [20_001, 20_000],
      [1_000_000, 999_999],
    ] as const) {
      const { states, isExact, atLeast } = estimate(big, small, 0.5);
      expect(isExact).toBe(false);
      expect(atLeast).toBeGreaterThan(0);
      const most = 2 ** (Math.ceil(Math.log2(big + 1)) + Math.ceil(Math.log2(small + 1)));
      expect(states?.high ?? 0).toBeLessThanOrEqual(most);
      expect(states?.low ?? atLeast).toBeGreaterThanOrEqual(atLeast);
    }
  });

  test("skips smaller bounds at which the model cannot be built", () => {
    const picky = model({
      ...jugs,
      system: (bounds) => {
        if (bounds.small < 4) throw new TypeError("not that small");
        return jugs.system(bounds);
      },
    });
    const found = estimateCost(instantiate(picky, { big: 900_001, small: 900_000 }), {
      properties: ["within"],
      maxSeconds: 0.2,
    });
    expect(found.measured.every(({ bounds }) => bounds.small! >= 4)).toBe(true);
  });

  test("is exact for a check that ends early with a violation", () => {
    const broken = model({
      ...jugs,
      system: (bounds) => ({
        ...jugs.system(bounds),
        properties: { within: { kind: "always", parts: 1, isStable: false, test: ({ big }) => big === 0 } },
      }),
    });
    const found = estimateCost(instantiate(broken, { big: 9999, small: 2 }), {
      properties: ["within"],
      maxSeconds: 10,
    });
    expect(found.isExact).toBe(true);
    expect(found.states!.value).toBeLessThan(10);
  });
});
