/** Models whose counts are published elsewhere, and every model of the catalog against the plain implementation. */

import { describe, expect, test } from "vitest";
import { explore, instantiate } from "../../src/index.ts";
import { runReferenceSearch } from "../../src/search/explore/plain-search.ts";
import * as tree from "../../src/specifications/ado/ado-21.ts";
import { catalog } from "../catalog.ts";

const maxBytes = 2 ** 28;

function entryOf(name: string): (typeof catalog)[number] {
  return catalog.find(({ model }) => model.name === name)!;
}

describe("paxos has the states that TLC finds for the specification Paxos with 3 acceptors and 2 values", () => {
  // github.com/tlaplus/Examples, MCPaxosTiny (2 ballots); the same with workers, and with 3 ballots, is among the slow tests. Steps are this project's own figures:
  // TLC counts one for each message that justifies a proposal too, Muchado one for each ballot, quorum and value.
  const { model } = entryOf("paxos");

  test("with 2 ballots", () => {
    const found = explore(instantiate(model, { ballots: 2 }), { maxBytes });
    expect(found).toMatchObject({ ending: "complete", states: 3921, transitions: 23_466, depth: 16 });
  });

  test("with 2 ballots on plain data", () => {
    const { states, edges, depth } = runReferenceSearch(instantiate(model, { ballots: 2 }));
    expect([states.length, edges.length, depth]).toEqual([3921, 23_466, 16]);
  });
});

describe("the ADO of 2 clients and 3 times has as many states packed as its published rules give on cache trees", () => {
  test.each([
    [1, 778],
    [2, 5062],
  ])("with %i methods at a time", (methods, states) => {
    expect(explore(instantiate(entryOf("ado").model, { methods }), { maxBytes }).states).toBe(states);
    expect(statesOfTrees(2, 3, methods)).toBe(states);
  });
});

/** Breadth-first search over the functions of `src/specifications/ado/ado-21.ts`: an implementation that shares nothing with the model. */
function statesOfTrees(clients: number, times: number, methods: number): number {
  const known = new Set([JSON.stringify(tree.EMPTY_ADO)]);
  const queue = [tree.EMPTY_ADO];
  for (const ado of queue) {
    for (const next of successors(ado, clients, times, methods)) {
      const key = JSON.stringify(next);
      if (!known.has(key)) queue.push(next);
      known.add(key);
    }
  }
  return known.size;
}

function successors(
  ado: tree.Ado2021State,
  clients: number,
  times: number,
  methods: number,
): tree.Ado2021State[] {
  const open = tree.winnablePullTimes(ado, times);
  const found = open.map((time) => tree.applyAdoPreempt(ado, time));
  for (let client = 0; client < clients; client++) {
    for (const time of open)
      for (const at of tree.pullableCacheIds(ado)) found.push(tree.applyAdoPull(ado, client, time, at));
    for (const at of tree.pushableCaches(ado, client)) found.push(tree.applyAdoPush(ado, client, at));
    const next = tree.clientNextCacheId(ado, client) ?? "";
    const own = next.split("/").filter((step) => step === `${client}:${tree.cacheTime(next)}`).length - 1;
    if (own < methods) found.push(tree.applyAdoInvoke(ado, client, "m"));
  }
  return found.filter((next) => next !== undefined);
}
