import { describe, expect, test } from "vitest";
import multiPaxos from "../../../../../models/protocols/multi-paxos.ts";
import raft from "../../../../../models/protocols/raft.ts";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { model } from "../../../../modelling/model/model.ts";
import { system } from "../../../../modelling/model/vocabulary.ts";
import { received } from "../../../../modelling/schema/received.ts";
import { array, flag, messages, node, record, set } from "../../../../modelling/schema/schema.ts";
import { explore } from "../../explore.ts";
import { NoSymmetry } from "../../reduce/interchangeable.ts";
import { findRoles } from "../../reduce/roles.ts";
import { compare, countOrbits } from "../fixtures/symmetry.ts";

/** The first node asks, and all answer. With `isPartial`, it does not count the answer of the last. */
function poll(isPartial: boolean) {
  const id = node(3);
  const state = {
    nodes: array(id, record({ hasAsked: flag(), heard: set(id), hasAnswered: flag() })),
    sent: messages({ answer: { from: id, to: id } }),
  };
  const parts = system(state, ({ action, always }) => ({
    actions: {
      ask: action({}, (s) => {
        s.nodes[0]!.hasAsked = true;
      }),
      answer: action({ from: id, to: id }, (s, { from, to }) => {
        if (!s.nodes[to]!.hasAsked) return false;
        s.nodes[from]!.hasAnswered = true;
        s.sent.answer.send({ from, to });
      }),
      hear: action({ answer: received(state.sent, "answer") }, (s, { answer: { from, to } }) => {
        if (isPartial && from > 0) return false;
        s.nodes[to]!.heard.add(from);
      }),
    },
    properties: { few: always((s) => s.nodes[0]!.heard.size < 3) },
  }));
  return instantiate(model({ name: "poll", about: "", bounds: {}, system: () => parts }));
}

describe("the symmetry of one role", () => {
  test("is found for the acceptors in Multi-Paxos, and keeps one state of each orbit", () => {
    const instance = instantiate(multiPaxos);
    const groups = findRoles(instance);
    const sites = ["nodes[*].promised", "nodes[*].accepted", "sent.promise.from", "sent.accepted.from"];
    expect(groups).toEqual([{ sort: "n1..n3", first: 0, size: 3, sites }]);
    const full = explore(instance, { auditWork: 0 });
    expect(countOrbits(instance, full, groups)).toEqual({
      orbits: compare(instance, full, groups).states,
      states: full.states,
    });
  });

  test("covers only the message fields, indices and values that hold ids of that role", () => {
    const instance = poll(false);
    const groups = findRoles(instance);
    expect(groups[0]!.sites).toEqual(["nodes[*].heard (value)", "nodes[*].hasAnswered", "sent.answer.from"]);
    expect(compare(instance, explore(instance), groups).violations).toHaveLength(1);
  });

  test("is ordinary symmetry where that covers all ids", () => {
    expect(findRoles(instantiate(raft))).toEqual([{ sort: "n1..n3", first: 0, size: 3 }]);
  });

  test("falls back to the fully interchangeable ids if no role is symmetric in all ids", () => {
    expect(findRoles(poll(true))).toEqual([{ sort: "n1..n3", first: 1, size: 2 }]);
  });

  test("is refused if nothing is interchangeable", () => {
    expect(() => findRoles(instantiate(multiPaxos, { nodes: 1 }))).toThrow(NoSymmetry);
  });
});
