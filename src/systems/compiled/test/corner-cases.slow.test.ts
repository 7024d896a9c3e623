import { expect, test } from "vitest";
import { foreignCodeDigestsIn } from "../../../modelling/model/foreign-code.ts";
import { type Instance, instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { initialStates } from "../../../modelling/model/plain.ts";
import {
  array,
  bags,
  flag,
  messages,
  node,
  oneOf,
  range,
  record,
  sequence,
  subset,
  volatile,
} from "../../../modelling/schema/schema.ts";
import { explore } from "../../../search/explore/explore.ts";
import { judge } from "../../../verdicts/judge/judge.ts";
import { codeDigest } from "../compile.ts";
import { compiledSystem } from "../compiled-system.ts";

const nodes = node(1);
const types = { ping: { value: range(0, 1), to: nodes, from: nodes } };
const state = { a: flag(), b: flag(), bad: flag() };
const code = { files: [new URL("./fixtures/test-corners.c", import.meta.url)] };
type PartsOf = Parameters<typeof compiledSystem<typeof state, typeof types>>[1];

/** One node, which is never to set `bad`. */
function instanceOf(parts: PartsOf, otherwise: object = {}): Instance {
  const system = () =>
    compiledSystem({ code, nodes, state, network: messages(types), ...otherwise }, (words) => ({
      ...parts(words),
      properties: { good: words.always((s) => !s.nodes[0]!.bad || "bad") },
    }));
  return instantiate(model({ name: "corner", about: "a corner", bounds: {}, system }));
}

/** What is wrong, and after which step; or "holds". */
function outcomeOf(parts: PartsOf, otherwise?: object): string {
  const instance = instanceOf(parts, otherwise);
  const told = {
    target: "corner",
    workers: 1,
    seconds: 0,
    repeat: "",
    properties: instance.defaultProperties,
  };
  const { failure, properties } = judge(instance, explore(instance), told);
  const violated = properties.find(({ verdict }) => verdict === "violated");
  return (
    failure?.message ?? (violated ? `${violated.why} after ${violated.trace!.steps.at(-1)!.label}` : "holds")
  );
}

test("a message that a node addresses to itself arrives", () => {
  const parts: PartsOf = ({ called, receives }) => ({
    actions: { ping_once: called(), on_ping: receives("ping") },
  });
  expect(outcomeOf(parts)).toContain("bad after on_ping");
});

test("a buffer of negative length is reported as out of range", () => {
  const queue = { struct: "queue", state: { log: sequence(range(0, 1), 2), bad: flag() } };
  expect(outcomeOf(({ called }) => ({ actions: { pop: called() } }), queue)).toContain(
    "pop leaves log_length: -1 is not in 0..2",
  );
});

test("a field of which only a part is volatile is refused", () => {
  const mixed = record({ lost: volatile(flag()) });
  for (const a of [mixed, record({ rows: array(2, mixed) })])
    expect(() => instanceOf(() => ({ actions: {} }), { state: { ...state, a } })).toThrow(
      "part of a is volatile",
    );
});

test("what init writes to the disk stays there, even if it is the field's default value", () => {
  const pair = { struct: "pair", state: { a: flag(), cells: array(2, flag()), bad: flag() } };
  const parts: PartsOf = ({ action, called, crash }) => ({
    init: action({}, (s) => {
      Object.assign(s.nodes[0]!, { a: true, cells: [true, true] });
      s.disk[0]!.a = false;
      Reflect.get(s.disk[0]!, "cells").set(0, false);
    }),
    actions: { look: called() },
    faults: { crash: crash("look") },
  });
  expect([...initialStates(instanceOf(parts, pair))]).toMatchObject([
    { disk: [{ a: false, cells: [false, true] }] },
  ]);
  expect(outcomeOf(parts, pair)).toBe("bad after crash(point: n1)");
});

test("a node whose fields are all volatile runs and crashes without a disk", () => {
  const forgetful = { state: { a: volatile(flag()), b: volatile(flag()), bad: volatile(flag()) } };
  const parts: PartsOf = ({ called, crash }) => ({
    actions: { follow: called() },
    faults: { crash: crash("rest") },
  });
  expect(explore(instanceOf(parts, forgetful))).toMatchObject({ ending: "complete", fault: undefined });
});

test("a message is gone from a bag when a node crashes while handling it", () => {
  const parts: PartsOf = ({ called, crash, receives }) => ({
    actions: { ping_once: called(), count_ping: receives("ping") },
    faults: { crash: crash("rest") },
  });
  expect(outcomeOf(parts, { network: bags(types, 2) })).toBe("holds");
});

test.each([
  ["late_unset", "reads a local variable that was never set"],
  ["late_flip", "changes the variable flipped"],
])("%s is still detected after thousands of calls", (name, message) => {
  const counter = { struct: "counter", state: { count: range(0, 2100), bad: flag() } };
  expect(outcomeOf(({ called }) => ({ actions: { [name]: called() } }), counter)).toContain(message);
});

test("enums and sets are passed to a C function as numbers, and record parameters are refused", () => {
  const method = oneOf("PUT", "GET");
  const mask = subset(node(2));
  expect(outcomeOf(({ called }) => ({ actions: { request: called({ method, mask }) } }))).toMatch(
    /^bad after request.*PUT.*n1, n2/,
  );
  expect(() =>
    instanceOf(({ called }) => ({ actions: { request: called({ method, mask: record(state) }) } })),
  ).toThrow("the parameter mask of request has a type that no argument can have");
  expect(
    outcomeOf(({ called, chosen }) => ({
      actions: { request: called({ method: chosen(() => ["PUT"]), mask }) },
    })),
  ).toContain("the code takes a number");
});

test("a node can crash during its restart, and each such crash counts against the budget", () => {
  const counter = { struct: "counter", state: { count: range(0, 9), bad: flag() } };
  const outcomeAt = (budget: number) =>
    outcomeOf(
      ({ called, crash }) => ({
        actions: { rest: called() },
        faults: { power: crash("recover", { budget }) },
      }),
      counter,
    );
  expect([1, 2].map(outcomeAt)).toEqual(["holds", "holds"]);
  expect(outcomeAt(3)).toBe(
    `bad after power(point: n1${", and again in its restart once it persists".repeat(2)})`,
  );
  expect(outcomeAt(6)).toContain("give power a budget of 5 at most");
});

test("a state's type lists the compiled code that changes it, also within a larger state", () => {
  const { root } = instanceOf(({ called }) => ({ actions: { rest: called() } }));
  expect(foreignCodeDigestsIn(record({ part: root }))).toEqual([codeDigest(code)]);
});

test("an access through a null pointer within the C library traps", () => {
  expect(outcomeOf(({ called }) => ({ actions: { parse: called() } }))).toContain("through a null pointer");
});

test("an access through a null pointer outside the C library is blamed on its own function", () => {
  expect(outcomeOf(({ called }) => ({ actions: { peek: called() } }))).toContain("stack, in peek,");
});
