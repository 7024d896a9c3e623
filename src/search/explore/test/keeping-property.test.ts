import { expect, test } from "vitest";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { range } from "../../../modelling/schema/schema.ts";
import { counters, run } from "./fixtures/counters.ts";

/** Two counters, and a property of states and one of steps that read them as `look` does. */
function counting(look: (s: { readonly x: number }) => number) {
  return model({
    name: "counting",
    about: "counts to three",
    bounds: {},
    system: () =>
      system({ x: range(0, 3) }, ({ action, always, step }) => ({
        actions: {
          up: action({}, (s) => {
            if (s.x === 3) return false;
            s.x++;
          }),
        },
        properties: {
          small: always((s) => look(s) <= 2),
          slow: step((before, after) => look(after) - look(before) <= 1),
        },
      })),
  });
}

test("A property that caches its first answer is an error, since it would hold whatever follows", () => {
  let first: number | undefined;
  const { ending, fault } = run(
    counting((s) => {
      first ??= s.x;
      return first;
    }),
  );
  expect(ending).toBe("fault");
  expect(fault?.message).toContain("a property looked at other parts of the state when it was asked again");
});

test("A property that caches answers by the identity of the state object is an error", () => {
  const known = new WeakMap<object, number>();
  const { ending } = run(
    counting((s) => {
      if (!known.has(s)) known.set(s, s.x);
      return known.get(s)!;
    }),
  );
  expect(ending).toBe("fault");
});

test("A property that caches nothing is checked in every state", () => {
  expect(run(counting((s) => s.x)).violations.map(({ property }) => property)).toEqual(["small"]);
});

const known = new Map<number, boolean>();

test.each([
  ["states", { property: "always" }],
  ["steps", { property: "step" }],
] as const)("A property of %s that caches answers under too small a key is an error", (_, { property }) => {
  const isBelow = (s: { readonly x: number; readonly y: number }): boolean => {
    if (!known.has(s.x)) known.set(s.x, s.y < 9);
    return known.get(s.x)!;
  };
  const kept = counters(({ always, step }) => ({
    properties: { low: property === "always" ? always(isBelow) : step((_, after) => isBelow(after)) },
  }));
  known.clear();
  expect(run(kept).ending).toBe("fault");
});

test("A property that caches answers under a complete key is accepted", () => {
  const known = new Map<string, boolean>();
  const kept = counters(({ always }) => ({
    properties: {
      low: always(({ x, y }) => {
        const key = `${x},${y}`;
        if (!known.has(key)) known.set(key, x + y < 9);
        return known.get(key)!;
      }),
    },
  }));
  expect(run(kept).violations.map(({ depth }) => depth)).toEqual([9]);
});
