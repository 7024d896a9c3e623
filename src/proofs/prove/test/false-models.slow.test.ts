import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { folder } from "../../../app/cli/test/fixtures/command.ts";
import { planModelRun } from "../../../app/runner/plan/plan-model.ts";
import { check, prove } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { ParameterizedModelTranslation, translateModelForProof } from "../stages/all-sizes.ts";
import { digestOfFormulas } from "../stages/digest.ts";
import { checked, settingOf } from "./fixtures/checked.ts";
import { FALSE_MODELS, sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";
import { OPTIONS } from "./fixtures/solver.ts";
import { WIDE_SET } from "./fixtures/wide-set.ts";

test.for(Object.entries(FALSE_MODELS))("%s is not proved", async ([, parts]) => {
  const { verdict, failure } = await prove(modelFrom(sourceOf(parts)), OPTIONS);
  expect([verdict, failure]).toEqual([parts.verdict, null]);
});

test("a value that system computes only the first time is refused", async () => {
  const source = sourceOf({
    before: "first ??= nodes;",
    state: "owner: id",
    parts: "actions: { stay: action({}, () => {}) }, properties: { small: always(() => first < 5) }",
  });
  const { refusal } = await prove(modelFrom(`((first) => ${source})()`), OPTIONS);
  expect(refusal).toContain("this changes a variable or an object outside the state");
});

test.for([
  ["tells", "actions: { stay: { ...action({}, () => {}), tells: () => [order.sort().join()] } }"],
  ["cost", "actions: { stay: action({}, () => {}) }, cost: nodes > 10 ? () => order.sort()[0] : undefined"],
])("a proof assumes that %s changes nothing", async ([hook, own]) => {
  const parts = `${own}, properties: { last: always(() => order.at(-1) === nodes - 1) }`;
  const source = sourceOf({ before: "const order = id.values();", state: "owner: id", parts });
  expect((await prove(modelFrom(source), OPTIONS)).assumptions).toContain(
    `these functions, which a proof does not read, change nothing and do not throw: ${hook}`,
  );
});

test("an unproved property that mutates a shared array is refused, or else listed as an assumption", async () => {
  const provedWith = (sorting: string) => {
    const source = sourceOf({
      before: "const order = id.values().toReversed();",
      state: "owner: id",
      parts: `actions: { take: action({}, (s) => void (s.owner = order[0])) },
        properties: { rises: step((was, now) => now.owner >= was.owner), far: sometimes((s) => s.owner > 5 && ${sorting}[0] === 0) }`,
    });
    return prove(modelFrom(source), OPTIONS);
  };
  for (const sorting of ["order.sort((a, b) => a - b)", "order.sort()"])
    expect((await provedWith(sorting)).refusal).toContain("outside the state");
  expect((await provedWith("order.copyWithin(0, 1)")).assumptions).toContainEqual(
    expect.stringMatching(/array would: far$/),
  );
});

const COMMAND = fileURLToPath(new URL("../../../../../bin/muchado.js", import.meta.url));
const STAY = "actions: { stay: action({}, () => {}) }";

const refines = (
  result: string,
): string => `${STAY}, properties: { ado: refines(adoSpecification({ result: ${result} }), (s) => ({
  rounds: s.log.length < 2 ? [] : [{ round: 1, owner: 0, parent: { round: 0, index: 0 }, methods: s.log, committed: 2 }],
  answers: s.log.length < 2 ? [] : [{ at: { round: 1, index: 2 }, result: true }] })) }`;

const checkedWith = (parts: Parameters<typeof sourceOf>[0]) =>
  checked(instantiate(modelFrom(sourceOf(parts))), { share: 0.2 });

test.for([
  [
    "=== on the copies in a view",
    "log: list(record({ id }), 2)",
    refines("(all) => all[0] === all[1]"),
    "whether two objects are the same one",
  ],
  [
    "a message without its type",
    "links: channels(1, 1, { ping: { id } }, 1)",
    "actions: { send: action({ id }, (s, { id }) => s.links[0][0].send({ id })) }",
    "needs its type",
  ],
  [
    "a shift that overflows",
    "clock: range(0, 2 ** 30)",
    `${STAY}, properties: { small: always((s) => (s.clock * 1000) >> 1 >= 0) }`,
    "can exceed 32 bits",
  ],
  [
    "a product beyond 2^53 that the formulas lose",
    "seconds: range(0, 2 ** 30)",
    `${STAY}, properties: { later: always((s) => s.seconds * 1e9 + 1 > s.seconds * 1e9) }`,
    "beyond 2^53",
  ],
  [
    "a sum beyond 2^53",
    "a: range(1000, 2 ** 30)",
    `${STAY}, properties: { even: always((s) => (s.a + 9_007_199_254_740_000) % 2 >= 0) }`,
    "beyond 2^53",
  ],
  [
    "a fraction that a large number swallows",
    "seconds: range(0, 2 ** 30), nanos: range(0, 3)",
    `${STAY}, properties: { early: always((s) => s.seconds + s.nanos / 1e9 > nodes) }`,
    "so fine a fraction",
  ],
  [
    "two fractions that round to one number",
    "a: range(0, 2 ** 30)",
    `${STAY}, properties: { less: always((s) => s.a / 1_000_000_007 < (s.a + 1) / 1_000_000_008) }`,
    "cannot compare these fractions",
  ],
  [
    "a comparison that is null",
    "log: list(id, 2)",
    `${STAY}, properties: { few: always((s) => [...s.log].toSorted(null).length < 3) }`,
    "needs a comparison",
  ],
  [
    "a Set of parts of the state",
    "rows: array(2, record({ id }))",
    `${STAY}, properties: { same: always((s) => equal(new Set(s.rows), [])) }`,
    "keeps equal parts of the state apart",
  ],
  [
    "a pattern that writes to its own array",
    "ring: array(2, id)",
    "actions: { turn: action({}, (s) => { [s.ring[1], s.ring[0]] = s.ring; }) }",
    "changes the array that it takes apart",
  ],
  [
    "a call of a chain in parentheses",
    "owner: id",
    "actions: { stay: action({}, () => { ({ own() {} }?.own)(); }) }",
    "write a?.b(…)",
  ],
  [
    "the keys of an array with holes, which has grown under another name",
    "owner: id",
    `${STAY}, properties: { few: always(() => { const row = new Array(2); row.fill(0).push(0); return [...row.keys()].length < 3; }) }`,
    "filled in one way",
  ],
  [
    "a chosen function that changes its own variable",
    "owner: id, ticket: range(0, 20)",
    `actions: { draw: action({ take: chosen(() => { let next = 0; return [() => next++]; }), by: id },
      (s, { take }) => void (s.ticket = take())) }`,
    "outside the state",
  ],
  [
    "a pattern whose default extends its own array",
    "owner: id",
    "actions: { stay: action({}, (s) => { const all = []; const [one = void all.push(0, 1), two = 0] = all; s.owner = two; }) }",
    "changes the array that it takes apart",
  ],
  [
    "an init that only large sizes have",
    "owner: id",
    `${STAY}, init: nodes > 11 ? action({}, () => {}) : undefined`,
    "which init this model has depends on a bound",
  ],
  [
    "a body that changes its parameters",
    "owner: id",
    "actions: { move: action({ to: id }, (s, choice) => void choice.to++) }",
    "make a changed copy",
  ],
  [
    "this in a body",
    "owner: id",
    "actions: { stay: action({}, function () { return this !== undefined; }) }",
    "only in a method that the model calls",
  ],
  [
    "a name that a var in dead code hides",
    "owner: id",
    `${STAY}, properties: { known: always(() => { if (false) { var nodes; } return nodes !== undefined; }) }`,
    "cannot use nodes here",
  ],
  ...["flag()", "chosen(() => [])", "always(() => true)", "adoSpecification()"].map((made) => [
    `${made} that leaves the loop which has made it`,
    "owner: id",
    `${STAY}, properties: { few: always(() => id.values().map(() => ${made}).length > 0) }`,
    "that was made in a loop",
  ]),
] as const)("%s is refused", async ([, state, parts, message]) => {
  await expect(checkedWith({ state, parts })).rejects.toThrow(message);
});

test("a table with keys that are no whole numbers is read exactly", async () => {
  const parts = `actions: { move: action({ to: id }, (s, { to }) => void (s.owner = { "1.5": 1, Infinity: 1 }[to] ?? to)) }`;
  expect((await checkedWith({ state: "owner: id", parts })).uncompared).toEqual([]);
});

/** Translates a model with a property that uses `changed`, to which its file has assigned something. */
function translatedWith(assigned: string, property: string): ParameterizedModelTranslation {
  const source = sourceOf({ state: "owner: id", parts: `${STAY}, properties: { own: ${property} }` });
  const instance = instantiate(modelFrom(`((changed) => ${source})(Object.assign(${assigned}))`));
  return new ParameterizedModelTranslation(instance.model, settingOf(instance));
}

test("a specification of the ADO with a replaced rule counts as the model's own specification", () => {
  const property = "refines(changed, () => ({ rounds: [], answers: [] }))";
  const { obligations } = translatedWith("adoSpecification(), { invariant: () => 'no' }", property);
  expect(obligations.properties.map(({ name }) => name)).toEqual(["own/invariant"]);
});

test("a specification whose invariant sorts the view that explain gets is refused", () => {
  const specification = `{ initial() {}, explain: () => ({ events: [] }), events: [], print: () => [] },
    { invariant: (marks) => void marks.sort((a, b) => a - b) }`;
  expect(() => translatedWith(specification, "refines(changed, (s) => [s.owner, 0])")).toThrow(
    "outside the state",
  );
});

test("a mutant's proof omits a fault whose budget the catalog sets to 0", () => {
  const faults = "faults: { crash: fault({}, () => {}) }";
  const model = modelFrom(
    sourceOf({ state: "owner: id", parts: `${STAY}, ${faults}, invariant: { any: () => true }` }),
  );
  const subject = { name: "mutant", model, pinned: { faults: { crash: 0 } } };
  const options = { bounds: {}, faults: {}, properties: [], reductions: [], proving: {} };
  const { proof } = planModelRun(subject, options, (_, code) => code());
  expect(translateModelForProof(model, proof!).actions).toEqual(["stay"]);
});

test("a type with a replaced method is refused", () => {
  const property = "always(() => changed.values().includes(9))";
  expect(() => translatedWith("range(0, 9), { values: () => [0] }", property)).toThrow("values was replaced");
});

test("a shift that overflows in a state that only the solver finds is refused", async () => {
  const parts = `properties: { right: always((s) => !s.isWrong) }, actions: { split: action({}, (s) => {
    if (s.low + s.high === 3_999_999_000 && s.high - s.low === 754) s.isWrong = (s.low + s.high) >> 1 < 0; }) }`;
  const state = "low: range(0, 2 ** 31 - 1), high: range(0, 2 ** 31 - 1), isWrong: flag()";
  const { refusal } = await prove(modelFrom(sourceOf({ state, parts })), OPTIONS);
  expect(refusal).toContain("can exceed 32 bits");
});

test("a proof must show that no method returns a Set", () => {
  const source = sourceOf({ state: "log: list(id, 2)", parts: refines("(all) => new Set(all)") });
  const instance = instantiate(modelFrom(source));
  const { before } = new ParameterizedModelTranslation(instance.model, settingOf(instance)).obligations;
  const messages = before.flatMap(([, { hazards }]) => hazards.map(({ message }) => message));
  expect(messages).toContainEqual(expect.stringContaining("this has a Set in it"));
});

test("a value that a property of steps keeps in an installed package is refused", () => {
  const source = `import { model, node, system } from "muchado"; import { first, options } from "quorums";
    export default ${sourceOf({ state: "owner: id", parts: `${STAY}, properties: { small: step(() => first(options, nodes) < 5) }` })};`;
  const cwd = folder({ "model.ts": source });
  const installed = join(cwd, "node_modules/quorums");
  mkdirSync(installed, { recursive: true });
  writeFileSync(
    join(installed, "package.json"),
    '{ "name": "quorums", "version": "1.0.0", "type": "module" }',
  );
  writeFileSync(
    join(installed, "index.js"),
    "export const [options, first] = [{}, (given, nodes) => (given.first ??= nodes)];",
  );
  const { stdout, status } = spawnSync(process.execPath, [COMMAND, "prove", "model.ts"], {
    cwd,
    encoding: "utf8",
  });
  expect([status, stdout]).toEqual([
    64,
    expect.stringContaining("quorums/index.js:1:57: a proof cannot change"),
  ]);
});

test("a value that a model keeps in the environment is refused", () => {
  const source = `import { model, node, system } from "muchado";
    const [settings, first] = [process.env, (given, nodes) => Number((given.FIRST_NODES ??= String(nodes)))];
    export default ${sourceOf({ state: "owner: id", parts: `${STAY}, properties: { small: always(() => first(settings, nodes) < 5) }` })};`;
  const options = { cwd: folder({ "model.ts": source }), encoding: "utf8" } as const;
  const { stdout, status } = spawnSync(process.execPath, [COMMAND, "prove", "model.ts"], options);
  expect([status, stdout]).toEqual([64, expect.stringContaining("model.ts:2:")]);
});

test("a model that changes when it is built at another value of a fixed bound is refused", () => {
  const source = `import { model, node, system } from "muchado"; const limits = { most: 3 };
    const bounds = { nodes: { default: 2, min: 1, max: 9, about: "" }, lax: { default: 0, min: 0, max: 1, about: "" } };
    export default model({ name: "lax", about: "", bounds, system({ nodes, lax }) {
      const { most } = lax === 1 ? Object.assign(limits, { most: -1 }) : limits;
      return system({ owner: node(nodes) }, ({ action, always }) => ({
        actions: { pass: action({}, (s) => { s.owner = most > 0 && nodes > most ? most : 0; }) },
        properties: { small: always((s) => s.owner < 3) } }));
    } });`;
  const { stdout, status } = spawnSync(process.execPath, [COMMAND, "prove", "model.ts"], {
    cwd: folder({ "model.ts": source }),
    encoding: "utf8",
  });
  expect([status, stdout]).toEqual([64, expect.stringContaining("is not the same once it has run")]);
});

test.for([
  ["the field that a property reads", "s.last = null;", "s.last === null || s.last.FIELD < 3"],
  ["the field that a body sets", "s.FIELD = true;", "!s.term"],
  ["a property that is not asked for", "", "true", "FIELD: always(() => true)"],
] as const)("models that differ only in %s have different formula digests", ([, body, test, extra = ""]) => {
  const state = "last: option(record({ term: id, index: id })), term: flag(), index: flag()";
  const parts = `actions: { go: action({}, (s) => { ${body} }) }, properties: { low: always((s) => ${test}) },
    extraProperties: { ${extra} }, invariant: { known: (s) => s.last === null || s.last.term < 3 }`;
  const [one, other, again] = ["term", "index", "term"].map((name) => {
    const instance = instantiate(modelFrom(sourceOf({ state, parts: parts.replace("FIELD", name) })));
    return digestOfFormulas(instance.model, settingOf(instance));
  });
  expect([one === other, one === again]).toEqual([false, true]);
});

test("a search and a proof agree on the order of a wide set", async () => {
  const model = modelFrom(sourceOf(WIDE_SET));
  expect((await check(model, { bounds: { nodes: 12 } })).verdict).toBe("holds");
  expect((await prove(model, OPTIONS)).failure).toBeNull();
});

test("a search and a proof agree on the index of a value among those of its type", async () => {
  const source = sourceOf({
    before: "const pair = subset(range(0, 1)), pairs = pair.values();",
    state: "pair, used: array(4, flag())",
    parts: `actions: { use: action({}, (s) => void (s.used[pairs.indexOf(s.pair)] = true)) }, properties: { fine: always(() => true) }`,
  });
  expect((await prove(modelFrom(source), OPTIONS)).verdict).toBe("proved");
});

test("the audit does not hide a violation by mutating a constant that a step stores and then edits", async () => {
  const source = sourceOf({
    state: "server: record({ session: record({ isOpen: flag(), isSynced: flag() }) })",
    parts: `actions: { reset: action({}, (s) => void (s.server = BLANK)),
        open: action({ by: id }, (s, { by }) => { s.server.session = OPENED; if (by < 5) s.server.session.isSynced = true; }) },
      properties: { synced: always(({ server: { session } }) => !session.isOpen || session.isSynced) }`,
  });
  const constants = "{ session: { isOpen: false, isSynced: false } }, { isOpen: true, isSynced: false }";
  expect((await prove(modelFrom(`((BLANK, OPENED) => ${source})(${constants})`), OPTIONS)).verdict).toBe(
    "violated",
  );
});

test.for([
  [
    "a write to a chosen set",
    "boxes: array(id, set(flag()))",
    "{ box: chosen((s) => s.boxes) }, (s, { box }) => void box.add(true)",
  ],
  [
    "a computed field behind a property",
    "vote: oneOf('yes', 'none'), seen: record({ yes: flag() })",
    "{}, (s) => !s.seen[s.vote]",
    "s.vote === 'yes'",
  ],
  [
    "a pattern without the field valueOf",
    "id, sent: messages({ ping: { valueOf: flag() } })",
    "{}, (s) => s.sent.ping.match({}) === undefined",
  ],
] as const)("%s is no mistake", async ([, state, action, property = "true"]) => {
  const parts = `actions: { go: action(${action}) }, properties: { fine: always((s) => ${property}) }`;
  const { verdict, refusal, failure } = await prove(modelFrom(sourceOf({ state, parts })), OPTIONS);
  expect(verdict, refusal ?? failure?.message).toBe("proved");
});

test("inference changes no constant that a step assigns to a row", async () => {
  const source = sourceOf({
    state:
      "first: flag(), second: flag(), third: flag(), rows: array(id, record({ isUp: flag(), isSynced: flag() }))",
    parts: `actions: { next: action({}, (s) => { s.third = s.second; s.second = s.first; s.first = true; }),
        skip: action({}, (s) => { s.third = s.second; }),
        restart: action({ at: id }, (s, { at }) => { s.rows[at] = FRESH; if (at < 8) s.rows[at].isSynced = true; }) },
      properties: { order: always((s) => !s.third || s.first), synced: always((s) => s.rows.every((row) => !row.isUp || row.isSynced)) }`,
  });
  const model = modelFrom(`((FRESH) => ${source})({ isUp: true, isSynced: false })`);
  const { verdict, failure } = await prove(model, { ...OPTIONS, infer: true });
  expect([verdict, failure]).toEqual(["violated", null]);
});

test("the audit does not hide a violation by mutating a constant on a branch that only the audit takes", async () => {
  const source = sourceOf({
    before:
      "const server = () => record({ isUp: flag(), session: record({ isOpen: flag(), isSynced: flag() }) });",
    state: "primary: server(), backup: server()",
    parts: `actions: { reset: action({}, (s) => void (s.primary = BLANK)), join: action({}, (s) => void (s.backup.isUp = true)),
        open: action({ by: id }, ({ primary, backup }, { by }) => {
          primary.isUp = true;
          if (backup.isUp) { primary.session = OPENED; if (by < 5) primary.session.isSynced = true; } }) },
      properties: { synced: always(({ primary: { session } }) => !session.isOpen || session.isSynced) }`,
  });
  const constants =
    "{ isUp: false, session: { isOpen: false, isSynced: false } }, { isOpen: true, isSynced: false }";
  const { verdict } = await check(modelFrom(`((BLANK, OPENED) => ${source})(${constants})`), {
    bounds: { nodes: 6 },
  });
  expect(verdict).toBe("violated");
});
