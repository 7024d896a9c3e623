import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type Axis, type Choice, covers } from "../axes.ts";
import { Frontier } from "../frontier.ts";
import { answers, type Report } from "../turn.ts";

const axis = (kind: Axis["kind"], min: number, max: number, usual: number): Axis => {
  return { name: kind, isFault: false, kind, min, max, usual };
};

/** The choices of a sweep in their order, until none is left or `isLast`. A search of so many states takes as many milliseconds. */
function order(
  axes: readonly Axis[],
  statesOf: (choice: Choice) => number | "refused" | "failed",
  isLast: (choice: Choice, report: Report) => boolean = () => false,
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
    if (isLast(turn.choice, report)) break;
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
  .tuple(
    fc.constantFrom("budget", "feature", "size", "variant", "restriction"),
    fc.nat(1),
    fc.nat(3),
    fc.nat(3),
  )
  .map(([kind, min, width, usual]) => axis(kind, min, min + width, min + Math.min(width, usual)));

test("given the time, every choice that the model takes is searched once, or covered by one that is", () => {
  fc.assert(
    fc.property(fc.array(anyAxis, { maxLength: 4 }), fc.func(fc.nat(5)), (axes, chance) => {
      // What a model refuses, it refuses with a restriction too.
      const isRefused = (choice: Choice): boolean =>
        chance(choice.filter((_, i) => axes[i]!.kind !== "restriction")) === 0;
      const growing = (choice: Choice): number => choice.reduce((states, value) => states * 4 ** value, 1);
      const { finished } = order(axes, (choice) => (isRefused(choice) ? "refused" : growing(choice)));
      expect(new Set(finished.map(String)).size).toBe(finished.length);
      for (const choice of allChoices(axes).filter((one) => !isRefused(one)))
        expect(finished.some((other) => covers(axes, other, choice))).toBe(true);
    }),
    { seed: 1, numRuns: 200 },
  );
});

test("no search leaves the range of an axis, however costly it is", () => {
  fc.assert(
    fc.property(fc.array(anyAxis, { maxLength: 4 }), fc.nat(10_000), (axes, states) => {
      const inRange = allChoices(axes).map(String);
      order(axes, (choice) => {
        expect(inRange).toContain(String(choice));
        return states;
      });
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
  const { finished, seconds } = order(axes, states, ([a], { ending }) => a! >= 4 && ending === "complete");
  expect(finished.at(-1)).toEqual([4, 0, 0]);
  expect(seconds).toBeLessThan(states([4, 1, 1]) / 1000 / 10);
});

test("a choice without a restriction covers those with it, and a looser restriction covers a tighter one", () => {
  const axes = [axis("restriction", 0, 2, 0)];
  const covered = (value: number): number[] => [0, 1, 2].filter((other) => covers(axes, [value], [other]));
  expect([0, 1, 2].map(covered)).toEqual([[0, 1, 2], [1], [1, 2]]);
});

test("a restriction is not tried where all searches are cheap", () => {
  const { finished } = order([axis("budget", 0, 5, 2), axis("restriction", 0, 2, 0)], ([a]) => 2 ** a!);
  expect(finished.filter(([, restriction]) => restriction !== 0)).toEqual([]);
});

test("a probe meets an early violation in a thousandth of the time for the whole search", () => {
  const axes = [2, 1, 0, 0].map((usual) => axis("budget", 0, 255, usual));
  const states = (choice: Choice): number => choice.reduce((product, value) => product * 30 ** value, 1);
  const isViolated = ([a, b, c]: Choice, { seconds }: Report): boolean =>
    a! > 2 && b! > 1 && c! > 0 && seconds > 3;
  expect(order(axes, states, isViolated).seconds).toBeLessThan(states([3, 2, 1, 0]) / 1000 / 1000);
});

test("without budgets, probes raise two sizes at once, and leave out faults", () => {
  const axes = [
    ...[3, 2, 1].map((usual) => axis("size", 1, 9, usual)),
    { ...axis("budget", 0, 9, 1), isFault: true },
  ];
  const states = (choice: Choice): number => choice.reduce((product, value) => product * 10 ** value, 1);
  const { seconds } = order(axes, states, (choice) => choice.join() === "3,3,2,0");
  expect(seconds).toBeLessThan(states([3, 3, 2, 0]) / 1000 / 1000);
});

test("a probe that raises two sizes lowers the third", () => {
  const axes = [3, 2, 2].map((usual) => axis("size", 1, 9, usual));
  const states = (choice: Choice): number => choice.reduce((product, value) => product * 10 ** value, 1);
  const { seconds } = order(axes, states, (choice) => choice.join() === "4,3,1");
  expect(seconds).toBeLessThan(states([4, 3, 1]) / 1000 / 1000);
});

test("a library's first input alone gets a long turn with its faults, however many features wait", () => {
  const features = Array.from({ length: 12 }, () => axis("feature", 0, 255, 0));
  const axes = [
    ...[2, 1].map((usual) => axis("budget", 0, 255, usual)),
    { ...axis("budget", 0, 255, 1), isFault: true },
    axis("restriction", 0, 1, 0),
    { ...axis("restriction", 0, 255, 0), isTotal: true },
    ...features,
  ];
  const states = (choice: Choice): number => choice.reduce((product, value) => product * 30 ** value, 1);
  const deep = [4, 0, 1, 0, 0, ...features.map(() => 0)].join();
  const { seconds } = order(axes, states, (choice, report) => choice.join() === deep && report.seconds > 30);
  expect(seconds).toBeLessThan(200);
});

describe("a probe that has ended with symmetry", () => {
  const reduced: Report = { ending: "complete", states: 10, seconds: 1, isReduced: true };

  test("is made again without it", () => {
    const frontier = new Frontier([axis("budget", 0, 3, 2)]);
    const reports: Report[] = [{ ending: "cut", states: 10, seconds: 2 }, reduced];
    const asked: unknown[] = [];
    for (let turn = frontier.next(); turn !== undefined; turn = frontier.next()) {
      const isLargest = turn.isProbe && turn.choice[0] === 3;
      if (isLargest) asked.push(turn.mayReduce);
      const planned = isLargest ? reports.shift() : undefined;
      frontier.settle(turn, planned ?? { ending: "complete", states: 10, seconds: turn.isProbe ? 1 : 100 });
    }
    expect(asked).toEqual([false, true, false]);
  });

  test("does not answer a later sweep's turn without it", () => {
    const turns = [true, false].map((mayReduce) => ({ choice: [3], seconds: 2, mayReduce }));
    expect(turns.map((turn) => answers(reduced, turn))).toEqual([true, false]);
  });
});

test.for([
  ["budget", 4],
  ["size", 9],
] as const)("after a failure at 4, the largest %s that is tried is %i", ([kind, largest]) => {
  const tried: number[] = [];
  order([axis(kind, 1, 9, 2)], ([value]) => (tried.push(value!) && value === 4 ? "failed" : value!));
  expect(Math.max(...tried)).toBe(largest);
});
