import { expect, test } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { sweepReportLines } from "../../../../reports/runs/sweep-text.ts";
import { smallRaft } from "../../../../systems/nodes/test/fixtures/small-raft.ts";
import { blankRunResult } from "../../../../verdicts/judge/blank-run.ts";
import { isRunUndecided } from "../../../../verdicts/judge/run.ts";
import type { Violation } from "../../../../verdicts/judge/violations.ts";
import type { SweepAxis, SweepPoint } from "../../../../verdicts/sweep/axes.ts";
import { boundsUsedByViolation, ViolationBoundsShrinker } from "../../sweep/narrowing.ts";
import { runNoveltySearch } from "../../sweep/novelty-scout.ts";
import { SweepWorkMeter } from "../../sweep/slice.ts";

const UNLIMITED = {
  cheap: [],
  costly: [],
  slice: new SweepWorkMeter({ method: "novelty", work: Infinity }),
  maxBytes: Infinity,
};
const BLANK = blankRunResult(instantiate(smallRaft()), {
  target: "",
  repeat: "",
  properties: [],
  seconds: 0,
  workers: 1,
});

test.for(["cheap", "costly"])(
  "a novelty search returns the state in which a %s property throws as a possible violation",
  (cost) => {
    const model = smallRaft(undefined, {
      properties: ({ always }) => ({
        throws: always((s) => {
          if (s.nodes.get(0).leads) throw new Error("a mistake");
          return true;
        }),
      }),
    });
    const result = runNoveltySearch(instantiate(model), { ...UNLIMITED, [cost]: ["throws"] });
    expect(result).toEqual({ ending: "suspect", state: expect.any(Int32Array) });
  },
);

test("classifying a violation may run past a sweep's time slice, and the extra work is counted", () => {
  function* sorting() {
    for (let piece = 0; piece < 100; piece++) yield;
    return "sorted";
  }
  const slice = () => new SweepWorkMeter({ method: "novelty", work: 0.01 });
  expect(slice().finish(sorting())).toBeUndefined();
  const overrun = slice();
  expect([overrun.overrun(sorting()), overrun.work]).toEqual(["sorted", expect.closeTo(0.1)]);
});

test("a novelty search keeps to its memory limit", () => {
  expect(runNoveltySearch(instantiate(smallRaft()), { ...UNLIMITED, maxBytes: 10_000 })!.ending).toBe("cut");
});

test("a sweep lowers a violation's budgets to the amounts used, but keeps a needed feature turned on", async () => {
  const axes: SweepAxis[] = [
    { name: "election", kind: "budget", isFault: false, min: 0, max: 9, usual: 2 },
    { name: "lease", kind: "feature", isFault: false, min: 0, max: 9, usual: 0 },
    { name: "transfer", kind: "feature", isFault: false, min: 0, max: 9, usual: 0 },
  ];
  const isViolated = ([election, lease]: SweepPoint): boolean => election! > 0 && lease! > 0;
  const narrowing = new ViolationBoundsShrinker(axes, async ({ choice }) =>
    isViolated(choice) ? { ending: "suspect", work: 0 } : undefined,
  );
  const used = { election: 1, lease: 0, transfer: 0 };
  expect(await narrowing.leastChoice({ choice: [3, 3, 3], method: "exhaustive", work: 1 }, { used })).toEqual(
    [1, 1, 0],
  );
});

test("an accepted violation is saved with the budgets that its trace used, and with its features on", () => {
  const axes: SweepAxis[] = [
    { name: "election", kind: "budget", isFault: false, min: 0, max: 9, usual: 2 },
    { name: "lease", kind: "feature", isFault: false, min: 0, max: 9, usual: 0 },
    { name: "crash", kind: "budget", isFault: true, min: 0, max: 9, usual: 0 },
  ];
  const trace = { steps: [{ state: { used: { election: 2, lease: 0 }, spent: { crash: 1 } } }] };
  const violation = {
    bounds: { election: 6, lease: 2 },
    faults: { crash: 4 },
    trace,
  } as unknown as Violation;
  expect(boundsUsedByViolation(axes, violation)).toEqual({
    bounds: { election: 2, lease: 1 },
    faults: { crash: 1 },
  });
});

test("a sweep without results advises more time, unless all bounds that it searched were vacuous", () => {
  const run = { ...BLANK, limit: "time" } as const;
  const reasonWith = (vacuous: number): string | undefined =>
    sweepReportLines(run, { held: [], searched: 3, recalled: 0, vacuous, randomRuns: 0, seconds: 0 })[0];
  expect([2, 3].map(reasonWith)).toEqual([
    expect.stringContaining("more time"),
    expect.stringContaining("is vacuous"),
  ]);
});

test("a sweep with an unconfirmed violation is inconclusive, and prints the check command to run", () => {
  const run = BLANK;
  const held = [{ bounds: { nodes: 2 }, faults: {}, states: 1, seconds: 0, repeat: "" }];
  const clean = { held, searched: 1, recalled: 0, vacuous: 0, randomRuns: 0, seconds: 0 };
  const sweep = { ...clean, unconfirmed: ["muchado check m.js"] };
  expect([isRunUndecided({ ...run, sweep: clean }), isRunUndecided({ ...run, sweep })]).toEqual([
    false,
    true,
  ]);
  expect(sweepReportLines({ ...run, sweep }, sweep).join("\n")).toMatch(
    /no violation is confirmed.*run: muchado check m.js$/s,
  );
});

test("a sweep that finds a violation before any search ends prints its seed and no count of searches", () => {
  const sweep = { held: [], searched: 0, recalled: 0, vacuous: 0, randomRuns: 0, seconds: 0, seed: 7 };
  expect(sweepReportLines({ ...BLANK, verdict: "violated" }, sweep)[0]).toMatch(
    /^found by a sweep: seed 7, /,
  );
});

test("a sweep says whether it has completed the default bounds", () => {
  const sweep = { held: [], searched: 0, recalled: 0, vacuous: 0, randomRuns: 0, seconds: 0 };
  const lineWith = (hasCompletedDefaults: boolean) =>
    sweepReportLines(BLANK, { ...sweep, hasCompletedDefaults })[1];
  expect([true, false].map(lineWith)).toEqual([
    "the quick search of the default bounds was completed",
    "the quick search of the default bounds was not completed",
  ]);
  expect(
    sweepReportLines(BLANK, {
      ...sweep,
      hasCompletedDefaults: true,
      movedDefaults: { nodes: 2, crash: 0 },
    })[1],
  ).toBe("the quick search of the default bounds, but with nodes=2, crash=0, was completed");
});

test("a sweep that has covered each feature names the values that the user has put in place of defaults", () => {
  const sweep = { held: [], searched: 9, recalled: 0, vacuous: 0, randomRuns: 0, seconds: 0 };
  expect(sweepReportLines(BLANK, { ...sweep, uncoveredFeatures: [], movedDefaults: { nodes: 2 } })[1]).toBe(
    "a quick search of each feature was completed at the default size, but with nodes=2",
  );
});
