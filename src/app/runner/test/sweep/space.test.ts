import { expect, test } from "vitest";
import { model, range, system } from "../../../../index.ts";
import { attachForeignCodeDigest } from "../../../../modelling/model/foreign-code.ts";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { smallRaft } from "../../../../systems/nodes/test/fixtures/small-raft.ts";
import { assignmentsOfSweepPoint, type SweepPoint } from "../../../../verdicts/sweep/axes.ts";
import { sweepAxesOf } from "../../plan/sweep-plan.ts";
import { sweepSpaceOf } from "../../sweep/space.ts";

test("a sweep classifies each feature of a library as an input, an option or a role of some nodes", () => {
  const flag = { default: 0, min: 0, max: 1, isOptional: true, about: "a flag" };
  const count = { ...flag, max: 8 };
  const raft = smallRaft(undefined, {
    timers: { election: 2, heartbeat: 0, add: "off", remove: "off" },
    bounds: { reads: flag, preVote: flag, slow: flag, recovers: flag, window: count, witnesses: count },
    settings: ({ preVote, window, witnesses, add, remove }) => ({
      preVote: preVote!,
      window: window!,
      witnesses: witnesses!,
      changes: add! + remove! > 0,
    }),
    queues: ({ slow }) => (slow ? ["disk"] : []),
    recovery: ({ recovers }) => (recovers ? { elects: "election", keepsAlive: "heartbeat" } : undefined),
  });
  const axes = sweepAxesOf(instantiate(raft), { bounds: {}, faults: {}, folder: undefined });
  const build = (choice: SweepPoint) => {
    const { bounds } = assignmentsOfSweepPoint(axes, choice);
    if (bounds.witnesses! >= bounds.nodes!) return undefined;
    const instance = instantiate(raft, bounds);
    return { instance, properties: instance.defaultProperties };
  };
  const usual = { ...build(axes.map(({ usual }) => usual))!, reductions: [], isChosen: false };
  const { options, roles, properties } = sweepSpaceOf(usual, axes, build);
  expect([options, roles, properties].map((some) => some.map(({ name }) => name))).toEqual([
    ["preVote", "slow", "window"],
    ["witnesses"],
    ["recovers"],
  ]);
});

test("a sweep classifies the bounds of a model with compiled code without building the model again", () => {
  let builds = 0;
  const compiled = model({
    name: "compiled",
    about: "stands for C code",
    bounds: {
      nodes: { default: 3, min: 2, max: 5, about: "a size" },
      batches: { default: 0, min: 0, max: 1, about: "a variant" },
    },
    system({ nodes }) {
      const count = range(0, nodes);
      attachForeignCodeDigest(count, `build ${++builds}`);
      return system({ count }, ({ always }) => ({ actions: {}, properties: { any: always(() => true) } }));
    },
  });
  const instance = instantiate(compiled);
  builds = 0;
  const axes = sweepAxesOf(instance, { bounds: {}, faults: {}, folder: undefined });
  expect([axes.map(({ kind }) => kind), builds]).toEqual([["size", "variant"], 0]);
});
