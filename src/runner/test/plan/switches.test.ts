import { expect, test } from "vitest";
import { instantiate } from "../../../model/instance.ts";
import { smallRaft } from "../../../nodes/test/fixtures/small-raft.ts";
import { assignmentsOf } from "../../../sweep/axes.ts";
import { axesOf } from "../../plan/sweep-plan.ts";
import { switchesOf } from "../../sweep/switches.ts";

test("a feature is an input unless it has a setup or a property of its own", () => {
  const flag = { default: 0, min: 0, max: 1, isOptional: true, about: "a flag" };
  const model = smallRaft(undefined, {
    timers: { election: 2, heartbeat: 0, add: "off", remove: "off" },
    bounds: { reads: flag, preVote: flag, slow: flag, recovers: flag },
    settings: (at) => ({ preVote: at.preVote!, changes: at.add! + at.remove! > 0 }),
    queues: ({ slow }) => (slow ? ["disk"] : []),
    recovery: ({ recovers }) => (recovers ? { elects: "election", keepsAlive: "heartbeat" } : undefined),
  });
  const axes = axesOf(instantiate(model), { bounds: {}, faults: {}, folder: undefined });
  const { inputs, options, properties } = switchesOf(axes, (choice) => {
    const instance = instantiate(model, assignmentsOf(axes, choice).bounds);
    return { instance, properties: instance.defaultProperties };
  });
  expect([inputs, options, properties].map((some) => some.map(({ name }) => name))).toEqual([
    ["add", "remove", "reads"],
    ["preVote", "slow"],
    ["recovers"],
  ]);
});
