/** The shortcuts of a search lose no run that the manual promises. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { scaled } from "../../../test/fixtures/tiers.ts";
import { type Effect, type Input, nodeModel } from "../nodes.ts";
import { type PlainNode, plainHost } from "./fixtures/plain-host.ts";
import { ReferenceCluster, type Rules } from "./fixtures/reference-cluster.ts";
import { searchDropping, sightsIn } from "./fixtures/searches.ts";

const MAX_INPUTS = 3;
const MAX_STATES = 5000;

/** Messages and jobs are often equal. */
const anyEffect: fc.Arbitrary<Effect> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant("send"), to: fc.nat(1), message: fc.nat(1) }) },
  fc.constant({ kind: "job", queue: "disk", job: 0 } as const),
  fc.constantFrom("a", "b").map((mark) => ({ kind: "store", values: { mark } }) as const),
  fc.constantFrom("a", "c").map((mark) => ({ kind: "store", values: { mark }, unsynced: true }) as const),
  fc.constant({ kind: "sync" } as const),
);

const nameOf = (input: Input): string =>
  input.kind === "message" ? `${input.message} from ${input.from}` : input.kind;

/** A node that ignores some inputs, and remembers the order of the others. */
const anyNode = fc.func(fc.option(fc.array(anyEffect, { maxLength: 3 }), { freq: 4 })).map(
  (reaction): PlainNode<{ got: string[] }> => ({
    start({ node, stored }, effects) {
      const name = `${node}${stored.mark ?? ""}`;
      if (reaction(name, "is loud") === null) effects.push(...(reaction(name, "start") ?? []));
      return { got: [name] };
    },
    step({ got }, input, effects) {
      const name = nameOf(input) + (input.fault ? " fails" : "");
      const own = got.length > MAX_INPUTS ? null : reaction(got.join(), name);
      if (own === null) return;
      got.push(name);
      effects.push(...own);
    },
    points: ({ got }, input) => ({ fail: reaction(got.join(), nameOf(input), "writes") ? [] : ["write"] }),
    observe: (self) => self as object,
  }),
);

const anyRules: fc.Arbitrary<Rules> = fc
  .record({
    nodes: fc.constant(2),
    network: fc.constantFrom("bags", "channels", "channels", "messages"),
    deviations: fc.constantFrom(0, 1, 1, 2),
    budgets: fc.record({
      tick: fc.constantFrom(1, 1, 2),
      crash: fc.nat(1),
      duplicate: fc.nat(1),
      lose: fc.nat(1),
      fail: fc.nat(1),
    }),
  })
  .filter(({ network, budgets }) => network !== "messages" || budgets.duplicate + budgets.lose === 0)
  .filter(({ budgets }) => Object.values(budgets).reduce((sum, one) => sum + one) <= 3);

const textOf = (nodes: readonly { got: string[] }[]): string => nodes.map(({ got }) => got).join("; ");

test("a search reaches all that a cluster without shortcuts reaches, on random nodes", async () => {
  let compared = 0;
  const law = fc.property(anyNode, anyRules, (node, rules) => {
    const reachable = [...new ReferenceCluster(node, rules).reachable(MAX_STATES)];
    fc.pre(reachable.length < MAX_STATES);
    const { nodes, network, deviations } = rules;
    const { tick, ...faults } = rules.budgets;
    const model = nodeModel({
      name: "random",
      about: "random nodes",
      host: plainHost(node),
      nodes,
      network,
      timers: { tick },
      queues: ["disk"],
      faults: Object.fromEntries(Object.entries(faults).filter(([, budget]) => budget > 0)),
    });
    const instance = instantiate(model, { deviations });
    const sights = [...sightsIn(instance, searchDropping(instance))];
    const found = new Set(sights.map((sight) => textOf(JSON.parse(sight)[0].nodes)));
    // The search also lets nodes start late, and crash as they start.
    expect(reachable.map(textOf).filter((text) => !found.has(text))).toEqual([]);
    compared += found.size;
  });
  await fc.assert(law, { numRuns: scaled(30), endOnFailure: true });
  expect(compared).toBeGreaterThan(0);
});
