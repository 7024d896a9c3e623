import { expect, test } from "vitest";
import { Random } from "../../base/random.ts";
import { type Axis, fittedTo } from "../axes.ts";
import { randomTurns } from "../random-choices.ts";

const axes: Axis[] = [
  { name: "nodes", kind: "size", isFault: false, min: 2, max: 4, usual: 3 },
  { name: "election", kind: "budget", isFault: false, min: 1, max: 255, usual: 2 },
  { name: "reads", kind: "variant", isFault: false, min: 0, max: 1, usual: 0 },
  { name: "deviations", kind: "restriction", isFault: false, min: 0, max: 8, usual: 0 },
  { name: "crash", kind: "budget", isFault: true, min: 0, max: 2, usual: 0 },
];

test("random runs get every size and feature within the ranges, large budgets and no restriction", () => {
  const turns = randomTurns(axes, { inputs: [], options: [axes[2]!], properties: [] }, new Random(1));
  const choices = Array.from({ length: 100 }, () => turns.next().value.choice);
  const values = axes.map((_, i) => [...new Set(choices.map((choice) => choice[i]))].sort());
  expect(values).toEqual([[2, 3, 4], [6], [0, 1], [0], [2]]);
});

test("a model without budgets gets its random runs from the usual size up, even sizes too", () => {
  const sized = [{ ...axes[0]!, max: 9 }, axes[2]!];
  const turns = randomTurns(sized, { inputs: [], options: [axes[2]!], properties: [] }, new Random(1));
  const choices = new Set(Array.from({ length: 100 }, () => turns.next().value.choice.join()));
  expect([...choices].sort()).toEqual(["3,0", "4,0", "4,1", "5,0"]);
});

test("inputs are on with every option, and a further property is on in some turns only", () => {
  const features = ["reads", "preVote", "recovers"].map((name) => ({ ...axes[2]!, name }));
  const switches = { inputs: [features[0]!], options: [features[1]!], properties: [features[2]!] };
  const turns = randomTurns(features, switches, new Random(1));
  const choices = new Set(Array.from({ length: 200 }, () => turns.next().value.choice.join("")));
  expect([...choices].sort()).toEqual(["000", "100", "101", "110", "111"]);
});

test("budgets are lowered to what a run has used, within their ranges", () => {
  const last = { used: { election: 0, nodes: 2 }, spent: { crash: 1 } };
  expect(fittedTo(axes, [4, 6, 1, 0, 2], last)).toEqual([4, 1, 1, 0, 1]);
});

test("a further kind of request also gets turns without the further timers", () => {
  const inputs: Axis[] = [axes[2]!, { ...axes[2]!, name: "transfer", kind: "feature" }];
  const turns = randomTurns(inputs, { inputs, options: [], properties: [] }, new Random(1));
  const choices = new Set(Array.from({ length: 50 }, () => turns.next().value.choice.join("")));
  expect([...choices].sort()).toEqual(["00", "10", "11"]);
});
