import * as fc from "fast-check";
import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { scaled } from "../../../test/fixtures/tiers.ts";
import { planned } from "../../explore/test/fixtures/models.ts";
import { modelPlans } from "../../explore/test/fixtures/plans.ts";
import { simulate } from "../simulate.ts";
import { type RunRangeReport, RunRangeTally, runRangeReportOf } from "../tally.ts";

const RUNS = 60;

test("ranges of runs add up to one simulation, in any order and however often they repeat", async () => {
  const sometimes = { failed: 0, passed: 0 };
  const lengths = fc.array(fc.integer({ min: 1, max: 20 }), { minLength: RUNS, maxLength: RUNS });
  const property = fc.property(
    modelPlans,
    fc.nat(),
    lengths,
    fc.iterator(fc.nat(), { minLength: Number.POSITIVE_INFINITY }),
    async (plan, seed, sizes, order) => {
      const instance = instantiate(planned(plan));
      const options = {
        properties: ["bad", "left"],
        strategy: "mixed",
        steps: 8,
        seed,
        isRaw: true,
      } as const;
      const whole = await simulate(instance, { ...options, from: 0, to: RUNS });
      const reports: RunRangeReport[] = [];
      for (let [from, i] = [0, 0]; from < RUNS; i++) {
        const stretch = { from, to: Math.min(RUNS, from + sizes[i]!) };
        reports.push(runRangeReportOf(stretch, await simulate(instance, { ...options, ...stretch })));
        from = stretch.to;
      }
      const tally = new RunRangeTally(0, instance.transitions.length);
      const done = [...reports, ...reports].map((report) => ({ report, turn: order.next().value! }));
      for (const { report } of done.sort((a, b) => a.turn - b.turn)) tally.add(report);
      const { failing, witnesses, ...figures } = tally.finish();
      const { runs, taken, longest, fired, events, violation } = whole;
      expect(figures).toEqual({ runs, taken, longest, fired, events });
      expect(failing?.run).toBe(violation?.run);
      expect(tally.isDecided).toBe(violation !== undefined);
      expect(Object.fromEntries(witnesses)).toEqual(
        Object.fromEntries(whole.witnesses.map(({ property: name, run }) => [name, run])),
      );
      sometimes[violation ? "failed" : "passed"]++;
    },
  );
  await fc.assert(property, { numRuns: scaled(8), seed: 1 });
  expect(Math.min(sometimes.failed, sometimes.passed)).toBeGreaterThan(0);
});

test("the tally counts ranges of runs that finish early, up to the first run that failed", () => {
  const report = (from: number, failing: number | null): RunRangeReport => ({
    from,
    to: from + 10,
    runs: failing === null ? 10 : failing - from + 1,
    taken: 1,
    longest: 1,
    fired: [1],
    events: {},
    witnesses: [["seen", from]],
    failing: failing === null ? null : { run: failing, why: "it is violated" },
  });
  const tally = new RunRangeTally(0, 1);
  for (const one of [report(40, 41), report(20, null), report(0, null), report(30, 33)]) tally.add(one);
  expect([tally.next, tally.runs, tally.hasFailed, tally.isDecided]).toEqual([10, 26, true, false]);
  const { runs, fired, failing, witnesses } = tally.finish();
  expect([runs, fired, failing?.run, [...witnesses]]).toEqual([24, [3], 33, [["seen", 0]]]);
});
