import { expect, test } from "vitest";
import type { SweepPoint } from "../axes.ts";
import { SweepFrontier } from "../frontier.ts";
import type { SweepSearchTask, SweepTaskReport } from "../turn.ts";
import { axis, LIBRARY, modelSpace } from "./fixtures/spaces.ts";

const NODES = axis("nodes", "size", [1, 2, 3]);
const CRASH = axis("crash", "budget", [0, 1, 2]);
const COMPLETE: SweepTaskReport = { ending: "complete", states: 1, work: 0 };

/** The turns until no candidate is left, or 200 of them. */
function turnsOf(
  frontier: SweepFrontier,
  reportOn: (turn: SweepSearchTask) => Partial<SweepTaskReport> = () => ({}),
): SweepSearchTask[] {
  const turns: SweepSearchTask[] = [];
  for (let turn = frontier.next(); turn && turns.push(turn) < 200; turn = frontier.next())
    frontier.settle(turn, { ...COMPLETE, ...reportOn(turn) });
  return turns;
}

const textsOf = (turns: readonly SweepSearchTask[]): string[] => turns.map(({ choice }) => choice.join());

/** A search that needs the work that `costOf` gives. */
const costing =
  (costOf: (choice: SweepPoint) => number) =>
  ({ choice, work }: SweepSearchTask): Partial<SweepTaskReport> =>
    costOf(choice) > work ? { ending: "cut", work } : { work: costOf(choice) };

test("a sweep begins with the least bounds of a model, and with the defaults of a library", () => {
  expect(new SweepFrontier(modelSpace([NODES, CRASH])).next()!.choice).toEqual([1, 0]);
  expect(new SweepFrontier(LIBRARY).next()!.choice).toEqual(LIBRARY.axes.map(({ usual }) => usual));
});

test("a sweep of a library tries smaller budgets at the default size, but not for a single node", () => {
  const frontier = new SweepFrontier(modelSpace([NODES, CRASH], { isLibrary: true }));
  const texts = textsOf(
    turnsOf(
      frontier,
      costing(([nodes, crash]) => (nodes! > 1 && crash! > 0 ? 100 : 0)),
    ),
  );
  expect(texts).toEqual(expect.arrayContaining(["1,1", "2,0"]));
  expect(texts).not.toContain("1,0");
});

test("a sweep ends once the largest budgets are searched at each size, and skips smaller budgets", () => {
  const texts = textsOf(turnsOf(new SweepFrontier(modelSpace([NODES, CRASH], { isLibrary: true }))));
  expect(texts).toEqual(expect.arrayContaining(["1,2", "2,2", "3,2"]));
  expect(texts).not.toContain("2,0");
});

test.for([false, true])(
  "a sweep with liveness properties searches every combination of bounds exactly once; library: %s",
  (isLibrary) => {
    const texts = textsOf(
      turnsOf(new SweepFrontier(modelSpace([NODES, CRASH], { isMonotone: false, isLibrary }))),
    );
    expect([texts.length, new Set(texts).size]).toEqual([9, 9]);
  },
);

test("a sweep tries the values below and above the default of a bound that selects a variant", () => {
  const turns = turnsOf(new SweepFrontier(modelSpace([axis("variant", "variant", [0, 1, 3])])));
  expect(textsOf(turns).sort()).toEqual(["0", "1", "2", "3"]);
});

test("a sweep retries a cut-off search with more time, and spends most work on unfinished default bounds", () => {
  const frontier = new SweepFrontier(modelSpace([NODES, axis("crash", "budget", [0, 1, 255])]));
  const turns: SweepSearchTask[] = [];
  while (!frontier.hasCompletedDefaults) {
    const turn = frontier.next()!;
    turns.push(turn);
    frontier.settle(turn, { ...COMPLETE, ...costing(([nodes, crash]) => 10 ** (nodes! + crash! - 1))(turn) });
  }
  const ofDefaults = turns.filter(({ choice }) => choice.join() === "2,1");
  const workOf = (some: SweepSearchTask[]): number => some.reduce((sum, { work }) => sum + work, 0);
  expect(ofDefaults.map(({ work }) => work)).toEqual([0.5, 2, 8, 32, 128]);
  expect(workOf(ofDefaults)).toBeGreaterThan(workOf(turns) / 2);
});

test("after a search fails, a sweep skips larger budgets at that size, but still tries other sizes", () => {
  const fails = ({ choice }: SweepSearchTask): Partial<SweepTaskReport> =>
    choice.join() === "1,0" ? { ending: "failed" } : {};
  const texts = textsOf(turnsOf(new SweepFrontier(modelSpace([NODES, CRASH])), fails));
  expect(texts.filter((text) => text.startsWith("1,"))).toEqual(["1,0"]);
  expect(texts).toContain("3,2");
});

test("a sweep turns on a bound that restricts the search only if the unrestricted search was cut off", () => {
  const space = modelSpace([axis("prepared", "restriction", [0, 0, 1])]);
  expect(textsOf(turnsOf(new SweepFrontier(space)))).toEqual(["0"]);
  expect(
    textsOf(
      turnsOf(
        new SweepFrontier(space),
        costing(([prepared]) => (prepared ? 0 : 100)),
      ),
    ),
  ).toContain("1");
});

test("a sweep searches costly bounds with symmetry first, and then again without symmetry", () => {
  const frontier = new SweepFrontier(modelSpace([NODES], { mayBeSymmetric: true }));
  const turns = turnsOf(frontier, ({ method }) => ({ work: 0.1, isReduced: method === "symmetric" }));
  expect(turns.map(({ choice, method }) => `${choice} ${method}`)).toEqual([
    "1 exhaustive",
    "2 exhaustive",
    "3 symmetric",
    "3 exhaustive",
  ]);
});

test("a sweep keeps a cut-off at its default, and doubles it only for as long as searches use it up", () => {
  const space = modelSpace([axis("requests", "cut-off", [1, 20, 1000])]);
  expect(textsOf(turnsOf(new SweepFrontier(space)))).toEqual(["20"]);
  const needing50 = ({ choice }: SweepSearchTask) => (choice[0]! < 50 ? { usedUp: ["requests"] } : {});
  expect(textsOf(turnsOf(new SweepFrontier(space), needing50))).toEqual(["20", "40", "80"]);
});
