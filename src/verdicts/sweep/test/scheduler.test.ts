import { expect, test } from "vitest";
import { Random } from "../../../base/random.ts";
import { assignmentsOfSweepPoint, axisHasSwarmFeature, type SweepSpace } from "../axes.ts";
import { SweepScheduler } from "../scheduler.ts";
import { SwarmScheduler } from "../swarm.ts";
import type { SearchMethod, SweepSearchTask } from "../turn.ts";
import { axis, LIBRARY, modelSpace } from "./fixtures/spaces.ts";

/** The turns of so much work, if each uses up its slice. */
function turnsOf(space: SweepSpace, { seed = 1, work = 300, recalled = "" } = {}): SweepSearchTask[] {
  const scheduler = new SweepScheduler(space, seed);
  const turns = [] as SweepSearchTask[];
  while (scheduler.spent < work) {
    const turn = scheduler.next()!;
    turns.push(turn);
    scheduler.settle(turn, { ending: "cut", states: 1, work: turn.work }, turn.method === recalled);
  }
  return turns;
}

const workOf = (turns: readonly SweepSearchTask[], method: SearchMethod): number =>
  turns.reduce((sum, turn) => sum + (turn.method === method ? turn.work : 0), 0);

function valuesOf({ choice }: SweepSearchTask): { readonly [name: string]: number } {
  const { bounds, faults } = assignmentsOfSweepPoint(LIBRARY.axes, choice);
  return { ...bounds, ...faults };
}

test("a sweep schedules the same searches for the same seed, and different searches for another seed", () => {
  expect(turnsOf(LIBRARY)).toEqual(turnsOf(LIBRARY));
  expect(turnsOf(LIBRARY)).not.toEqual(turnsOf(LIBRARY, { seed: 2 }));
});

test("each method gets its share of the sweep of a library without features, and a model gets no novelty searches", () => {
  const axes = LIBRARY.axes.filter((one) => !axisHasSwarmFeature(one));
  const turns = turnsOf(modelSpace(axes, { isLibrary: true }));
  const parts = (["exhaustive", "novelty", "random"] as const).map((method) => workOf(turns, method) / 300);
  expect(parts).toEqual([0.2, 0.6, 0.2].map((part) => expect.closeTo(part, 0.7)));
  expect(workOf(turnsOf({ ...LIBRARY, isLibrary: false }), "novelty")).toBe(0);
});

test("results recalled from earlier sweeps use up no time, so exhaustive searches get further", () => {
  const [fresh, resumed] = ["", "exhaustive"].map((recalled) => turnsOf(LIBRARY, { work: 30, recalled }));
  expect(workOf(resumed!, "exhaustive")).toBeGreaterThan(10 * workOf(fresh!, "exhaustive"));
});

test.for([1, 2, 3])("with seed %i, tiny clusters soon meet every pair of features and faults", (seed) => {
  const tiny = turnsOf(LIBRARY, { seed, work: 10 })
    .filter(({ method }) => method === "novelty")
    .map(valuesOf)
    .filter(({ nodes }) => nodes === 2);
  const names = ["snapshot", "transfer", "preVote", "slowDisk", "forward", "window", "crash"];
  for (const one of names)
    for (const other of names) expect(tiny.some((at) => at[one] && at[other])).toBe(true);
});

test("a sweep tries each option alone at the default size, with all inputs and the optional property", () => {
  const all = turnsOf(LIBRARY).map(valuesOf);
  const full = all.filter((at) => at.nodes === 3 && at.snapshot && at.transfer && at.recovers);
  const options = full.map((at) => LIBRARY.options.flatMap(({ name }) => (at[name] ? name : [])).join());
  expect(options).toEqual(expect.arrayContaining(["", "preVote", "slowDisk", "forward", "window"]));
});

test("a sweep spends more work on clusters with a special node role than on any single option", () => {
  const workWith = (name: string): number => {
    const others = [...LIBRARY.options, ...LIBRARY.roles].filter((axis) => axis.name !== name);
    const isAlone = (turn: SweepSearchTask) =>
      valuesOf(turn)[name] && others.every((axis) => !valuesOf(turn)[axis.name]);
    return workOf(turnsOf(LIBRARY).filter(isAlone), "novelty");
  };
  for (const { name } of LIBRARY.options) expect(workWith("outside")).toBeGreaterThan(3 * workWith(name));
});

test("a long sweep reuses a fixed number of option combinations for its novelty searches", () => {
  const many = Array.from({ length: 10 }, (_, i) => axis(`option${i}`, "variant", [0, 0, 1]));
  const space = modelSpace(many, { isLibrary: true, options: many });
  const sets = turnsOf(space, { work: 3000 })
    .filter(({ method }) => method === "novelty")
    .map(({ choice }) => choice.join());
  // None, all, five rows, and each alone.
  expect(new Set(sets).size).toBe(17);
});

test("after a novelty search reaches the maximum length, a sweep goes on with different inputs", () => {
  const longest = turnsOf(LIBRARY, { work: 100_000 }).filter(({ work }) => work === 240);
  const plain = longest
    .map(valuesOf)
    .filter((at) => at.nodes === 3 && !at.outside && LIBRARY.options.every(({ name }) => !at[name]));
  expect(plain.slice(-10).filter((at) => at.prepared)).toEqual([]);
  expect(plain[0]).toMatchObject({ prepared: 1, recovers: 1 });
});

test("a novelty search that overruns its time slice is scheduled again later than a punctual search", () => {
  const repeatsAfter = (work: number): number => {
    const swarm = new SwarmScheduler(LIBRARY, "novelty", new Random(1));
    const first = swarm.next();
    swarm.settle(first, { ending: "cut", states: 1, work });
    return Array.from({ length: 30 }, () => swarm.next()).filter(
      ({ choice }) => `${choice}` === `${first.choice}`,
    ).length;
  };
  expect(repeatsAfter(0)).toBeGreaterThan(0);
  expect(repeatsAfter(100)).toBe(0);
});

test("a sweep avoids a known violation in most novelty searches, by turning off just one kind of input", () => {
  const swarm = new SwarmScheduler(LIBRARY, "novelty", new Random(1));
  const known = [["crash", "election", "transfer"], ["election", "transfer"], ["election"]];
  const all = Array.from({ length: 400 }, () => valuesOf(swarm.next(known))).filter(
    (at) => at.prepared && at.recovers,
  );
  const meeting = all.filter((at) => at.transfer).length / all.length;
  expect(meeting).toBeGreaterThan(0.1);
  expect(meeting).toBeLessThan(0.4);
  expect(all.filter((at) => !at.crash || !at.snapshot || !at.election)).toEqual([]);
});

test("a sweep spends less work on an expensive property once a violation of it is known", () => {
  const partWith = (known: string[][]): number => {
    const swarm = new SwarmScheduler(LIBRARY, "novelty", new Random(1));
    const turns = Array.from({ length: 1000 }, () => swarm.next(known));
    return (
      workOf(
        turns.filter((turn) => valuesOf(turn).recovers),
        "novelty",
      ) / workOf(turns, "novelty")
    );
  };
  expect(partWith([])).toBeGreaterThan(0.55);
  expect(partWith([["election"]])).toBeLessThan(0.45);
});

test("every turn of a sweep keeps within the ranges of the bounds", () => {
  const axes = LIBRARY.axes.map((one) =>
    one.kind === "variant" ? one : { ...one, min: one.usual, max: one.usual + 1 },
  );
  const isOutside = ({ choice }: SweepSearchTask): boolean =>
    axes.some(({ min, max }, i) => choice[i]! < min || choice[i]! > max);
  expect(turnsOf({ ...LIBRARY, axes }, { work: 20 }).filter(isOutside)).toEqual([]);
});

test("the random runs of a model without budgets begin above its default sizes", () => {
  const turns = turnsOf(
    modelSpace([axis("acceptors", "size", [1, 3, 9]), axis("ballots", "size", [1, 2, 9])]),
  );
  expect(turns.find(({ method }) => method === "random")!.choice).toEqual([4, 3]);
});
