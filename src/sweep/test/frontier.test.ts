import fc from "fast-check";
import { expect, test } from "vitest";
import { type Axis, type Choice, covers } from "../axes.ts";
import { Frontier, type Report } from "../frontier.ts";

const axis = (kind: Axis["kind"], min: number, max: number, usual: number): Axis => {
  return { name: kind, isFault: false, kind, min, max, usual };
};

/** The choices of a sweep in their order, until none is left or `isLast`. A search of so many states takes as many milliseconds. */
function order(
  axes: readonly Axis[],
  statesOf: (choice: Choice) => number | "refused" | "failed",
  isLast: (choice: Choice) => boolean = () => false,
): { finished: Choice[]; seconds: number } {
  const frontier = new Frontier(axes);
  const finished: Choice[] = [];
  let seconds = 0;
  for (let turn = frontier.next(); turn !== undefined; turn = frontier.next()) {
    const states = statesOf(turn.choice);
    const report: Report =
      typeof states === "string"
        ? { ending: states, states: 0, seconds: 0 }
        : states / 1000 > turn.seconds
          ? { ending: "cut", states: 1000 * turn.seconds, seconds: turn.seconds }
          : { ending: "complete", states, seconds: states / 1000 };
    frontier.settle(turn, report);
    seconds += report.seconds;
    if (report.ending === "complete") finished.push(turn.choice);
    if (report.ending === "complete" && isLast(turn.choice)) break;
  }
  return { finished, seconds };
}

const allChoices = (axes: readonly Axis[]): Choice[] =>
  axes.reduce<Choice[]>(
    (choices, { min, max }) =>
      choices.flatMap((choice) => Array.from({ length: max - min + 1 }, (_, i) => [...choice, min + i])),
    [[]],
  );

const anyAxis = fc
  .tuple(fc.constantFrom("budget", "feature", "size", "variant"), fc.nat(1), fc.nat(3), fc.nat(3))
  .map(([kind, min, width, usual]) => axis(kind, min, min + width, min + Math.min(width, usual)));

test("given the time, every choice that the model takes is searched once, or covered by one that is", () => {
  fc.assert(
    fc.property(fc.array(anyAxis, { maxLength: 4 }), fc.func(fc.nat(5)), (axes, chance) => {
      const isRefused = (choice: Choice): boolean => chance(choice) === 0;
      const growing = (choice: Choice): number => choice.reduce((states, value) => states * 4 ** value, 1);
      const { finished } = order(axes, (choice) => (isRefused(choice) ? "refused" : growing(choice)));
      expect(new Set(finished.map(String)).size).toBe(finished.length);
      for (const choice of allChoices(axes).filter((one) => !isRefused(one)))
        expect(finished.some((other) => covers(axes, other, choice))).toBe(true);
    }),
    { seed: 1, numRuns: 200 },
  );
});

test("a larger budget covers a smaller one, but no size, variant or feature that is off", () => {
  const kinds = ["budget", "feature", "size", "variant"] as const;
  expect(kinds.filter((kind) => covers([axis(kind, 0, 2, 0)], [2], [1]))).toEqual(["budget", "feature"]);
  expect(kinds.filter((kind) => covers([axis(kind, 0, 2, 0)], [1], [0]))).toEqual(["budget"]);
});

test("one budget is raised far while the others are 0, long before all are raised together", () => {
  const axes = [axis("budget", 0, 255, 2), axis("budget", 0, 255, 1), axis("budget", 0, 255, 1)];
  const states = ([a, b, c]: Choice): number => 20 ** a! * 50 ** b! * 8 ** c!;
  const { finished, seconds } = order(axes, states, ([a]) => a! >= 4);
  expect(finished.at(-1)).toEqual([4, 0, 0]);
  expect(seconds).toBeLessThan(states([4, 1, 1]) / 1000 / 10);
});

test.for([
  ["budget", 4],
  ["size", 9],
] as const)("after a failure at 4, the largest %s that is tried is %i", ([kind, largest]) => {
  const tried: number[] = [];
  order([axis(kind, 1, 9, 2)], ([value]) => (tried.push(value!) && value === 4 ? "failed" : value!));
  expect(Math.max(...tried)).toBe(largest);
});
