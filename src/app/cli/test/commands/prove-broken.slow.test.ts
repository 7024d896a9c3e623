import { expect, test } from "vitest";
import { catalog } from "../../../../../models/catalog.ts";
import { withInvariant } from "../../../../../models/proofs/with-invariant.ts";
import { prove } from "../../../../index.ts";
import { sampleOf } from "../../../../test/fixtures/tiers.ts";

import { project, proof } from "../fixtures/prove-command.ts";

const killed = catalog.filter(
  ({ mutant }) =>
    mutant?.survives === undefined && /(-paxos|^raft|^chain-replication)$/.test(mutant?.of ?? ""),
);

test.for(sampleOf(killed, 2).map(({ model }) => model.name))("the mutant %s is not proved", async (name) => {
  // The solver takes minutes over its sorting, and a longer search does not.
  const words = name === "multi-paxos/merges-slot-by-slot" ? ["--max-states", "20000000"] : [];
  expect(["violated", "not inductive"]).toContain((await proof(project(""), name, ...words)).verdict);
});

const conjuncts = ["paxos", "multi-paxos"].flatMap((name) => {
  const model = withInvariant(name);
  const defaults = Object.fromEntries(
    Object.entries(model.bounds).map(([bound, { default: value }]) => [bound, value]),
  );
  return Object.keys(model.system(defaults).invariant!).map((conjunct) => [name, conjunct] as const);
});

test.for(sampleOf(conjuncts, 1))("%s is not inductive without %s", async ([name, conjunct]) => {
  const { verdict, counterexample } = await prove(withInvariant(name, conjunct));
  expect([verdict, counterexample!.trace.steps.length]).toEqual(["not inductive", 1]);
});
