import { expect, test } from "vitest";
import type { SweepAxis, SweepPoint } from "../../../../verdicts/sweep/axes.ts";
import { SweepTable } from "../../sweep/table.ts";

const AXES: SweepAxis[] = [
  { name: "nodes", kind: "size", isFault: false, min: 1, max: 5, usual: 3 },
  { name: "election", kind: "budget", isFault: false, min: 0, max: 9, usual: 2 },
  { name: "transfer", kind: "feature", isFault: false, min: 0, max: 9, usual: 0 },
];

type Entries = readonly (readonly [choice: SweepPoint, states: number])[];

/** A check takes a second for each thousand states. */
function tableOf(rows: Entries, scouted: Entries, space = { axes: AXES, isLibrary: false }): SweepTable {
  const table = new SweepTable(space, { fixed: 0, timesScout: 1 });
  for (const [choice, states] of rows)
    table.add(choice, { bounds: {}, faults: {}, states, seconds: 0, repeat: "", assumptions: [] });
  for (const [choice, states] of scouted) table.addScouted(choice, { states, work: states / 1000 });
  return table;
}

test("a sweep checks the default size before a smaller size with more states, if time allows", () => {
  const table = tableOf(
    [],
    [
      [[2, 3, 3], 50_000],
      [[3, 2, 0], 5000],
      [[2, 1, 0], 100],
    ],
  );
  expect([100, 1].map((seconds) => table.bestScouted(seconds)?.choice)).toEqual([
    [3, 2, 0],
    [2, 1, 0],
  ]);
});

test("a sweep skips a small check only if a much larger completed check has at least as many nodes", () => {
  const bestAfter = (row: SweepPoint) =>
    tableOf([[row, 10 ** 6]], [[[3, 2, 0], 100]]).bestScouted(100, 1 / 20);
  expect([bestAfter([2, 3, 3])?.choice, bestAfter([3, 3, 3])]).toEqual([[3, 2, 0], undefined]);
});

test("a sweep prefers a check with an untried value of a bound to a check with somewhat more states", () => {
  const table = tableOf(
    [[[3, 3, 1], 100]],
    [
      [[3, 2, 0], 3000],
      [[3, 1, 2], 1000],
    ],
  );
  expect(table.bestScouted(100)?.choice).toEqual([3, 1, 2]);
});

test("a sweep delays a full check until enough other work is done or its time is nearly up", () => {
  const isDue = (seconds: number, { limit = 300, pace = 1 } = {}): boolean => {
    const progress = { work: seconds / pace, seconds, secondsLeft: limit - seconds, threads: 1 };
    return tableOf([[[3, 1, 0], 100]], [[[3, 2, 0], 5000]]).due(progress) !== undefined;
  };
  expect([50, 150].map((seconds) => isDue(seconds))).toEqual([false, true]);
  expect([70, 90, 99].map((seconds) => isDue(seconds, { limit: 100 }))).toEqual([false, true, false]);
  // It would not fit into the last part of the time.
  expect(isDue(90, { limit: 100, pace: 4 })).toBe(false);
});

const LIBRARY_AXES: SweepAxis[] = [
  ...AXES,
  { name: "request", kind: "budget", isFault: false, min: 0, max: 9, usual: 1 },
  { name: "crash", kind: "budget", isFault: true, min: 0, max: 9, usual: 1 },
];

/** The choice that a library's sweep checks next, near the end of its time. */
function dueInLibrary(row: SweepPoint, scouted: Entries, axes = LIBRARY_AXES): SweepPoint | undefined {
  const table = tableOf([[row, 100]], scouted, { axes, isLibrary: true });
  return table.due({ work: 270, seconds: 270, secondsLeft: 30, threads: 1 })?.choice;
}

test("a library's sweep checks a feature without a row at the default size before a far larger choice", () => {
  const scouted: Entries = [
    [[3, 3, 0], 20_000],
    [[2, 1, 1], 10],
    [[3, 2, 1], 9000],
    [[3, 1, 1], 500],
  ];
  expect(dueInLibrary([3, 1, 0], scouted, AXES)).toEqual([3, 1, 1]);
  expect(dueInLibrary([3, 1, 1], scouted, AXES)).toEqual([3, 3, 0]);
});

test("a library's sweep checks a default fault without a row before an optional feature", () => {
  const withCrash = [3, 1, 0, 1, 1];
  const withTransfer = [3, 1, 1, 1, 0];
  const scouted: Entries = [
    [withTransfer, 500],
    [withCrash, 2000],
  ];
  expect(dueInLibrary([3, 1, 0, 1, 0], scouted)).toEqual(withCrash);
  expect(dueInLibrary(withCrash, scouted)).toEqual(withTransfer);
});

test("a library's sweep checks a feature with all default inputs before a cheaper choice that lacks one", () => {
  const row = [3, 1, 0, 1, 1];
  const withRequest = [3, 1, 1, 1, 0];
  const withoutRequest = [3, 1, 1, 0, 0];
  const dueIfRequestHas = (states: number) =>
    dueInLibrary(row, [
      [withoutRequest, 500],
      [withRequest, states],
    ]);
  expect(dueIfRequestHas(9000)).toEqual(withRequest);
  // This check would not end in time.
  expect(dueIfRequestHas(90_000)).toEqual(withoutRequest);
});
