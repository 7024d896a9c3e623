import { expect, test } from "vitest";
import type { Axis } from "../axes.ts";
import { Probes } from "../probes.ts";

const budget = (name: string): Axis => ({ name, kind: "budget", isFault: false, min: 0, max: 9, usual: 1 });

test.for([
  [2000, 2],
  [9000, 4],
] as const)("after probes of 1000 and %i states, the next turn has %i seconds", ([second, seconds]) => {
  const probes = new Probes([budget("election"), budget("request")], [1, 1]);
  for (const states of [1000, second]) probes.settle(probes.next()!, { ending: "cut", states });
  expect(probes.next()!.seconds).toBe(seconds);
});

test("an adopted search waits for the first probes, and then gets twice the time at each turn", () => {
  const probes = new Probes([budget("election"), budget("request")], [1, 1]);
  const adopted = [7, 0];
  probes.adopt({ choice: adopted, seconds: 3 });
  const turns = Array.from({ length: 100 }, () => {
    const turn = probes.next()!;
    probes.settle(turn, { ending: "cut", states: 1000 });
    return turn;
  });
  expect(turns[0]!.choice).not.toBe(adopted);
  const own = turns.filter(({ choice }) => choice === adopted);
  expect(own.slice(0, 3).map(({ seconds }) => seconds)).toEqual([6, 12, 24]);
});
