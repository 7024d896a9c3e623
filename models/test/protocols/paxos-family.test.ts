import { describe, expect, test } from "vitest";
import { explore, instantiate } from "../../../src/index.ts";
import { packState } from "../../../src/modelling/model/instance.ts";
import multiPaxos from "../../protocols/multi-paxos.ts";
import singlePaxos from "../../protocols/single-paxos.ts";
import verticalPaxos from "../../protocols/vertical-paxos.ts";
import { expectEveryEvent, outcome, withTwoBallots } from "../fixtures/check.ts";

/** States, transitions and depth; our own counts. */
const runs = [
  { model: singlePaxos, counts: [6545, 29798, 17] },
  { model: multiPaxos, counts: [7733, 34159, 19] },
  { model: verticalPaxos, counts: [12922, 58400, 19] },
];

describe("the Paxos family refines the ADO without being vacuous, with the pinned numbers of states", () => {
  test.each(runs)("$model.name with two ballots", ({ model, counts }) => {
    expect(outcome(withTwoBallots(model))).toEqual(counts);
  });
});

test.each([singlePaxos, multiPaxos, verticalPaxos])("every kind of ADO event occurs in $name", (model) => {
  expectEveryEvent(model);
});

describe("the bounds of the Paxos family", () => {
  test("allow logs of more than six methods, and more than four ballots", () => {
    const instance = instantiate(multiPaxos, { nodes: 1, ballots: 5, entries: 2 }, { crash: 0 });
    const { ending, depth } = explore(instance, { maxDepth: 8, auditWork: 0 });
    expect({ ending, depth }).toEqual({ ending: "depth", depth: 8 });
    const log = [1, 2, 3, 4, 5].flatMap((ballot) => [`m${ballot}.1`, `m${ballot}.2`]);
    const { root, address } = instance;
    const state = {
      ...root.initial,
      nodes: [{ ...(root.initial as { nodes: object[] }).nodes[0], held: log }],
    };
    expect(root.load(packState(instance, state), address)).toEqual(state);
  });

  test("must give Vertical Paxos more than one ballot, or it has nothing to read", () => {
    expect(() => instantiate(verticalPaxos, { ballots: 1 })).toThrow("ballots=1 is not an integer in 2..8");
  });
});
