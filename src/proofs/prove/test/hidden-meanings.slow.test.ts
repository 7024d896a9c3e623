import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { checked } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";

const acting = (statements: string): string =>
  sourceOf({
    state: "owner: id, isOn: flag(), log: list(id, nodes), seen: set(id)",
    parts: `actions: { act: action({ whole: chosen((s) => [s]) }, (s) => { ${statements} }) },
      properties: { off: always((s) => !s.isOn) }`,
  });

/** @param before runs once, as the top of a module does */
const check = (source: string, before = "") =>
  checked(instantiate(modelFrom(`(() => { ${before} return ${source}; })()`)), { share: 0.05 });

test.for([
  ['subset(oneOf("a", "b"))', 'subset(oneOf("b", "a"))', "two subsets"],
  ["record({ a: flag(), b: flag() })", "record({ b: flag(), a: flag() })", "two records"],
])("%s is refused once another model has reordered it", async ([type, first, message]) => {
  const other = sourceOf({
    state: `first: option(${first}), second: option(shared)`,
    parts: "actions: { act: action({}, () => {}) }",
  });
  const source = acting(
    "const last = option(shared).values().at(-1); s.isOn = (Array.isArray(last) ? last : Object.keys(last))[0] === 'b';",
  );
  await expect(check(source, `const shared = ${type}; instantiate(${other});`)).rejects.toThrow(message);
});

test("an outer name is refused in a function that eval has made", async () => {
  const before = `const level = () => false;
    const rule = (function level(k) { return k ?? eval("(k) => level(k)"); })();`;
  await expect(check(acting("s.isOn = rule(false);"), before)).rejects.toThrow("eval has made");
});

test("a proof refuses a history update that compares its state with a parameter by ===", async () => {
  const history = "{ fields: { isSame: flag() }, after: { act(s, { whole }) { s.isSame = whole === s; } } }";
  await expect(check(`withHistory(${acting("")}, () => (${history}))`)).rejects.toThrow("two states");
});

test("a variable that the getter of a body creates is refused as lying outside the state", async () => {
  const parts = `properties: { off: always((s) => !s.isOn) },
    actions: { act: counted }`;
  const before =
    "const counted = { parameters: {}, get body() { let calls = 0; return (s) => { s.isOn = ++calls > 1e5; }; } };";
  await expect(check(sourceOf({ state: "owner: id, isOn: flag()", parts }), before)).rejects.toThrow(
    "outside the state",
  );
});

test("a proof refuses == even in the getter of a property's specification", async () => {
  const before = `const rules = { initial() {}, explain: () => ({ events: [] }), events: [], print: () => [] };
    const own = { kind: "refines", view: (s) => s.isOn, get specification() { return 1 == "1" ? rules : rules; } };`;
  const parts = "actions: { act: action({}, () => {}) }, properties: { own }";
  await expect(check(sourceOf({ state: "owner: id, isOn: flag()", parts }), before)).rejects.toThrow(
    "write ===",
  );
});

test("the check of a translation counts each side of Math.min as a branch", async () => {
  const { missed } = await check(acting("s.isOn = Math.min(s.owner * s.owner, -1) === 0;"));
  expect(missed.filter(({ of }) => of === "value").length).toBeGreaterThan(0);
});

test("the translation check reports a callback that never ran, even if its caller ran another callback", async () => {
  const before = "const when = (isDue, code) => isDue && code();";
  const { missed } = await check(
    acting("when(s.isOn, () => s.isOn); when(s.owner * s.owner === 2, () => s.isOn);"),
    before,
  );
  expect(missed.map(({ outcome }) => outcome)).toContain("this function is called");
});

test("the name of a function is refused within it, once that name has got another value", async () => {
  const before = "function rule() { return rule === null; } const old = rule; rule = null;";
  await expect(check(acting("s.isOn = old();"), before)).rejects.toThrow("another value outside");
});

test("a capacity that is an object is refused", async () => {
  await expect(check(acting("sequence(flag(), { valueOf: () => 2 });"))).rejects.toThrow("as the capacity");
});

test("a helper function stays === to itself while the translation check instruments it", async () => {
  const before = "const next = (n) => n + 1; function isNext(f) { return f === next || f === isNext; }";
  const { summary } = await check(
    acting("if (![next].includes(next) || !isNext(next) || !isNext(isNext)) s.isOn = next(s.owner) > 1;"),
    before,
  );
  expect(summary.steps).toBeGreaterThan(0);
});

test("the translation check finds a wrong operand in a method of an object outside the model", async () => {
  const before = "const rules = { limit: 1e6, isFar(n) { return Math.trunc(n / 2) === this.limit; } };";
  const { trunc } = Math;
  Math.trunc = (number) => (number === 0.5 ? 1 : trunc(number));
  onTestFinished(() => void Object.assign(Math, { trunc }));
  await expect(check(acting("s.isOn = rules.isFar(s.owner);"), before)).rejects.toThrow("this uses 1");
});

test.for([
  [
    "a span that depends on a binder which is solved for",
    `const pairs = id.values().toReversed().flatMap((i) => range(-2 * i, nodes - 2 * i - 1).values().map((j) => ({ i, j })));
    s.isOn = pairs.filter(({ i, j }) => i + j === 0).some(({ i }, k) => k !== i);`,
  ],
  [
    "a loop that assigns the items of a filtered array",
    `const others = id.values().filter((at) => at !== s.owner);
    for (let i = 0; i < others.length; i++) others[i] += 1;
    s.isOn = others[0] === 1;`,
  ],
  [
    "a helper with a fraction, and a caller that has no copy",
    "s.isOn = reaches(s.owner, nodes / 2) === all[0](s.owner, 0);",
  ],
  ["a loop of at most 24 iterations", "for (let i = 0; i < 24 && i < s.owner; i++) s.isOn = !s.isOn;"],
  [
    "a list that doubles with each node",
    "const all = [0]; for (const at of id.values()) for (const one of [...all]) all.push(one + at); s.isOn = nodes === 40;",
  ],
  ["a method with a computed name", "s.isOn = rules.isEven(s.owner);"],
])("%s is read exactly", async ([, statements]) => {
  const before = `const reaches = (a, b) => a >= b; const all = [(a, b) => reaches(a, b)];
    const rules = { [String("isEven")](n) { return n % 2 === 0; } };`;
  expect((await check(acting(statements!), before)).summary.steps).toBeGreaterThan(0);
});

test.for([
  ["const a = Array(2); a[0] = [].every; s.isOn = a[0](Boolean);", "built-in function in new Array"],
  ["const a = { v: 0 }, r = s.isOn ? a : { v: 0 }; a.v = 1; Object.freeze(r); a.v = 2;", "in place"],
  ["const q = []; for (const i of id.values()) { q.push(); Object.freeze(q); }", "within a loop"],
  ["s.isOn = [].concat(spreadable).length === 0;", "isConcatSpreadable"],
  ["JSON.stringify(1, null, boxed);", "into a string"],
  [`const a = [flag]; s.isOn = Boolean(\`\${a}.\${a.pop() && 1}\`);`, "into a string"],
  ["s.isOn = s.seen.some(matchesBranch);", "needs 3 arguments"],
  ["s.isOn = labelled();", "label on a function"],
  ["s.isOn = shadowed() !== false;", "follow arguments"],
])("%s is refused", async ([statements, message]) => {
  const before = `const boxed = Object(1), spreadable = Object.assign(() => {}, { [Symbol.isConcatSpreadable]: true });
    const labelled = new Function("{ function g() { return false; } return g(); l: function g() { return true; } }");
    const shadowed = new Function("const arguments = false; return (function () { return arguments; })();");`;
  await expect(check(acting(statements!), before)).rejects.toThrow(message);
});

test("rewriting nested quantifiers captures no outer variable, so a false property stays false", async () => {
  const source = sourceOf({
    state: "terms: array(id, range(0, 2)), claims: set(record({ by: id, term: range(0, 2) }))",
    parts: `actions: { claim: action({ by: id }, (s, { by }) => void s.claims.add({ by, term: 1 })) },
      properties: { noRival: always((s) => {
        const ids = id.values(), next = ids.some((k) => s.terms.get(k) > 0) ? 2 : 1;
        return ids.every((me) => !s.claims.some((m) => m.by !== me && 1 + (m.term === next ? 1 : 0) === 2 &&
          ids.every((k) => k === m.by || s.terms.get(k) < m.term)));
      }) }`,
  });
  expect((await check(source)).breaches).not.toEqual([]);
});

describe("a misreading that changes no result", () => {
  // The formulas take `[1][-7]` for undefined.
  beforeEach(() => {
    Object.defineProperty(Array.prototype, -7, { value: 7, configurable: true });
    return () => Reflect.deleteProperty(Array.prototype, -7);
  });
  const HELPERS = `const rules = { hit: () => [1][-7] === 8, own() { return this.hit(); } };
    const [nested, table] = [{ rules }, [rules.hit]];`;

  test.for([
    "const { hit } = rules; hit();",
    "rules.own();",
    "[1][-7] && s.isOn;",
    "nested.rules.hit();",
    "table[0]();",
    "for (const hit of table) hit();",
    "[0].some(rules.hit);",
  ])("shows in the operands of `%s`", async (statements) => {
    await expect(check(acting(statements), HELPERS)).rejects.toThrow("this uses 7");
  });

  test("shows in the operands of the model's system function", async () => {
    const source = acting("").replace("list(id, nodes)", "list(id, rules.hit() ? 1 : 2)");
    await expect(check(source, HELPERS)).rejects.toThrow("this uses 7");
  });
});
