/** Declarations that would be accepted and then ignored. */

import { expect, test } from "vitest";
import { explore } from "../../../../search/explore/explore.ts";
import { equal } from "../../../schema/equal.ts";
import type { RecordFieldTypes } from "../../../schema/schema.ts";
import {
  array,
  flag,
  interned,
  list,
  messages,
  oneOf,
  option,
  range,
  record,
  sequence,
  set,
  subset,
  volatile,
} from "../../../schema/schema.ts";
import { forget } from "../../../schema/types/record.ts";
import { instantiate } from "../../instance.ts";
import { model, type Parts, type State, type Vocabulary } from "../../model.ts";
import { enabledSteps } from "../../plain.ts";
import { system } from "../../vocabulary.ts";

/** Calls a function with arguments that its type does not allow. */
const loosely = <R>(call: (...given: never[]) => R, ...given: unknown[]): R => call(...(given as never[]));

const built = <const F extends RecordFieldTypes>(
  fields: F,
  parts: (words: Vocabulary<State<F>>) => Partial<Parts<State<F>>>,
) =>
  instantiate(
    model({
      name: "declared",
      about: "one declaration",
      bounds: {},
      system: () => system(fields, (words) => ({ actions: {}, ...parts(words) })),
    }),
  );

const yes = (): boolean => true;

test.each<[string, () => unknown]>([
  ["flag() takes no further argument, and got true", () => loosely(flag, true)],
  ["range(low, high) takes no further argument", () => loosely(range, 0, 3, 2)],
  ["array(index, type) takes no further argument", () => loosely(array, 2, flag(), true)],
  ["min is no option of subset", () => loosely(subset, flag(), { min: 1 })],
  ["the options of set are 3", () => loosely(set, flag(), 3)],
  ["capcity is no option of interned", () => loosely(interned, [], { capcity: 3 })],
  ["the fields of a record are a Map", () => loosely(record, new Map([["on", flag()]]))],
  ["the types of messages are a Map", () => loosely(messages, new Map())],
  ["volatile marks a whole field", () => loosely(option, volatile(flag()))],
  ["volatile marks a whole field", () => loosely(messages, { ping: { on: volatile(flag()) } })],
])("A wrongly declared type is refused: %s", (message, declare) => {
  expect(declare).toThrow(message);
});

test("A type constructor accepts a harmless extra argument, as in flag(false)", () => {
  expect([loosely(flag, false).size, loosely(range, 1, 3, 1).size, ["a"].map(() => flag()).length]).toEqual([
    2, 3, 1,
  ]);
});

test.each<[string, (words: Vocabulary<unknown>) => object]>([
  ["its properties are a Map", ({ always }) => ({ properties: new Map([["fine", always(yes)]]) })],
  ["its faults are a function", () => ({ faults: () => ({}) })],
  ["the options of an action are a function", ({ action }) => ({ init: loosely(action, {}, yes, yes) })],
  [
    "the options of a property are a function",
    ({ always }) => ({ properties: { p: loosely(always, yes, yes) } }),
  ],
  [
    "eventually(test) takes no further",
    ({ eventually }) => ({ properties: { p: loosely(eventually, yes, yes) } }),
  ],
  [
    "alwaysEach takes the number",
    ({ alwaysEach }) => ({ properties: { p: loosely(alwaysEach, [0, 1], yes) } }),
  ],
  [
    "invariants is no option of the specification of property",
    ({ refines }) => ({ properties: { p: loosely(refines, { events: [], invariants: yes }, yes) } }),
  ],
])("A wrongly declared system is refused: %s", (message, parts) => {
  expect(() => built({ on: flag() }, parts)).toThrow(message);
});

test("A crash resets volatile fields in every type, on packed and on plain states", () => {
  const peer = record({ term: range(0, 1), acked: volatile(flag()) });
  const [full, lost] = [true, false].map((acked) => ({ term: 1, acked }));
  const types = [
    array(1, array(1, peer)),
    option(peer),
    list(peer, 2),
    sequence(peer, 2),
    set(peer),
    subset(peer),
  ];
  const holding = (one: unknown): unknown[] => [[[one]], one, [one], [one], [one], [one]];
  for (const [i, type] of types.entries()) {
    const instance = built({ node: record({ part: type }) }, ({ action, fault, always }) => ({
      init: action({}, (s) => void Object.assign(s.node, { part: holding(full)[i] })),
      faults: { crash: fault({}, (s) => forget(s.node)) },
      properties: { kept: always((s) => !equal(s.node, { part: holding(lost)[i] })) },
    }));
    expect([i, explore(instance).violations.length]).toEqual([i, 1]);
    const [crash] = enabledSteps(instance, { node: { part: holding(full)[i] }, spent: { crash: 0 } });
    expect(crash!.after).toMatchObject({ node: { part: holding(lost)[i] } });
  }
});

test("Subsets and sets are equal whatever order their names were declared in", () => {
  const [up, down] = [oneOf("a", "b"), oneOf("b", "a")];
  const fields = { one: subset(up), other: subset(down), ups: set(up), downs: set(down) };
  const instance = built(fields, ({ action, always }) => ({
    init: action(
      {},
      (s) => void Object.assign(s, ...Object.keys(fields).map((name) => ({ [name]: ["a", "b"] }))),
    ),
    properties: { same: always((s) => s.one === s.other && equal(s.ups, s.downs) && equal(s.one, s.downs)) },
  }));
  expect(explore(instance)).toMatchObject({ ending: "complete", states: 1, violations: [] });
});

test.each<[object, string]>([
  [{ invariant: (count: number) => count < 2 }, "violation"],
  [{ invariant: () => true, initial: () => true }, "complete"],
  [{ explain: () => ({ events: [], error: "illegal" }) }, "fault"],
])(
  "A specification may return booleans, but an unknown field in explain's result is an error: %#",
  (own, ending) => {
    const specification = {
      initial: () => undefined,
      explain: () => ({ events: [] }),
      events: [],
      print: () => [],
      ...own,
    };
    const instance = built({ count: range(0, 2) }, ({ action, refines }) => ({
      actions: { count: action({ to: range(0, 2) }, (s, { to }) => void Object.assign(s, { count: to })) },
      properties: { refines: refines(specification, (s) => s.count) },
    }));
    expect(explore(instance).ending).toBe(ending);
  },
);

test("The audit reports !== against a constant object that only a single step stores", () => {
  const ENTRY = { term: 1 };
  const instance = built(
    { n: range(0, 3), last: option(record({ term: range(0, 1) })) },
    ({ action, always }) => ({
      actions: {
        go: action({}, (s) => {
          if (s.n === 3) return false;
          s.last = ++s.n === 2 ? ENTRY : null;
        }),
      },
      properties: { other: always((s) => s.last !== ENTRY) },
    }),
  );
  expect(explore(instance).fault?.message).toContain("equal(a, b)");
});
