/** A declaration does what its arguments say, or refuses them. */

import { expect, test } from "vitest";
import * as muchado from "../../../../index.ts";
import { compiledSystem } from "../../../../systems/compiled/compiled-system.ts";
import { runDiscardingModelReports } from "../../../schema/drafts/alarm.ts";
import { auditStates } from "../../audit/audit.ts";
import { modelBuilderFunctions } from "../../vocabulary.ts";

/** Evaluates code that the types would not allow. */
function evaluate<T>(code: string): T {
  const words = { ...muchado, ...modelBuilderFunctions, compiledSystem, compiled, parts };
  return runDiscardingModelReports(() =>
    new Function(...Object.keys(words), `return ${code};`)(...Object.values(words)),
  );
}

/** Instantiates a system with the action `go`, and these parts. */
function parts(given: object): unknown {
  const actions = { go: modelBuilderFunctions.action({}, () => {}) };
  const system = () => muchado.system({ x: muchado.flag() }, () => ({ actions, ...given }));
  return muchado.instantiate({ name: "idiom", about: "one idiom", bounds: {}, system });
}

/** Gives `use` the words for compiled nodes. */
function compiled(use: () => never): unknown {
  const network = muchado.messages({ vote: {} });
  return compiledSystem({ code: new Uint8Array(), nodes: muchado.node(1), state: {}, network }, use);
}

/** Audits the first state of a system with these parts. */
function audit(parts: string): void {
  const fields = "{ x: range(0, 3), inner: record({ x: range(0, 3) }), seen: set(range(0, 3)) }";
  const system = evaluate<muchado.Model["system"]>(
    `() => system(${fields}, () => ({ actions: {}, ${parts} }))`,
  );
  const instance = muchado.instantiate({ name: "idiom", about: "one idiom", bounds: {}, system });
  runDiscardingModelReports(() => auditStates(instance, [instance.root.initial], instance.properties));
}

test.each([
  [
    "chosen((s, earlier) => [earlier.at])",
    "the function of chosen has 2 parameters, but gets only the state",
  ],
  ["chosen((s, { at }) => [at])", "compare parameters with each other in the body"],
  ["chosen([1, 2])", "chosen takes a function of the state"],
  ["chosen((s) => [], { atMost: 2 })", "perhaps one that prints a value"],
  ["where(flag(), (s, value, { at }) => at)", "the test of where has 3 parameters"],
  ["action({}, (s, from, to) => to)", "a body has 3 parameters, but gets only the state and one object"],
  ["action({}, () => {}, {}, { fair: 'weak' })", "put all options into one object"],
  ["fault({}, () => {}, {}, { budget: 2 })", "put all options into one object"],
  ["always((before, after) => after?.x > 0)", "for two states write step"],
  ["alwaysEach(2, (s, i, j) => i < j)", "the test of alwaysEach has 3 parameters"],
  ["sometimes((s, at) => at === 0)", "the test of sometimes has 2 parameters"],
  ["leadsTo((s) => true, (s, at) => at === 0)", "a test of leadsTo has 2 parameters"],
  ["step((was, now, action) => action !== 'crash')", "the test of step has 3 parameters"],
  ["refines({ explain(a, b, step) { return step === 'crash'; } }, (s) => 0)", "explain has 3 parameters"],
  ["refines({ invariant: (now, was) => now === was }, (s) => 0)", "invariant has 2 parameters"],
  ["always((s) => true, { isStable: 'false' })", "isStable is a text"],
  ["always((s) => true, {}, (s) => false)", "join tests by &&"],
  ["refines(smrSpecification, (s, at) => [at])", "a view has 2 parameters"],
  [
    "system({}, () => ({ actions: {} }), { properties: {} })",
    "system(state, parts) takes no further argument",
  ],
  ["node(1, 3)", "node takes a count and a prefix"],
  ["node(3, 'n', 1)", "set another initial value in init"],
  ["oneOf(['a', 'b'])", "one by one, not in an array"],
  ["volatile(flag(), true)", "volatile(type) takes no further argument"],
  ["majority(3)", "majority takes the type of the nodes"],
  ["majority(node(5), 4)", "for other quorums"],
  ["subset(node(3), { atLeast: node(3) })", "write numbers"],
  ["subset(node(3), {}, [1])", "set another initial value in init"],
  ["set(flag(), {}, [true])", "set another initial value in init"],
  ["sequence(flag())", "the max of a sequence is undefined"],
  ["list(flag(), { capacity: 2 })", "the max of a list is"],
  ["interned(0, { capacity: -1 })", "the capacity of interned is -1"],
  ["messages({ a: {} }, { isLossy: false })", "a network has no options"],
  ["bags({ a: {} }, { a: 2 })", "the capacity is"],
  ["bags({ a: {} }, 2, { isLossy: true })", "a network has no options"],
  ["channels(2, 2, { a: {} })", "the capacity of a channel is undefined"],
  ["channels(2, 2, { a: {} }, 2, { isLossy: true })", "a network has no options"],
  ["received(messages({ a: {}, b: {} }), 'a', 'b')", "write an action for each type"],
  ["elementOf(set(flag()), (one) => one)", "filter by where"],
  ["elementOf([1, 2])", "elementOf takes a set"],
  ["adoSpecification({ leastPuhs: 1 })", "leastPuhs is no option of adoSpecification: write leastPush"],
  ["withObserver({}, { quorom: 1 })", "write quorum"],
  ["withObserver({}, { quorum: (nodes) => nodes })", "write a number"],
  ["withObserver({}, { quorum: 1, reaccepts: 'false' })", "reaccepts is a text"],
  ["withObserver({}, { quorum: 1, observe: (s, at, was) => was })", "observe has 3 parameters"],
  ["withObserver({}, {}, { quorum: 1 })", "put all options into one object"],
  ["adoSpecification({}, { leastPush: 1 })", "put all options into one object"],
  ["adoSpecification({ leastPush: 'one' })", "leastPush is no number"],
  ["adoSpecification({ leastPush: { valueOf: () => 1 } })", "leastPush is no number"],
  ["adoSpecification({ result: (before, method) => method })", "result has 2 parameters"],
  ["model({}, { expected: 'violated' })", "put all options into one object"],
  ["action({ n: range(0, 2) }, (s, n) => s.token.at === n)", "takes n for a value, but gets one object"],
  ["action({ at: node(2) }, (s, who) => s.owner !== who)", "write (s, { at }) => …"],
  ["action({ at: node(2) }, (s, at) => s.last < at)", "takes at for a value"],
  ["action({ at: node(2) }, function (s, at) { return s.ready[at]; })", "takes at for a value"],
  ["action({ at: node(2) }, (s, at) => [0].includes(at))", "takes at for a value"],
  ["action({ to: oneOf('a', 'b') }, (s, kind) => kind === 'a')", "takes kind for a value"],
  ["fault({ isHard: flag() }, (s, isHard) => { if (isHard) s.x = 0; })", "takes isHard for a value"],
  ["chosen((s) => [1, 2], (n) => n < 2)", "is a test, but only prints a value"],
  ["chosen((s) => [1, 2], (n) => { return !n && [1].includes(n); })", "is a test"],
  ["chosen((s) => [1, 2], (s, n) => s.x + n)", "has 2 parameters, but gets only one value"],
  ["interned([], {}, 5)", "put all options into one object"],
  ["interned([], { capcity: 5 })", "did you mean `capacity`?"],
  ["interned([], { print: 'log' })", "must be a function"],
  ["interned([], { ids: { of: node(2), renamed: (x) => x } })", "renamed is no option of ids: write rename"],
  ["interned([], { ids: { of: 2, rename: (x) => x } })", "ids needs a type and a function"],
  ["interned([], { ids: { of: node(2), rename: (x, from, to) => to } })", "rename has 3 parameters"],
  ["messages({ vote: {} }, { vot: 1 })", "vot is no option of messages: write vote"],
  ["messages({ vote: {} }, 3)", "write { vote: … }"],
  ["compiledSystem({ sender: {} })", "did you mean `senders`?"],
  ["compiledSystem({ code: { files: [], define: {} } })", "did you mean `defines`?"],
  ["compiledSystem({}, () => {}, {})", "takes no further argument"],
  ["compiled(({ called }) => called({}, { fair: 'weak' }))", "called(parameters) takes no further"],
  ["compiled(({ receives }) => receives('vote', (m) => m))", "receives(type) takes no further"],
  ["compiled(({ crash }) => crash('restart', {}, { budget: 2 }))", "put all options into one object"],
  ["parts({ init: action({}, () => {}, { fair: 'weak' }) })", "init cannot be fair"],
  [
    "parts({ properties: { p: { ...always(Boolean), when: Boolean } } })",
    "when is not a field of property p",
  ],
  ["parts({ properties: { p: { ...always(Boolean), stable: true } } })", "did you mean `isStable`?"],
  ["parts({ properties: { p: { ...eventually(Boolean), fair: 'weak' } } })", "give fairness to actions"],
  ["parts({ properties: { p: step(function f(a, b, by) { return by !== 'go'; }) } })", "a step is by go"],
  ["parts({ properties: { p: step(function f(a, b, by) { return ['go'].includes(by); }) } })", "is by go"],
  ["parts({ properties: { p: refines({ witnesses: 'e' }, Boolean) } })", "must be a list of events"],
  ["parts({ invariant: { other: (s, at) => at !== s.x } })", "conjunct other has 2 parameters"],
  ["parts({ dead: { x: (s, at, message) => message } })", "has 3 parameters"],
  ["parts({ cost: (s, depth) => depth })", "cost has 2 parameters"],
  ["parts({ isPure: 'false' })", "isPure is a text"],
  ["parts({ fault: {} })", "did you mean `faults`?"],
])("The audit refuses %s", (code, message) => {
  expect(() => evaluate(code)).toThrow(message);
});

test.each([
  "chosen((s, earlier = {}) => [])",
  "[(s) => []].map(chosen)",
  "always((s, unused) => true)",
  "always(function isSmall(s, most) { return s.x < (most ?? 3); })",
  "[2, 3].map(node).map(majority).map(volatile)",
  "messages({ a: {} }, { a: 2, absent: 3 })",
  "adoSpecification({ note: 'of my own' })",
  "action({ at: node(2) }, (s, at) => at.at === 0)",
  "action({ at: node(2) }, (s, at) => handle(s, at))",
  "action({ at: node(2) }, (s, choice) => choice !== undefined && 'at' in choice && s.sent.send(choice))",
  "action({ at: node(2) }, (s, at) => { at = at.at; return s.ready[at]; })",
  "action({}, function serve(s, at) { return at === 0; })",
  "chosen((s) => [1, 2], (n) => (n < 2 ? 'few' : 'many'))",
  "chosen((s) => [1, 2], (n) => (n > 1 && 'many') || 'few')",
  "parts({ properties: { p: { ...always(Boolean), about: 'a text of my own' } } })",
  "parts({ properties: { p: step(function f(a, b, mode) { return mode !== 'strict'; }) } })",
  "((go) => parts({ init: go, actions: { go } }))(action({}, () => {}, { fair: 'weak' }))",
])("The audit accepts %s", (code) => {
  expect(() => evaluate(code)).not.toThrow();
});

test("A fractional size limit of a sequence or subset is rounded to the stricter whole number", () => {
  expect(evaluate("sequence(flag(), 1.5).size")).toBe(3);
  expect(evaluate("subset(node(17), { atLeast: 15.5 }).size")).toBe(18);
});

test.each([
  "actions: { go: action({}, (s) => { s = { ...s, x: 1 }; }) }",
  "actions: { go: action({}, state => { state.seen.add(1); state = state.x ? state : { x: 1 }; }) }",
  "actions: { go: action({}, function ($s) { [1].map(($s) => $s); $s = { ...$s, x: 1 }; }) }",
  "actions: { go: action({}, (s) => { for (const s of [1]) s; s = { ...s, x: 1 }; }) }",
  "actions: { go: action({}, (s) => { s = Object.assign({}, s, { x: 1 }); }) }",
  "faults: { go: fault({}, (s) => { const next = (old) => ({ ...old, x: 1 }); s = next(s); }) }",
])("A body cannot assign the next state to its parameter: %s", (parts) => {
  expect(() => audit(parts)).toThrow("the body assigns a next state to its parameter");
});

test.each([
  "(s) => { s = s.inner; s.x = 1; }",
  "(s) => { const change = (old) => Object.assign(old, { x: 1 }); s = change(s); }",
  "(s) => { const real = s; s = { x: s.x + 1 }; real.x = s.x; }",
  "(s) => { [1].map((s) => { s = { x: 1 }; }); }",
  "(s) => { { let s; s = { x: 1 }; } }",
  "(s) => { const text = 's = { x: 1 }'; JSON.stringify(s); }",
])("A body may reuse the name of its parameter: %s", (body) => {
  expect(() => audit(`actions: { go: action({}, ${body}) }`)).not.toThrow();
});

test("The audit refuses a callback of a set that takes the index of an element", () => {
  const parts = "properties: { odd: always((s) => s.seen.every((x, i) => x === i)) }";
  expect(() => audit(parts)).toThrow("the test for seen has 2 parameters");
});
