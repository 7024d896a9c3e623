import { expect, test } from "vitest";
import { type Axis, assignmentsOf, type Choice } from "../axes.ts";
import { hasSurveys, Surveys, withoutIdle } from "../surveys.ts";
import type { Report } from "../turn.ts";

const axis = (name: string, kind: Axis["kind"], max: number, more: Partial<Axis> = {}): Axis => {
  return { name, kind, isFault: false, min: 0, max, usual: 0, ...more };
};

const AXES = [
  axis("nodes", "size", 16, { min: 1, usual: 3 }),
  axis("election", "budget", 255, { usual: 2 }),
  axis("transfer", "feature", 255),
  axis("reads", "variant", 1),
  axis("window", "variant", 1),
  axis("preVote", "variant", 1),
  axis("outside", "variant", 15),
  axis("recovers", "variant", 1),
  axis("deviations", "restriction", 8),
  axis("inputs", "restriction", 255, { isTotal: true }),
  axis("prepared", "restriction", 1),
  axis("crash", "budget", 255, { isFault: true, usual: 1 }),
];

type Values = { readonly [name: string]: number };

function valuesOf(choice: Choice): Values {
  const { bounds, faults } = assignmentsOf(AXES, choice);
  return { ...bounds, ...faults };
}

/** The first surveys of a library in which `outside` lets a new action happen, and the other options change nothing. */
function firstSurveys(count: number, axes: readonly Axis[] = AXES): (Values & { seconds: number })[] {
  const named = (...names: string[]): Axis[] => axes.filter(({ name }) => names.includes(name));
  const surveys = new Surveys(axes, {
    inputs: named("transfer", "reads"),
    options: named("window", "preVote", "outside"),
    properties: named("recovers"),
  });
  return Array.from({ length: count }).flatMap(() => {
    const turn = surveys.next();
    if (turn === undefined) return [];
    const at = valuesOf(turn.choice);
    const states = (5 * at.nodes!) ** at.inputs! * 4 ** at.crash! + at.outside!;
    const happened = ["election", ...(at.outside ? ["transfer"] : []), ...(at.crash ? ["crash"] : [])];
    const report: Report =
      states / 500 > turn.seconds
        ? { ending: "cut", states: 500 * turn.seconds, seconds: turn.seconds }
        : { ending: "complete", states, seconds: states / 500, happened };
    surveys.settle(turn, { ...report, isReduced: turn.isSkim === true && at.deviations === 0 });
    return { ...at, seconds: turn.seconds, skim: Number(turn.isSkim) };
  });
}

const isPair = ({ transfer, recovers }: Values): boolean => transfer! > 0 && recovers === 0;
const wideSurveys = (count: number) => firstSurveys(count).filter((at) => at.transfer! > 0 && !isPair(at));

test("only the total limits the inputs of a wide survey, and every property is asked", () => {
  for (const { election, transfer, reads, recovers, inputs } of wideSurveys(100))
    expect([election, transfer, reads, recovers]).toEqual([inputs, inputs, 1, 1]);
});

test("a pair has each of its two inputs twice at the usual size, long before a wide survey has four", () => {
  const deep = firstSurveys(100).filter(
    ({ nodes, inputs, transfer }) => nodes === 3 && inputs! > 3 && transfer! > 0,
  );
  expect(deep[0]).toMatchObject({ election: 2, transfer: 2, inputs: 4, prepared: 1, recovers: 0, skim: 1 });
  for (const { election, transfer, inputs, crash } of deep.filter(isPair))
    expect([election, transfer, crash]).toEqual([Math.ceil(inputs! / 2), Math.ceil(inputs! / 2), 0]);
});

test("both values of an option that lets a new action happen come before one that changes nothing", () => {
  const usual = wideSurveys(300).filter(({ nodes }) => nodes === 3);
  const [one, two, dull] = [["outside", 1] as const, ["outside", 2] as const, ["window", 1] as const].map(
    ([name, value]) => usual.findIndex((at) => at[name] === value),
  );
  expect(Math.min(one!, two!)).toBeGreaterThan(0);
  expect(dull).toBeGreaterThan(Math.max(one!, two!));
});

test("each option also comes with elections alone, and then with no fault", () => {
  const usual = firstSurveys(300).filter(({ nodes }) => nodes === 3);
  for (const option of ["window", "outside", "crash"])
    expect(usual.find((at) => at[option] === 1 && at.transfer === 0)).toMatchObject({
      election: 3,
      recovers: 1,
      prepared: 0,
    });
  expect(usual.filter((at) => at.transfer === 0 && at.crash && at.outside)).toEqual([]);
});

test("elections alone also meet all options at once, but for those that other inputs need", () => {
  const combined = firstSurveys(300).filter((at) => at.transfer === 0 && at.window && at.preVote);
  expect(combined[0]).toMatchObject({ nodes: 3, election: 3, recovers: 1, outside: 0, crash: 0 });
});

test("a survey that is cut comes again with twice the time, with deviations, and at last in full", () => {
  const plain = wideSurveys(300).filter(
    (at) =>
      at.nodes === 3 &&
      at.inputs === 3 &&
      at.prepared === 1 &&
      !(at.outside || at.window || at.preVote || at.crash),
  );
  expect(plain.filter(({ deviations }) => deviations === 0)).toMatchObject([
    { skim: 1, seconds: 6 },
    { skim: 1, seconds: 12 },
    { skim: 0, seconds: 6 },
    { skim: 0, seconds: 12 },
  ]);
  expect(plain.some(({ deviations }) => deviations === 1)).toBe(true);
});

test("surveys keep to the user's ranges, and end with them", () => {
  const limits: Values = {
    nodes: 2,
    election: 2,
    transfer: 1,
    inputs: 3,
    prepared: 0,
    outside: 1,
    preVote: 0,
    crash: 0,
  };
  const axes = AXES.map((one) => {
    const max = limits[one.name] ?? one.max;
    return { ...one, max, usual: Math.min(max, one.usual) };
  });
  const all = firstSurveys(1000, axes);
  expect(all.length).toBeLessThan(100);
  for (const [name, max] of Object.entries(limits)) expect(Math.max(...all.map((at) => at[name]!))).toBe(max);
});

test("there are no surveys if the total is fixed at 0", () => {
  expect([255, 0].map((max) => hasSurveys([axis("inputs", "restriction", max, { isTotal: true })]))).toEqual([
    true,
    false,
  ]);
});

test("a row of the table lacks the budgets of what has not happened", () => {
  const row = valuesOf(withoutIdle(AXES, [2, 3, 3, 1, 0, 0, 1, 1, 0, 3, 1, 1], ["election"]));
  expect(row).toMatchObject({ election: 3, transfer: 0, crash: 0, reads: 1, outside: 1, inputs: 3 });
});
