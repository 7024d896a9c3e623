/** Mistakes that a search reports only at sizes above the default. */

import { expect, test } from "vitest";
import { type Instance, instantiate } from "../../../modelling/model/instance.ts";
import { assumptionsAboutCode } from "../check/mistakes.ts";
import { interpretationAtBounds } from "../check/translation.ts";
import { ParameterizedModelTranslation } from "../stages/all-sizes.ts";
import { untranslatableProperties } from "../stages/uncovered.ts";
import { SymbolicSystem } from "../system/symbolic-system.ts";
import { Unprovable } from "../values/execution.ts";
import { checked, settingOf } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";

const before = `const links = channels(1, 1, { vote: { granted: flag() }, ping: {} }, 1);
  const jobs = option(record({ type: oneOf("put"), isUrgent: flag() })).values().slice(1);`;
const state =
  "links, rows: array(2, record({ id })), logs: array(2, list(id, 1)), last: option(record({ id }))";
const instanceWith = (parts: string, bounds = "") =>
  instantiate(modelFrom(sourceOf({ before, bounds, state, parts })));
const large = (body: string): string =>
  `actions: { go: action({ head: received(links) }, (s, { head }) => { if (nodes > 2) { ${body} } }) }`;
const LOST = "const own = { id: 0 }; s.last = own; own.id = 1;";
const EFFORT = { share: 0.2, sizes: 3 };

test.for([
  [large("if (!head.message.grantd) return false;"), "grantd is not a field"],
  [large("if (head.sender !== 0) return false;"), "sender is not a field"],
  [large("if (s.logs[0] !== s.logs[1]) return false;"), "never the same object"],
  [`actions: {}, init: action({}, (s) => { if (nodes > 2) { ${LOST} } })`, "took a copy"],
  [
    large("matchesBranch([], { where: '', at: { round: 1, index: { toString: 1 } }, content: 0 }, () => 0);"),
    "an object with toString",
  ],
  [large("oneOf('a', 'a');"), "different names"],
  [large("return s.spent.crash > 0;"), "cannot read spent"],
  [
    `actions: { go: action({ job: chosen(() => jobs) }, (s, { job }) => nodes > 2 && !job.isUrgnet) }`,
    "isUrgnet is not a field",
  ],
  [
    `actions: { go: action({}, (s) => void (s.last = null)) },
      properties: { p: refines({ initial() {}, events: [], print: () => [], explain: () => ({ events: [{ toString: 1 }] }) }, (s) => s.last) }`,
    "an object with toString",
  ],
  [
    `actions: {}, properties: { "p/view": always(() => true), p: refines(adoSpecification(), () => ({ rounds: [], answers: [] })) }`,
    "rename it",
  ],
] as const)("%s is refused", async ([parts, message]) => {
  await expect(checked(instanceWith(parts), EFFORT)).rejects.toMatchObject({
    name: "Unprovable",
    message: expect.stringContaining(message),
  });
});

test("a proof sees the keys of the helper object from system() in the same order as JavaScript", async () => {
  const parts =
    "actions: { go: action({}, (s) => void (s.owner = Object.keys(words)[4] === 'refines' ? 1 : 0)) }";
  const source = sourceOf({ state: "owner: id", parts }).replace(
    /\(\{ action, [^}]*\}\)/,
    "(words, { action } = words)",
  );
  expect((await checked(instantiate(modelFrom(source)), EFFORT)).summary.steps).toBeGreaterThan(0);
});

test("adding a field to the helper object from system() throws", () => {
  const writing = sourceOf({
    before: "system({}, (words) => void (words.shared = 1));",
    state: "owner: id",
    parts: "actions: {}",
  });
  expect(() => instantiate(modelFrom(writing))).toThrow("not extensible");
});

test("an explanation that is an instance of a class is refused", async () => {
  const source = sourceOf({
    state: "owner: id",
    parts: `actions: { move: action({ to: id }, (s, { to }) => void (s.owner = to)) },
      properties: { p: refines({ initial() {}, events: [], print: () => [], explain: () => FINE }, (s) => s.owner) }`,
  });
  const model = modelFrom(`((FINE) => ${source})(new (class Fine { events = []; })())`);
  await expect(checked(instantiate(model), EFFORT)).rejects.toThrow("needs a plain object");
});

test.for(["", "min: 3,"])("a bound with { %s default: 2 } is refused", async (min) => {
  const instance = instanceWith("actions: {}", `nodes: { ${min} default: 2, max: 4, about: "" }`);
  await expect(checked(instance, EFFORT)).rejects.toThrow("needs a min");
});

const assumedWith = (body: string): Promise<string[]> => assumedFor(instanceWith(large(body)));

async function assumedFor(instance: Instance): Promise<string[]> {
  const all = new ParameterizedModelTranslation(instance.model, settingOf(instance));
  await all.stateSteps();
  return assumptionsAboutCode(all, instance);
}

test.for([
  ["return s.rows[0] === s.last;", /===.*: go$/],
  ["oneOf(s.last ? 'a' : 'b', 'a');", /could not declare: go$/],
  ["const own = s.rows[0]; s.rows[0] = own; if (own === s.rows[0]) s.last = null;", /replaces: go$/],
  ["range(0, 4, 2);", /could not declare: go$/],
  [LOST, /copy of it: go$/],
  ["const own = []; s.logs[0] = own; own.push(0);", /copy of it: go$/],
  ["const next = { ...s, last: null }; return !equal(next, s) && next;", /next state.*: go$/],
  ["s = ((old) => ({ ...old, last: null }))(s);", /next state.*: go$/],
  ["return s.last?.[nodes > 5 ? 'di' : 'id'] === 0;", /lacks: go$/],
  ["return (s.last ?? { id: 0 }).di === 0;", /lacks: go$/],
] as const)("the verdict names %s", async ([body, text]) => {
  expect(await assumedWith(body)).toEqual([expect.stringMatching(text)]);
});

test("a proof lists an assumption for Array.from on a value that may be a record of the state", async () => {
  const parts = "actions: { go: action({}, (s) => nodes > 2 && void Array.from(s.like ?? { length: 0 })) }";
  const source = sourceOf({ state: "owner: id, like: option(record({ length: range(1, 2) }))", parts });
  expect(await assumedFor(instantiate(modelFrom(source)))).toEqual([expect.stringMatching(/lacks: go$/)]);
});

test("a proof lists an assumption for an action that may read a field missing from a `chosen` record", async () => {
  const parts =
    "actions: { go: action({ job: chosen(() => [null, ...jobs]) }, (s, { job }) => !(job ?? { type: 'put', isUrgent: false }).isUrgnet) }";
  expect(await assumedFor(instanceWith(parts))).toEqual([expect.stringMatching(/lacks: go$/)]);
});

test.for([
  large("option(digit).print(1);"),
  "actions: { stay: action({}, () => {}) }, properties: { go: step((_, s) => s.last === null || digit.print(1)) }",
])("the verdict names a call of a print that the model has replaced: %s", async (parts) => {
  const source = sourceOf({ before, state, parts });
  const model = modelFrom(`((digit) => ${source})(Object.assign(range(0, 9), { print: String }))`);
  expect(await assumedFor(instantiate(model))).toContainEqual(expect.stringMatching(/`print`.*: go$/));
});

test.for([
  "const get = () => most; if (get) return get; const most = 3;",
  "let get; try { get = () => most; JSON.parse(''); const most = 3; } catch {} return get;",
  "switch (1) { case 0: const most = 3; case 1: return () => most; }",
])("the verdict names a read of a constant that was skipped when the model loaded: %s", async (skipping) => {
  const source = sourceOf({ before, state, parts: large("get();") });
  const model = modelFrom(`((get) => ${source})((() => { ${skipping} })())`);
  expect(await assumedFor(instantiate(model))).toEqual([expect.stringMatching(/has skipped: go$/)]);
});

test("a oneOf whose names are spread from a filtered array is translated exactly", async () => {
  const names = "const role = oneOf('voter', ...id.values().filter((at) => at === 3).map(() => 'witness'));";
  const parts = "actions: { go: action({}, (s) => void (s.count = option(role).values().length)) }";
  const source = sourceOf({ before: names, state: "id, count: range(0, 3)", parts });
  expect((await checked(instantiate(modelFrom(source)), EFFORT)).uncompared).toEqual([]);
});

test("a proof needs no assumption for correct code that compares rows or builds local objects", async () => {
  const body = `if (head.message.granted || s.rows[0] === s.rows[1]) return false;
    const own = { id: 0 }; own.id = 1; s.last = own; majority(range(0, nodes)); id.print(0);`;
  expect(await assumedWith(body)).toEqual([]);
  expect((await checked(instanceWith(large(body)), EFFORT)).uncompared).toEqual([]);
});

test.for([
  'oneOf(...["a", "b", "c", "d", "e", "f"].slice(nodes))',
  "array(2, oneOf(...(nodes < 6 ? ['a'] : [])))",
])("a proof excludes the sizes at which the history type %s has no values", (type) => {
  const base = sourceOf({ state: "id", parts: "actions: {}" });
  const instance = instantiate(
    modelFrom(`withHistory(${base}, ({ nodes }) => ({ fields: { past: ${type} }, after: {} }))`),
  );
  const all = new ParameterizedModelTranslation(instance.model, settingOf(instance));
  const isLeftOut = (nodes: number): boolean =>
    all.system.refusals.some(({ when }) => interpretationAtBounds(all, { nodes }).holds(when));
  expect([5, 6].map(isLeftOut)).toEqual([false, true]);
});

test.for([
  ["a computed name of a parameter", "return p[s.a > 5 ? 'other' : 'to'] > 0;", /not a parameter/],
  ["a name in a copy of the parameters", "return id.values().map(() => p)[0].other > 0;", /not a parameter/],
  [
    "a declaration that a return skips",
    "const make = () => { const get = () => most; if (s.a > 5) return get; const most = 3; return get; }; make()();",
    /skipped the declaration of most/,
  ],
  [
    "which objects a loop has stored",
    "const slots = [null, null]; for (const i of id.values()) if (i < 2) slots[i] = {}; return slots[0] === slots[1];",
    /the same one/,
  ],
  ["a subset with fewer than no elements", "subset(id, { atLeast: -s.a, atMost: -s.a });", /no value/],
  [
    "names that change in a loop",
    "for (const i of id.values()) if (option(oneOf('a' + i, 'b')).values()[1] === 'b') return false;",
    /changes in a loop/,
  ],
  ["a function that a block declares again", "function f() {} { function f() {} }", /two declarations of f/],
  [
    "parameters that a loop hands on",
    "return id.values().reduce((q, to) => (to > s.a ? p : q), { to: 0 }).other > 0;",
    /not a parameter/,
  ],
  ["frozen parameters", "Object.freeze(p);", /cannot freeze/],
  ["the text of a function", "return 'f' + (() => 1) !== '';", /function/],
] as const)("a proof does not overlook %s", ([, body, message]) => {
  const parts = `actions: { go: action({ to: id }, (s, p) => { ${body} }) }`;
  expect(objectionsTo(sourceOf({ state: "a: id", parts }))).toMatch(message);
});

test("a proof refuses an action body, selected by a bound, that reads another action's parameter", () => {
  const parts = `actions: { go: action({}, nodes > 2 ? (s, p) => p.to > 0 : () => {}),
    other: action({ to: id }, nodes > 2 ? () => {} : () => true) }`;
  expect(objectionsTo(sourceOf({ state: "a: id", parts }))).toMatch("not a parameter");
});

test("=== on sequences is refused if the state has their records' fields in two orders", async () => {
  const source = sourceOf({
    before: "const log = () => sequence(record({ v: flag(), u: flag() }), 1), all = log().values();",
    state: "last: option(record({ u: flag(), v: flag() })), log: log()",
    parts: "actions: { go: action({}, (s) => all.some((one) => one === s.log)) }",
  });
  await expect(checked(instantiate(modelFrom(source)), EFFORT)).rejects.toThrow("in one order");
});

test("a wrapper cannot drop the update of the history from a body", () => {
  const base = sourceOf({ state: "a: id", parts: "actions: { go: action({}, () => {}) }" });
  const wrap = `(inner) => ({ ...inner, system(bounds) {
    const own = inner.system(bounds);
    return { ...own, actions: { go: { parameters: {}, body: (s) => own.actions.go.body(s, {}) } } };
  } })`;
  const history = "() => ({ fields: { hasGone: flag() }, after: { go: (s) => void (s.hasGone = true) } })";
  expect(objectionsTo(`(${wrap})(withHistory(${base}, ${history}))`)).toMatch("apply withHistory last");
});

/** The refusal of the action `go`, or else its hazards. */
function objectionsTo(source: string): string {
  try {
    const { hazards } = new SymbolicSystem(modelFrom(source), { fixed: {} }).step("go");
    return hazards.map(({ message }) => message).join("\n");
  } catch (error) {
    if (error instanceof Unprovable) return error.message;
    throw error;
  }
}

test.for([
  ["nodes > 2", []],
  ["nodes > 2 && nodes >= null", ["seen"]],
] as const)(
  "with a `sometimes` property that tests %s, the untranslatable properties are %j",
  ([condition, unread]) => {
    const instance = instanceWith(`actions: {}, properties: { seen: sometimes(() => ${condition}) }`);
    const scope = { ...settingOf(instance).scope, uncovered: ["seen"] };
    expect(untranslatableProperties(instance.model, scope)).toEqual(unread);
  },
);
