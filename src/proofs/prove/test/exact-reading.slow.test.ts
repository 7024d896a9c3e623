/** Code whose formulas need more than each built-in function by itself: the check of the translation must find no difference. */

import { describe, expect, test } from "vitest";
import { prove } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { checked } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { OPTIONS } from "./fixtures/solver.ts";

/** Checks a model whose one action runs `body` with two bits, `x` and `y`.  @param outside statements before the model */
async function stepsCompared(state: string, body: string, outside = ""): Promise<number> {
  const parts = `actions: { act: action({ x: bit, y: bit }, (s, { x, y }) => { ${body} }) }, properties: { fine: always(() => true) }`;
  const model = sourceOf({ state: `owner: id, ${state}`, parts });
  const source = `(() => { const bit = range(0, 1); ${outside} return ${model}; })()`;
  return (await checked(instantiate(modelFrom(source)), { share: 0.04, sizes: 2 })).summary.steps;
}

/** Types, each with a value in another form than the one that it has in a state. */
const FORMS = [
  ["subset(bit)", "[x, y]"],
  ["record({ a: bit })", "{ type: 'ack', a: x }"],
  ["record({ a: bit, b: bit })", "{ b: y, a: x }"],
  ["option(record({ some: subset(bit) }))", "{ some: [y, x] }"],
] as const;

/** Places for a value `V` of a type `T`, each with a way to store it. */
const PLACES = [
  ["subset(T)", "s.part = [V];"],
  ["sequence(subset(T), 1)", "s.part = [[V]];"],
  ["sequence(T, 1)", "s.part = [V];"],
  ["set(T)", "s.part.add(V);"],
  ["array(id, T)", "s.part[0] = V;"],
] as const;

describe.for(FORMS)("a value of %s that is written %s", ([type, value]) => {
  test.for(PLACES)("is the same in %s", async ([place, store]) => {
    const steps = await stepsCompared(`part: ${place.replace("T", type)}`, store.replace("V", value));
    expect(steps).toBeGreaterThan(0);
  });
});

test.for([
  [
    "a bag that is declared outside system, and so has its capacity",
    ["net", "s.net.ping.send({ x });", "const net = bags({ ping: { x: bit } }, 2);"],
  ],
  [
    "a set that is declared outside system, and so has its capacity",
    ["seen", "s.seen.add(x + y);", "const seen = set(range(0, 1999), { capacity: 2 });"],
  ],
  [
    "a target in a pattern, which is evaluated before its default",
    ["pair: array(2, bit)", "let i = 0; const own = [0, 0]; [own[i] = ++i] = []; s.pair = own;", ""],
  ],
  [
    "a function from the head of a loop, which keeps the first counter",
    ["bit", "for (let i = 0, first = () => i; i < 1; ) { i++; s.bit = first(); }", ""],
  ],
  [
    "an iterator over the parts of a record, which gets it as a field",
    [
      "pair: record({ rows: array(2, array(1, bit)) })",
      "s.pair = { rows: s.pair.rows.toReversed().values() };",
      "",
    ],
  ],
  [
    "a getter that computes from fields",
    [
      "bit",
      "s.bit = own.last;",
      "const own = new (class { size = 2; get last() { return this.size - 1; } })();",
    ],
  ],
  [
    "a module as a test runner makes it",
    [
      "bit",
      "s.bit = own.one;",
      "const own = { [Symbol.toStringTag]: 'Module', get one() { try { return 1; } catch {} } };",
    ],
  ],
  ["a getter of JavaScript's own", ["bit", "s.bit = own.length;", "const own = new Uint8Array(1);"]],
  [
    "an array with holes that a loop fills under a condition",
    [
      "bit",
      "const all = new Array(nodes); if (x > 0) for (let i = 0; i < nodes; i++) all[i] = 1; s.bit = all[0] ?? 0;",
      "",
    ],
  ],
  [
    "an array with holes that the iterations of a loop share",
    [
      "bit",
      "const all = new Array(nodes); for (const at of id.values()) all[x] ??= y; s.bit = all[0] ?? 1;",
      "",
    ],
  ],
  ["an action without fairness", ["bit", "s.bit = +('fair' in action({}, () => {}, {}));", ""]],
  [
    "an object whose prototype has a name of Object's",
    ["bit", "s.bit = own.a ?? 0;", "const own = Object.create({ a: 1, isPrototypeOf: 0 });"],
  ],
] as const)("%s is read exactly", async ([, [state, body, outside]]) => {
  expect(await stepsCompared(state, body, outside)).toBeGreaterThan(0);
});

test("a proof refuses equal() between a set of sequences and an array of sets", async () => {
  const state = "tried: set(sequence(bit, 2)), groups: array(2, set(bit))";
  await expect(stepsCompared(state, "return equal(s.tried, s.groups);")).rejects.toThrow("use values()");
});

test("a name that a function expression around it hides is refused", async () => {
  const outside =
    "const one = 1, kept = () => one, read = (function one() { return () => +(one === 1); })();";
  await expect(stepsCompared("bit", "s.bit = read();", outside)).rejects.toThrow(
    "the function around this one",
  );
});

test("a proof refuses a name that a function expression shadows, even if both have the same source", async () => {
  const outside = `const make = (step) => function count() { return { again: () => count, step }; };
    const count = make(1), kept = () => count, { again } = make(0)();`;
  await expect(stepsCompared("bit", "s.bit = again()().step;", outside)).rejects.toThrow(
    "the function around this one",
  );
});

test.for([
  ["a global class under another name", "return kind === Number;", "has no source"],
  ["a number that Object.assign would box", "Object.assign(Math.min(), {});", "needs an object"],
  [
    "a template that changes the array in it",
    `const all = id.values(); return \`\${all}\${(all.pop(), "")}\` === all.join();`,
    "cannot compare a string",
  ],
  [
    "a callback that changes what Array.from reads",
    "const like = { length: 2 }; Array.from(like, () => void (like[1] = 1));",
    "make a changed copy",
  ],
] as const)("%s is refused", async ([, body, message]) => {
  await expect(stepsCompared("bit", body, "const kind = Number;")).rejects.toThrow(message);
});

test("a message whose type is a joined text is refused", async () => {
  const body = "return s.sent.ping.has({ type: ['ping'].slice(0, nodes).join() });";
  await expect(stepsCompared("sent: messages({ ping: {} })", body)).rejects.toThrow(
    "cannot compare a string",
  );
});

test.for(["record({ term: bit })", "option(record({ term: bit }))"])(
  "an instance of a class as a %s is refused",
  async (type) => {
    const outside = "const FIRST = new (class Lease { term = 1; })();";
    await expect(stepsCompared(`lease: ${type}`, "s.lease = FIRST;", outside)).rejects.toThrow(
      "cannot store an instance of Lease as a record",
    );
  },
);

test("a Set built from the mapped results of two nested loops is translated exactly", async () => {
  const body = `const found = [];
    for (let i = 0; i < nodes; i++) for (let j = 0; j < i; j++) if (s.cells[j] === i) found.push(j);
    s.count = new Set(found.toSorted((a, b) => a - b).map((j) => j + 1)).size;`;
  expect(await stepsCompared("cells: array(id, id), count: range(0, nodes)", body)).toBeGreaterThan(0);
});

test("a proof handles a list with a fractional maximum length that is declared outside system()", async () => {
  const body = "if (s.log.length < 2) s.log.push(x);";
  expect(await stepsCompared("log", body, "const log = list(bit, 2.5);")).toBeGreaterThan(0);
  const model = sourceOf({
    state: "owner: id, log",
    parts: `actions: { add: action({}, (s) => s.log.length < 2 && void s.log.push(true)) },
      properties: { short: always((s) => s.log.length <= 2) }`,
  });
  const source = `(() => { const log = list(flag(), 2.5); return ${model}; })()`;
  expect(await prove(modelFrom(source), OPTIONS)).toMatchObject({ verdict: "proved", failure: null });
});

test("a proof refuses a getter that increments a counter outside the state", async () => {
  const outside = "const own = { count: 0, get next() { return this.count++ % 2; } };";
  await expect(stepsCompared("bit", "s.bit = own.next;", outside)).rejects.toThrow("cannot assign count");
});

test.for([
  [
    "let calls = 0; const own = { __esModule: true, get next() { return calls++ % 2; } };",
    "outside the state",
  ],
  [
    'const own = new Function("with (Object.create({ Number: 1 })) return { get next() { return Number; } }")();',
    "within a with statement",
  ],
  [
    "let calls = 0; const other = { get next() { return calls++ % 2; } }, own = { __esModule: true, get next() { return other.next; } };",
    "outside the state",
  ],
  [
    "const own = Object.setPrototypeOf([], Object.assign([], { copyWithin: 0, next: 1 }));",
    "an array with holes or fields",
  ],
  ["const own = Object.create(new Proxy({}, { get: () => 1 }));", "a proxy"],
])("%s is refused", async ([outside, message]) => {
  await expect(stepsCompared("bit", "s.bit = own.next;", outside)).rejects.toThrow(message);
});

test("a proof reads the fields that a constant inherits from an imitation of Object.prototype", async () => {
  const outside = "const own = { __proto__: { __proto__: null, isPrototypeOf: 0, one: 1 } };";
  expect(await stepsCompared("bit", "s.bit = own.one ?? 0;", outside)).toBeGreaterThan(0);
});

test("a function that calls its own name, which has got another value, is refused", async () => {
  const outside = "function last(n) { return n > 0 ? last(0) : 0; } const first = last; last = () => 1;";
  await expect(stepsCompared("bit", "s.bit = first(1);", outside)).rejects.toThrow("another value outside");
});

test("the refusals of all actions, conjuncts and properties are listed, each once", async () => {
  const parts = `actions: { one: action({}, shared), two: action({}, shared), three: action({}, () => void new WeakMap()) },
    invariant: { first: (s) => 2 ** s.owner > 0, second: (s) => 1 / s.owner > 0 }, properties: { late: step(() => Date.now() > 0) }`;
  const source = sourceOf({
    before: "const shared = () => void [].copyWithin(0);",
    state: "owner: id",
    parts,
  });
  await expect(checked(instantiate(modelFrom(source)))).rejects.toThrow(
    /^.*\*\* only.*\n.*divide.*\n.*copyWithin.*\n.*Date.*\n.*WeakMap.*$/,
  );
});

test.for([
  [
    "that a loop reads and changes, and keeps in another",
    "const [own, all] = [[], []]; for (const at of id.values()) { own.push(own.length); all.push(own); } s.bit = +(all[0].length > 1);",
  ],
  [
    "that is read after its copy has changed",
    "const own = []; (x > 0 ? own : []).push(0); s.bit = own.length;",
  ],
  [
    "that a loop reads before its copy changes",
    "const own = [], copy = x > 0 ? own : []; for (const at of id.values()) { s.bit = +(own.length > 0); copy.push(0); }",
  ],
] as const)("an array %s is refused", async ([, body]) => {
  await expect(stepsCompared("bit", body)).rejects.toThrow("make a changed copy");
});

test("a refinement is proved if its round number is an option that a conjunct shows to be non-null", async () => {
  const source = sourceOf({
    before: "const EMPTY = { owner: 0, parent: { round: 0, index: 0 }, methods: [], committed: -1 };",
    state: "rounds: array(id, record({ isOn: flag(), ballot: option(range(1, nodes)) }))",
    parts: `actions: { lead: action({ at: id }, (s, { at }) => void Object.assign(s.rounds[at], { isOn: true, ballot: at + 1 })) },
      invariant: { own: (s) => s.rounds.every((one, i) => !one.isOn || one.ballot === i + 1) },
      properties: { ado: refines(adoSpecification(), (s) =>
        ({ rounds: s.rounds.filter((one) => one.isOn).map((one) => ({ round: one.ballot, ...EMPTY })), answers: [] })) }`,
  });
  expect((await prove(modelFrom(source), OPTIONS)).verdict).toBe("proved");
});

test("channels without a type of message are refused", async () => {
  await expect(stepsCompared("links: channels(1, 1, {}, 1)", "")).rejects.toThrow("can carry nothing");
});

test.for([
  {
    name: "reads at an index with a default",
    verdict: "proved",
    state:
      "leader: option(id), parent: array(id, id), seen: array(id, array(id, range(0, 1))), high: array(id, range(0, 1))",
    parts: `properties: { grows: step((was, now) => id.values().every((at) => now.high[at] >= was.high[at])) },
      actions: { merge: action({}, (s) => {
        for (const at of id.values()) s.high[s.parent[at]] = Math.max(s.high[s.parent[at]], s.seen[s.leader ?? 0][at]);
      }) }`,
  },
  {
    name: "carries an option that depends on an outer loop",
    verdict: "unknown",
    state: "isUp: array(id, flag()), count: array(id, range(0, 1))",
    parts: `actions: { start: action({ at: id }, (s, { at }) => void ([s.count[at], s.isUp[at]] = [1, true])) },
      properties: { fine: always((s) => id.values().every((own) => {
        let [last, sum, before] = [0, 0, s.isUp[own] ? 0 : null];
        for (const at of id.values()) { if (s.count[at] > 0) before = last; sum += last; last = at; }
        return before === null || before >= 0 || sum >= 0 || s.isUp[own];
      })) }`,
  },
])("the solver takes a loop that $name", async (parts) => {
  expect(await prove(modelFrom(sourceOf(parts)), OPTIONS)).toMatchObject({
    verdict: parts.verdict,
    failure: null,
  });
});

test("a body may replace a part by an equal one, and then be disabled", async () => {
  const body = "const old = s.lock.holder; s.lock = { holder: old ?? x }; return s.lock.holder !== old;";
  expect(await stepsCompared("lock: record({ holder: option(bit) })", body)).toBeGreaterThan(0);
});

test("an object with its own toString is refused as an argument of console.log", async () => {
  const body = 'console.log("%s", { toString() { s.last = x; return ""; } });';
  await expect(stepsCompared("last: bit", body)).rejects.toThrow("an object with toString");
  const inState = stepsCompared("sent: messages({ note: { toString: bit } })", "String(s.sent.note);");
  await expect(inState).rejects.toThrow("toString as the name of a field");
  const inSet = stepsCompared(
    "last: bit",
    "console.log(new Set([own]));",
    "const own = new (class Own {})();",
  );
  await expect(inSet).rejects.toThrow("an instance of Own");
});

test("nested loops that assign cells[i][j] = cells[j][i] are translated exactly", async () => {
  const body = "for (const i of id.values()) for (const j of id.values()) s.cells[i][j] = s.cells[j][i];";
  expect(await stepsCompared("cells: array(id, array(id, bit))", body)).toBeGreaterThan(0);
});

test("a proof lists an assumption for an action that calls a function from `chosen` and assigns a record", async () => {
  const source = sourceOf({
    state: "owner: id, lease: record({ age: range(0, 1) })",
    parts: `properties: { fine: always((s) => s.lease.age <= 1) },
      actions: { run: action({ job: chosen(() => [{ age: () => 1 }]) }, (s, { job }) => void (s.lease = { age: job.age() })) }`,
  });
  expect((await prove(modelFrom(source), OPTIONS)).assumptions).toContainEqual(
    expect.stringMatching(/no function .*: run$/),
  );
});

test("forget with several arguments is refused, unless forEach passes them", async () => {
  const state = "one: record({ x: volatile(bit) }), all: array(id, record({ x: volatile(bit) }))";
  expect(await stepsCompared(state, "[s.one].forEach(forget);")).toBeGreaterThan(0);
  await expect(stepsCompared(state, "forget(s.one, s.all[0], s.all);")).rejects.toThrow("takes one record");
});

test("a proof lists an assumption for an action that may return an instance of a class", async () => {
  const source = sourceOf({
    state: "owner: id",
    parts: `properties: { fine: always((s) => s.owner >= 0) },
      actions: { move: action({ to: id }, (s, { to }) => { s.owner = to; return DONE; }) }`,
  });
  const model = modelFrom(`(() => { const DONE = new (class Done {})(); return ${source}; })()`);
  expect((await prove(model, OPTIONS)).assumptions).toContainEqual(
    expect.stringMatching(/no next state.*: move$/),
  );
});

test.for([
  "s.next = Math.min(3, Math.max(...s.terms.values()) + 1);",
  "return Math.max(...s.terms.values().filter((term) => term > x)) + 1 < y + 2;",
  "return Math.min(...s.terms.values().slice(x)) - Math.max(...s.terms.values().slice(y)) > 0;",
])("a proof can compute with the extreme of a list that may be empty: %s", async (body) => {
  expect(await stepsCompared("terms: array(id, range(0, 2)), next: range(0, 3)", body)).toBeGreaterThan(0);
});

test("a loop may go through a set to which an earlier iteration has added", async () => {
  const body =
    "for (const to of id.values()) for (const one of s.knows[from].values()) s.knows[to].add(one);";
  const parts = `actions: { gossip: action({ from: id }, (s, { from }) => { ${body} }) }, properties: { fine: always(() => true) }`;
  const model = modelFrom(sourceOf({ state: "knows: array(id, set(id))", parts }));
  expect((await checked(instantiate(model), { share: 0.04, sizes: 2 })).uncompared).toEqual([]);
});

test("a proof lists an assumption if the model reads an object without a prototype", async () => {
  const source = sourceOf({
    state: "owner: id",
    parts: `properties: { fine: always((s) => s.owner >= LIMITS.least) },
      actions: { move: action({ to: id }, (s, { to }) => void (s.owner = to)) }`,
  });
  const model = modelFrom(`(() => { const LIMITS = { __proto__: null, least: 0 }; return ${source}; })()`);
  expect((await prove(model, OPTIONS)).assumptions).toContainEqual(
    expect.stringContaining("without a prototype"),
  );
});

test("a misspelt field of a message is reported, even if a message of the history has it", async () => {
  const source = sourceOf({
    before: "const sent = messages({ ack: { from: id } });",
    state: "sent, isSeen: flag()",
    parts: `properties: { fine: always(() => true) },
      actions: { hear: action({ m: received(sent, "ack") }, (s, { m }) => void (s.isSeen = m.ballot === 1)) }`,
  });
  const history = "() => ({ fields: { past: messages({ vote: { ballot: range(0, 1) } }) }, after: {} })";
  const result = await prove(modelFrom(`withHistory(${source}, ${history})`), OPTIONS);
  expect(String(result)).toContain("ballot is not a field of this value");
});

test.for([
  "Array.from({ length: nodes }, (_, i) => 'k' + i)",
  "id.values().flatMap((i) => id.values().map((j) => ['k', i, '.', j].join('')))",
])("adding all names of a type built from a free bound to a set is translated exactly: %s", async (names) => {
  const source = sourceOf({
    before: `const key = oneOf(...${names});`,
    state: "free: set(key)",
    parts: `properties: { fine: always(() => true) },
      actions: { reset: action({}, (s) => { for (const one of key.values()) s.free.add(one); }) }`,
  });
  expect((await checked(instantiate(modelFrom(source)), { share: 0.04, sizes: 2 })).uncompared).toEqual([]);
});
