import { expect, test } from "vitest";
import { assignmentsOfSweepPoint, type SweepPoint } from "../axes.ts";
import { isOversizedChoice } from "../feature-coverage.ts";
import { SweepScheduler } from "../scheduler.ts";
import type { SweepSearchTask, SweepTaskReport } from "../turn.ts";
import { axis, modelSpace } from "./fixtures/spaces.ts";

const OPTIONS = Array.from({ length: 18 }, (_, i) => axis(`option${i}`, "variant", [0, 0, 1]));
const AXES = [
  axis("nodes", "size", [1, 3, 16]),
  axis("election", "budget", [0, 2, 255]),
  axis("request", "budget", [0, 1, 255]),
  axis("heartbeat", "budget", [0, 0, 255]),
  axis("snapshot", "budget", [0, 0, 255]),
  ...OPTIONS,
  axis("prepared", "restriction", [0, 0, 1]),
  axis("crash", "budget", [0, 1, 255]),
];
const RAFT = modelSpace(AXES, { isLibrary: true, options: OPTIONS });

type Values = { readonly [name: string]: number };

function valuesOf(choice: SweepPoint): Values {
  const { bounds, faults } = assignmentsOfSweepPoint(AXES, choice);
  return { ...bounds, ...faults };
}

/** As in a Raft, little happens without an election, and each further input or node multiplies the states. */
function usualCost({ nodes, prepared: _, ...others }: Values): number {
  const inputs = Object.values(others).reduce((sum, value) => sum + value, 0);
  return others.election === 0 ? 0.001 : 0.002 * (2 * nodes!) ** inputs;
}

/** Simulates a sweep of so much work, and returns its exhaustive searches. */
function sweepOf(work: number, costOf = usualCost, isVacuous = (at: Values) => at.election === 0) {
  const scheduler = new SweepScheduler(RAFT, 1);
  const searches: (SweepSearchTask & Pick<SweepTaskReport, "ending">)[] = [];
  while (scheduler.spent < work) {
    const turn = scheduler.next()!;
    const at = valuesOf(turn.choice);
    const cost = turn.method === "exhaustive" ? costOf(at) : Infinity;
    const ending = cost > turn.work ? "cut" : isVacuous(at) ? "vacuous" : "complete";
    scheduler.settle(turn, { ending, states: 1, work: Math.min(cost, turn.work) });
    if (turn.method === "exhaustive") searches.push({ ...turn, ending });
  }
  return { searches, uncovered: scheduler.uncoveredFeatures };
}

const isOversized = ({ choice }: SweepSearchTask): boolean => isOversizedChoice(AXES, choice);

test("a sweep of a library completes each feature at the default size before it tries a fourth node or a third crash", () => {
  const { searches, uncovered } = sweepOf(150);
  expect(uncovered).toEqual([]);
  expect(searches.filter(isOversized)).toEqual([]);
});

test("a sweep of a library completes a feature with a second election, a second request and a crash, and then grows the cluster", () => {
  const { searches } = sweepOf(1500);
  const firstOversized = searches.findIndex(isOversized);
  const complete = searches.slice(0, firstOversized).filter(({ ending }) => ending === "complete");
  const least = { nodes: 3, election: 1, request: 1, snapshot: 1, prepared: 0 };
  expect(firstOversized).toBeGreaterThan(0);
  for (const more of [{ election: 2 }, { request: 2 }, { crash: 1 }])
    expect(complete.map(({ choice }) => valuesOf(choice))).toContainEqual(
      expect.objectContaining({ ...least, ...more }),
    );
});

test("a feature that no search can complete is reported, and does not keep a sweep from larger clusters", () => {
  const { searches, uncovered } = sweepOf(3000, (at) => (at.snapshot ? Infinity : usualCost(at)));
  expect(uncovered).toEqual(["snapshot"]);
  expect(searches.some(isOversized)).toBe(true);
});

test("a feature is not covered by a vacuous search, or by a search of a smaller cluster", () => {
  const isVacuous = (at: Values): boolean => at.election === 0 || (at.heartbeat! > 0 && at.nodes === 3);
  expect(sweepOf(150, usualCost, isVacuous).uncovered).toEqual(["heartbeat"]);
});

test("a feature that happens only together with another is covered together with that", () => {
  const isVacuous = (at: Values): boolean => at.election === 0 || (at.option0 === 1 && at.snapshot === 0);
  expect(sweepOf(150, usualCost, isVacuous).uncovered).toEqual([]);
});

test("a feature that is too costly beside a request is covered without one", () => {
  const { searches, uncovered } = sweepOf(150, (at) => (at.option0 && at.request ? Infinity : usualCost(at)));
  const slices = searches.filter(({ choice }) => valuesOf(choice).option0 === 1).map(({ work }) => work);
  expect(uncovered).toEqual([]);
  expect(Math.max(...slices)).toBeLessThan(16);
});

test("a sweep of a model that is no library reports no features", () => {
  expect(new SweepScheduler(modelSpace(AXES), 1).uncoveredFeatures).toBeUndefined();
});
