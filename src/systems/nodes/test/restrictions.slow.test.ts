/** The bounds `deviations`, `inputs` and `prepared` leave out runs, and add none. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { scaled } from "../../../test/fixtures/tiers.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { nodeModel } from "../node-model.ts";
import type { NodeOptions } from "../node-options.ts";
import { plainHost } from "./fixtures/plain-host.ts";
import { randomNodes } from "./fixtures/random-nodes.ts";
import { searchDropping, searchWhole, sightsIn } from "./fixtures/searches.ts";
import { smallRaft } from "./fixtures/small-raft.ts";

/** The local states of all nodes together, in each reachable state. */
function nodesIn(model: Model, bounds: { readonly [name: string]: number }): Set<string> {
  const instance = instantiate(model, bounds);
  const sights = [...sightsIn(instance, searchWhole(instance))];
  return new Set(sights.map((sight) => JSON.stringify(JSON.parse(sight)[0].nodes)));
}

test("a restricted search reaches a subset of the states of a less restricted search, on random nodes", async () => {
  let fewer = 0;
  const law = fc.property(randomNodes, (model) => {
    const [one, two, prepared, all] = [{ deviations: 1 }, { deviations: 2 }, { prepared: 1 }, {}].map(
      (bounds) => nodesIn(model, bounds),
    );
    for (const [part, whole] of [
      [one!, two!],
      [two!, all!],
      [prepared!, all!],
    ] as const)
      expect([...part].filter((nodes) => !whole.has(nodes))).toEqual([]);
    fewer += Number(Math.min(one!.size, prepared!.size) < all!.size);
  });
  await fc.assert(law, { numRuns: scaled(12), seed: 1 });
  expect(fewer).toBeGreaterThan(0);
});

test("the bound `inputs` keeps exactly the states within that many inputs, on random nodes", async () => {
  let fewer = 0;
  const budgets = { tick: 2, request: 1 };
  const law = fc.property(randomNodes, fc.integer({ min: 1, max: 2 }), (model, inputs) => {
    const limited = instantiate(model, { ...budgets, inputs });
    const whole = instantiate(model, budgets);
    const all = [...sightsIn(whole, searchWhole(whole))];
    const within = all.filter((sight) => {
      const [{ used }] = JSON.parse(sight);
      return used.tick + used.request <= inputs;
    });
    expect(sightsIn(limited, searchDropping(limited))).toEqual(new Set(within));
    fewer += Number(within.length < all.length);
  });
  await fc.assert(law, { numRuns: scaled(12), seed: 1 });
  expect(fewer).toBeGreaterThan(0);
});

/** n1 sends letters to n2, and n2 must not get them as `forbidden`. */
const letters = (forbidden: string, options: Partial<NodeOptions> = {}, sent = "cba"): Model =>
  nodeModel({
    name: "letters",
    about: "three messages",
    nodes: 2,
    timers: { send: 1 },
    without: ["refines-ado"],
    host: plainHost({
      start: ({ node }) => ({ node, got: "" }),
      step(s, input, effects) {
        if (input.kind === "message") s.got += input.message;
        else if (s.node === 0) for (const message of sent) effects.push({ kind: "send", to: 1, message });
      },
      observe: ({ got }) => ({ got }) as object,
    }),
    properties: ({ always }) => ({
      order: always((s) => (s.nodes.get(1) as { got?: string }).got !== forbidden),
    }),
    ...options,
  });

test.for([
  ["cba", 1, "violated"],
  ["bac", 1, "violated"],
  ["abc", 1, "holds"],
  ["abc", 2, "violated"],
] as const)(
  "never receiving the order %s, with %i deviations, gets the verdict %s",
  async ([order, deviations, verdict]) => {
    expect((await check(letters(order), { bounds: { deviations } })).verdict).toBe(verdict);
  },
);

test.for(["bags", "messages"] as const)("equal messages arrive in their order in %s", async (network) => {
  const model = letters("ababab", { network }, "ababab");
  expect((await check(model, { bounds: { deviations: 1 }, maxDepth: 7 })).verdict).toBe("violated");
});

test("no deviation reorders a channel", async () => {
  const model = letters("bac", { network: "channels" });
  expect((await check(model, { bounds: { deviations: 3 } })).verdict).toBe("holds");
});

test.for([
  { kind: "send", to: 1, message: "sync" },
  { kind: "job", queue: "disk", job: "sync" },
] as const)("a single delay holds back a $kind even if an identical copy follows", async (effect) => {
  const model = letters("!", {
    network: "channels",
    queues: effect.kind === "job" ? ["disk"] : [],
    host: plainHost({
      start: ({ node }) => ({ node, got: "" }),
      step(s, input, effects) {
        if (input.kind === "timer") {
          if (s.node === 1) effects.push(effect, effect, { kind: "send", to: 0, message: "!" });
        } else if (s.node === 0) effects.push({ kind: "send", to: 1, message: "!" });
        else s.got += input.kind === "message" && input.from === 0 ? "!" : "s";
      },
      observe: ({ got }) => ({ got }) as object,
    }),
  });
  expect(labelsOf(await check(model, { bounds: { deviations: 1 } }))).toContain("delay()");
});

test("a crash just before a call's final job does not count against the bound `deviations`", async () => {
  const model = letters("ba", {
    timers: { send: 2 },
    queues: ["disk"],
    faults: { crash: 1 },
    host: plainHost({
      start: ({ stored }) => ({ isDirty: "dirty" in stored, got: "" }),
      step(s, input, effects) {
        if (input.kind === "message") s.got += input.message;
        else if (input.kind === "job") effects.push({ kind: "store", values: { dirty: null } });
        else if (s.isDirty) for (const message of "ab") effects.push({ kind: "send", to: 1, message });
        else effects.push({ kind: "store", values: { dirty: 1 } }, { kind: "job", queue: "disk", job: 1 });
      },
      observe: ({ got }) => ({ got }) as object,
    }),
  });
  expect((await check(model, { bounds: { deviations: 1 } })).verdict).toBe("violated");
});

test("the verdict of a restricted search says which runs it covers", async () => {
  const { remarks } = await check(letters(""), {
    bounds: { deviations: 1, inputs: 2, prepared: 1 },
    properties: ["no-trap"],
  });
  expect(remarks?.filter((remark) => remark.startsWith("only runs"))).toEqual([
    "only runs that depart at most once from delivering in order, with inputs, faults and delayed or repeated messages only when all is quiet; the nodes start together, in the order of their numbers",
    "only runs with at most 2 of all timers, requests and failed sends together",
    "only runs that begin with send at n1, each when all is quiet, with no fault, deviation or other input until all is quiet again, and in which no node meanwhile ignores a message that it would heed later",
  ]);
});

const labelsOf = ({ properties }: Run): string[] =>
  properties.find(({ verdict }) => verdict === "violated")!.trace!.steps.map(({ label }) => label);

test("a prepared start saves states, and its steps begin the trace", async () => {
  const model = smallRaft("any-log", { faults: {} });
  const prepared = await check(model, { bounds: { prepared: 1 } });
  const free = await check(model);
  expect(prepared.states).toBeLessThan(free.states);
  const [first, ...others] = labelsOf(prepared);
  expect(first).toBe("election(at: n1)");
  expect(others.slice(0, 3).every((label) => label.startsWith("receive"))).toBe(true);
});

test("a prepared start finishes even if nodes acknowledge every duplicate of a message", async () => {
  const model = letters("ab", {
    network: "messages",
    timers: { send: 2 },
    host: plainHost({
      start: ({ node }) => ({ node, got: "" }),
      step(s, input, effects) {
        if (s.node === 0) {
          if (input.kind === "timer") effects.push({ kind: "send", to: 1, message: "a" });
        } else if (input.kind === "timer") s.got += "b";
        else {
          s.got ||= "a";
          effects.push({ kind: "send", to: 0, message: "ack" });
        }
      },
      observe: ({ got }) => ({ got }) as object,
    }),
  });
  expect((await check(model, { bounds: { prepared: 1 } })).verdict).toBe("violated");
});

test("a defect that needs a crash is found with two deviations", async () => {
  const result = await check(smallRaft("forgets-vote"), { bounds: { deviations: 2, request: 0 } });
  expect(result.counterexample?.name).toBe("one-leader");
});

test("a restriction that does not fit the model's properties or script is refused", () => {
  const waiting = letters("", { properties: ({ eventually }) => ({ ends: eventually(() => true) }) });
  expect(() => instantiate(waiting, { deviations: 1 })).toThrow("properties of progress");
  expect(() => instantiate(waiting, { prepared: 1 })).toThrow("properties of progress");
  expect(() => instantiate(waiting, { inputs: 1 })).toThrow("properties of progress");
  const twice = letters("", { timers: { send: 2 }, script: [0, 1].map((at) => ["send", at]) });
  expect(() => instantiate(twice, { prepared: 1, inputs: 1 })).toThrow("needs at least inputs=2");
  expect(() => instantiate(letters(""), { prepared: 1, send: 0 })).toThrow("needs at least send=1");
  expect(() => letters("", { script: [["sent", 0]] })).toThrow("script must list timers");
});

test("a harness's own bound is not taken for the restriction of the same name", () => {
  const bounds = { prepared: { default: 2, min: 0, max: 5, about: "its own" } };
  const seen: number[] = [];
  const settings = (at: { readonly [name: string]: number }) => ({ count: seen.push(...Object.values(at)) });
  instantiate(letters("", { bounds, settings }), { prepared: 5, deviations: 7 });
  expect(seen).toEqual([2, 1, 5]);
});
