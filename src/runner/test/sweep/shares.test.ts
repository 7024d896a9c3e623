import { expect, test } from "vitest";
import { Shares } from "../../sweep/shares.ts";

/** The parts of a long sweep in turns of a second, on one worker. */
async function partsWith(switches: number): Promise<number[]> {
  const seconds = { surveys: 0, random: 0, checks: 0, frontier: 0 };
  let now = 0;
  const shares = new Shares(1, "library", () => now);
  // A harness is built.
  shares.excluding(() => (now += 500));
  for (let turn = 0; turn < 1000; turn++) {
    const due = { checks: shares.savedForChecks() >= 1, surveys: shares.isSurveyDue(() => switches) };
    const use = due.checks ? "checks" : due.surveys ? "surveys" : shares.isRandomDue ? "random" : undefined;
    if (use === undefined) now++;
    else await shares.during(use, 3, async () => now++);
    seconds[use ?? "frontier"]++;
  }
  return Object.values(seconds).map((one) => one / 10);
}

test.for([
  [0, [0, 17, 20, 63]],
  [4, [25, 12, 15, 48]],
  [20, [50, 8, 10, 32]],
] as const)(
  "with %i features, and random runs that end early, the percentages are %j",
  async ([switches, parts]) => {
    expect(await partsWith(switches)).toEqual(parts.map((part) => expect.closeTo(part, -0.3)));
  },
);

test("a long check waits for the end of a sweep, unless it is the first", () => {
  let now = 0;
  const shares = new Shares(1, "library", () => now);
  const isDueAt = (time: number, isFirst: boolean): boolean => {
    now = time;
    return shares.isCheckDue(15, { left: 300 - time, isFirst });
  };
  expect([isDueAt(50, true), isDueAt(100, true)]).toEqual([false, true]);
  expect([isDueAt(100, false), isDueAt(200, false)]).toEqual([false, true]);
});
