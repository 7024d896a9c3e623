import { describe, expect, test } from "vitest";
import { scaled } from "../../../test/fixtures/tiers.ts";
import { randomsOfRuns } from "../randoms.ts";
import { type CandidateSteps, STRATEGIES, type StrategyName, stepChooser } from "../strategy.ts";

const FAULT = 9;
const TURNS = 80;

/** Steps on offer: who takes each, and by which action. */
function offer(steps: readonly { readonly agent: number; readonly action: number }[]): CandidateSteps {
  return {
    count: steps.length,
    action: (i) => steps[i]!.action,
    agent: (i) => steps[i]!.agent,
    isFault: (i) => steps[i]!.action === FAULT,
  };
}

/** What a strategy chooses turn by turn in walks where the offer is always the same. */
const walks = (name: StrategyName, offered: CandidateSteps): number[][] =>
  Array.from(randomsOfRuns(1).take(scaled(15)), (random) => {
    const choose = stepChooser(name, random, { steps: TURNS, agents: 4, hasFaults: true });
    return Array.from({ length: TURNS }, (_, turn) => choose(offered, turn));
  });

/** The part of all choices that is `choice`. */
const part = (chosen: readonly number[][], choice: number): number =>
  chosen.flat().filter((other) => other === choice).length / chosen.flat().length;

const mixed = offer([
  { agent: 0, action: 0 },
  { agent: 0, action: 0 },
  { agent: 1, action: 0 },
  { agent: 2, action: 1 },
  { agent: 3, action: FAULT },
]);

describe("a strategy of random runs", () => {
  test.each(STRATEGIES)("chooses only enabled steps, and each of them sooner or later: %s", (name) => {
    expect(new Set(walks(name, mixed).flat())).toEqual(new Set([0, 1, 2, 3, 4]));
  });

  test("gives the same chance to each step (uniform) or to each action (actions)", () => {
    const [uniform, actions] = (["uniform", "actions"] as const).map((name) => walks(name, mixed));
    for (const step of [0, 1, 2, 3, 4]) expect(part(uniform!, step)).toBeCloseTo(1 / 5, 1);
    expect(part(actions!, 3)).toBeCloseTo(1 / 3, 1);
    expect(part(actions!, 0)).toBeCloseTo(1 / 9, 1);
  });

  test("switches between agents less often than the uniform one, if it is meant to", () => {
    const agents = [0, 0, 1, 2, 3];
    const switches = (name: StrategyName): number =>
      walks(name, mixed)
        .map((chosen) => chosen.filter((step, i) => i > 0 && agents[step] !== agents[chosen[i - 1]!]).length)
        .reduce((sum, count) => sum + count, 0);
    expect(switches("few-switches")).toBeLessThan(switches("uniform") / 4);
    expect(switches("priorities")).toBeLessThan(switches("uniform") / 4);
  });

  test("can place the faults early or late in a run", () => {
    const times = (name: StrategyName): number[] =>
      walks(name, mixed).flatMap((chosen) => chosen.flatMap((step, turn) => (step === 4 ? [turn] : [])));
    expect(Math.max(...times("faults-early"))).toBeLessThanOrEqual(TURNS / 8);
    const late = walks("faults-late", mixed).map((chosen) => chosen.indexOf(4));
    expect(late.reduce((sum, turn) => sum + turn, 0) / late.length).toBeGreaterThan(TURNS / 8);
  });

  test("takes a fault where no other step is enabled", () => {
    const only = offer([{ agent: 0, action: FAULT }]);
    for (const name of STRATEGIES) expect(new Set(walks(name, only).flat())).toEqual(new Set([0]));
  });
});
