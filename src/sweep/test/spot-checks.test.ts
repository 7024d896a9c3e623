import { expect, test } from "vitest";
import type { Axis } from "../axes.ts";
import { spotChecks } from "../spot-checks.ts";

const axis = (name: string, kind: Axis["kind"], more: Partial<Axis> = {}): Axis => {
  return { name, kind, isFault: false, min: 0, max: 9, usual: 0, ...more };
};

const [transfer, reads, slowDisk, recovers] = [
  axis("transfer", "feature"),
  axis("reads", "variant"),
  axis("slowDisk", "variant"),
  axis("recovers", "variant"),
];

function textsFor(...usual: Axis[]): string[] {
  const axes = [...usual, transfer, reads, slowDisk, recovers];
  const turns = spotChecks(axes, { inputs: [transfer, reads], options: [slowDisk], properties: [recovers] });
  return turns.map(({ choice }) =>
    choice.flatMap((value, i) => (value ? `${axes[i]!.name}=${value}` : [])).join(" "),
  );
}

const [nodes, election, crash] = [
  axis("nodes", "size", { usual: 3 }),
  axis("election", "budget", { usual: 2 }),
  axis("crash", "budget", { isFault: true }),
];

test("an option meets the faults, and a timer meets a second election with reads, and routine work", () => {
  const idle = [axis("heartbeat", "budget"), axis("prepared", "restriction", { max: 1 })];
  expect(textsFor(nodes, election, crash, ...idle)).toEqual([
    "nodes=2 election=1 crash=1 slowDisk=1",
    "nodes=2 election=2 transfer=1 reads=1",
    "nodes=3 election=1 heartbeat=1 prepared=1 transfer=1",
  ]);
});

test("they keep to the user's ranges", () => {
  expect(textsFor({ ...nodes, min: 3 }, { ...election, usual: 1, max: 1 }, { ...crash, max: 0 })).toEqual([
    "nodes=3 election=1 slowDisk=1",
    "nodes=3 election=1 transfer=1 reads=1",
    "nodes=3 election=1 transfer=1",
  ]);
});
