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
