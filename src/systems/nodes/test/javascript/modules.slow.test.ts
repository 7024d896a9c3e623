import { describe, expect, test } from "vitest";
import { check } from "../../../../app/embed/check.ts";
import { modelOf, TICKS } from "../fixtures/two-nodes.ts";
import { hostOf } from "./fixtures/host-of.ts";
import { message, start } from "./fixtures/inputs.ts";

const COUNTER = "let count; export const next = () => (count = (count ?? 0) + 1);";
const COMMON_COUNTER = "let count = 0; exports.next = () => ++count;";

/** A message names one of `deeds`, and the node sends what that returns. */
const harnessOf = (head: string, deeds: string): string => `${head}
const deeds = { nothing: () => 0, ${deeds} };
export const node = {
  start: () => ({}),
  receive: async (_, name, from, env) => env.send(from, await deeds[name]()),
  observe: () => ({}),
};`;

test("a harness that replaces console.log hears what a package logs", () => {
  const host = hostOf({
    "harness.js": harnessOf(
      'import warn from "noisy"; console.log = (text) => { throw new Error(text); };',
      "warn",
    ),
    "node_modules/noisy/index.js": 'module.exports = () => console.log("lost an entry");',
  });
  expect(() => host.run([start(), message("warn")])).toThrow("lost an entry");
});

test("a package that is loaded within a call keeps the state that it set up", () => {
  const host = hostOf({
    "harness.js": harnessOf("", 'next: () => require("late").next()'),
    "node_modules/late/index.js": 'module.exports = require("./counter.js"); module.exports.next();',
    "node_modules/late/counter.js": COMMON_COUNTER,
  });
  for (let node = 0; node < 2; node++)
    expect(host.run([start(), message("next")])).toMatchObject({ effects: [{ message: 2 }] });
});

test.for([
  ["an await", 'import("./fast.js").then(() => process.nextTick(() => { quorum = 1; }));'],
  ["an immediate", "(function poll() { setImmediate(poll); })(); setImmediate(() => { quorum = 1; });"],
])("a module variable that is set after %s during loading is seen by every node", ([, setup]) => {
  const head = `let quorum = 2; ${setup}`;
  const host = hostOf({ "harness.js": harnessOf(head, "ask: () => quorum"), "fast.js": "" });
  for (let node = 0; node < 2; node++)
    expect(host.run([start(), message("ask")])).toMatchObject({ effects: [{ message: 1 }] });
});

test.for([
  ["is named like a parameter of the inserted code", "let $value = 0;", "++$value"],
  [
    "a symbol of globalThis leads to",
    'globalThis[Symbol.for("next")] = ((count) => () => ++count)(0);',
    'globalThis[Symbol.for("next")]()',
  ],
] as const)("each node has its own variable that %s", ([, head, next]) => {
  const host = hostOf({ "harness.js": harnessOf(head, `next: () => ${next}`) });
  for (let node = 0; node < 2; node++)
    expect(host.run([start(), message("next")])).toMatchObject({ effects: [{ message: 1 }] });
});

test("a node has no dump if it creates an instance of a class that cannot be instrumented", () => {
  const host = hostOf({
    "harness.js": `import make from "counter";
      export const node = { start: make, receive: (counter) => counter.add(), observe: () => ({}) };`,
    "node_modules/counter/index.js": `module.exports = () => {
      let count = 0;
      return new (class Counter { add() { eval("count++"); } })();
    };`,
  });
  expect(host.run([start(), message("add")])).toEqual({ effects: [], observed: {} });
});

describe("a set-up that works once in a process is no failure of a node,", () => {
  const hostWith = (handlers: string) =>
    hostOf({
      "harness.js": `import setUp from "once"; export const node = { ${handlers}, receive() {}, observe: () => ({}) };`,
      "node_modules/once/index.js":
        'const shared = {}; module.exports = () => Object.defineProperty(shared, "field", { get() {} });',
    });

  test("when the set-up runs as the node starts", () => {
    expect(() => hostWith("start: setUp").run([start()])).toThrow(
      /starts one node, and fails on the next: .*Cannot redefine/,
    );
  });

  test("when the set-up runs in a later call", async () => {
    const { failure } = await check(modelOf(hostWith("start: () => ({}), timers: { tick: setUp }"), TICKS));
    expect(failure?.message).toMatch(/does not do the same twice.*Cannot redefine.*outlives the node/);
  });
});

test("a pending setImmediate in a failed call does not block a package's scheduler in the next run", () => {
  const scheduler = `const flag = { isSet: false };
    exports.later = () => !flag.isSet && (flag.isSet = Boolean(setImmediate(() => { flag.isSet = false; })));`;
  const deeds = 'ask: () => later(), fail: () => { later(); assert.fail("no"); }';
  const host = hostOf({
    "harness.js": harnessOf('import assert from "node:assert"; import { later } from "later";', deeds),
    "node_modules/later/index.js": scheduler,
  });
  expect(host.run([start(), message("fail")])).toHaveProperty("failure");
  expect(host.run([start(), message("ask")])).toMatchObject({ effects: [{ message: true }] });
});

describe("each node has its own variable, which its dump shows,", () => {
  const host = hostOf({
    "harness.js": harnessOf(
      `import { next } from "./plain.js";
import common from "./common.cjs";
import bare from "./bare.cjs";
import wrapped from "wrapped";
const made = ((count) => () => ++count)(0);`,
      `"without an initializer": next,
"in a CommonJS file": () => common.next(),
"in a CommonJS file that exports a function": bare,
"in a closure that a module has made": made,
"in a package's wrapper": () => wrapped.next(),
"in an ES module that a call loads": async () => (await import("./late.js")).next(),
"in a CommonJS file that a call loads": () => require("./late.cjs").next(),
"in a package that a call loads": () => require("late").next(),`,
    ),
    "plain.js": COUNTER,
    "late.js": COUNTER,
    "common.cjs": COMMON_COUNTER,
    "bare.cjs": "let count = 0; module.exports = () => ++count;",
    "late.cjs": COMMON_COUNTER,
    "node_modules/late/index.js": COMMON_COUNTER,
    "node_modules/wrapped/index.js": `(function () { ${COMMON_COUNTER} })();`,
  });

  test.for([
    "without an initializer",
    "in a CommonJS file",
    "in a CommonJS file that exports a function",
    "in a closure that a module has made",
    "in a package's wrapper",
    "in an ES module that a call loads",
    "in a CommonJS file that a call loads",
    "in a package that a call loads",
  ])("%s", (name) => {
    const run = (...names: string[]) => host.run([start(), ...names.map((one) => message(one))]);
    expect(run(name, name)).toMatchObject({ effects: [{ message: 2 }] });
    expect(run(name)).toMatchObject({ effects: [{ message: 1 }] });
    expect(run(name, "nothing")).toEqual({ ...run(name, "nothing"), dump: expect.any(String) });
    expect(run(name, "nothing")).not.toEqual(run(name, name, "nothing"));
  });
});

test.for([
  ["as the harness loads", "const counter = await load();", "counter"],
  ["in a call", "", "(await load())"],
])(
  "each node has its own variables of a file that is imported by a computed path %s",
  ([, head, counter]) => {
    const load = 'const load = () => import(new URL("./counter.mjs", import.meta.url).href);';
    const host = hostOf({
      "harness.js": harnessOf(load + head, `next: async () => ${counter}.next()`),
      "counter.mjs": COUNTER,
    });
    const run = (...names: string[]) => host.run([start(), ...names.map((one) => message(one))]);
    expect(run("next", "nothing")).not.toEqual(run("next", "next", "nothing"));
    expect(run("next")).toMatchObject({ effects: [{ message: 1 }] });
  },
);

test("a node fails if it ignores the rejection of a slow import", () => {
  const load = 'const load = () => void import(new URL("./codec.mjs", import.meta.url).href);';
  const host = hostOf({
    "harness.js": harnessOf(load, "load: () => (load(), 0)"),
    "codec.mjs": 'throw new Error("no binary for this platform");',
  });
  expect(JSON.stringify(host.run([start(), message("load")]))).toContain("no binary for this platform");
});

describe("a dump, which is alike in every process, tells apart two", () => {
  const COMMON_SYMBOLS =
    "exports.A = Symbol(); exports.B = Symbol(); exports.pick = (i) => (i ? exports.A : exports.B);";
  const BESIDE_NODE = `module.exports = [
  [require("node:os").constants.signals, require("node:fs").promises.constants, process.versions], {}];`;
  const EQUAL = "const role = {}; exports.get = () => role; exports.make = () => () => role;";
  const EMITS = `const { EventEmitter } = require("node:events");
module.exports = [new EventEmitter(), new (class extends EventEmitter {})()];`;
  /** How to hide a pair, and how to get it back. */
  const HOLDERS = {
    "a proxy": ["new Proxy([{}, {}], {})", "held"],
    "the handler of a proxy": ["new Proxy({}, { pair: [{}, {}], get() { return this.pair; } })", "held.pair"],
    "an emitter": ["Object.assign(new EventEmitter(), { pair: [{}, {}] })", "held.pair"],
    "a private field of Node's": ['new CustomEvent("", { detail: [{}, {}] })', "held.detail"],
    "an heir of an object": ["Object.create({ pair: [{}, {}] })", "held.pair"],
    "a promise": ["Promise.resolve([{}, {}])", "held"],
    "a weak map": ["((key) => [key, new WeakMap([[key, [{}, {}]]])])({})", "held[1].get(held[0])"],
    "a closure of Node's": ["promisify(((pair) => (done) => done(null, pair))([{}, {}]))", "held()"],
  };
  const HOLDING = `const { EventEmitter } = require("node:events"), { promisify } = require("node:util");
module.exports = [${Object.values(HOLDERS).map(([hide, get]) => `((held) => async () => ${get})(${hide})`)}];`;
  const SHARED_SYMBOLS = 'module.exports = [Symbol.for("key"), Symbol.asyncIterator];';
  const importing = (file: string): string =>
    `import * as other from "${file}"; export const role = {}, get = () => other;`;
  const roles = (name: string) => ({
    [`node_modules/${name}/package.json`]: '{ "type": "module", "main": "index.js" }',
    [`node_modules/${name}/a.js`]: "export const limit = 1;",
    [`node_modules/${name}/b.js`]: "export const limit = 2;",
  });
  const twins = {
    "modules with the same exports": "esm.pick(i)",
    "such modules that a call loads": "lazy.pick(i)",
    "symbols among a file's exports": "common.pick(i)",
    "such symbols of a file that a call loads": 'require("late").pick(i)',
    "equal objects of a file that a call loads": 'require("later").pick(i)',
    "exports of files that require each other": 'require(i ? "cycle/a.js" : "cycle/b.js")',
    "exports of modules that import each other":
      'lazy.load(i ? "./c.js" : "./d.js").then(({ role }) => role)',
    "symbols that a module only exports":
      'lazy.load("./symbols.js").then((all) => (i ? all.A : all.default))',
    "lists with symbols that all files share": '[i, ...require(i ? "shared/a.js" : "shared/b.js")]',
    "objects beside one of Node's that two files hold": 'require(i ? "beside/a.js" : "beside/b.js")[1]',
    "symbols in a global": "globalThis.roles[i]",
    "instances of generated classes": "new generated[i]()",
    "functions that Node has made": "promised[i]",
    "objects of equal files that a call loads": 'require(i ? "equal/a.js" : "equal/b.js").get()',
    "objects of equal modules that a call loads":
      'lazy.load(i ? "./e.js?a" : "./e.js?b").then(({ get }) => get())',
    "closures of equal files": "(i ? one : another).make()",
    "lists with objects of Node's that two files hold": '[i, require(i ? "beside/a.js" : "beside/b.js")[0]]',
    "lists with data that two files hold": '[i, require(i ? "data/a.js" : "data/b.js")]',
    "emitters of two files": 'require(i ? "emits/a.js" : "emits/b.js")',
    ...Object.fromEntries(
      Object.keys(HOLDERS).flatMap((name, at) => [
        [`objects in ${name}`, `holders[${at}]().then((pair) => pair[i])`],
        [
          `objects in ${name} that a call loads`,
          `require("holders/late.js")[${at}]().then((pair) => pair[i])`,
        ],
      ]),
    ),
  };
  const picks = Object.entries(twins).map(([name, code]) => `${JSON.stringify(name)}: (i) => ${code}`);
  const files = {
    "harness.js": `import { promisify } from "node:util";
import common from "common";
import one from "equal/one.js";
import another from "equal/another.js";
import holders from "holders";
import * as esm from "esm";
import * as lazy from "lazy";
globalThis.roles = [Symbol(), Symbol()];
const generated = [0, 1].map(new Function("return function Message() {}"));
const promised = [promisify((done) => done(1)), promisify((done) => done(2))];
const picks = { ${picks} };
export const node = {
  start: () => ({}),
  async receive(node, [name, i]) { node.role = await picks[name](i); },
  observe: () => ({}),
};`,
    ...roles("esm"),
    "node_modules/esm/index.js":
      'import * as a from "./a.js"; import * as b from "./b.js"; export const pick = (i) => (i ? a : b);',
    ...roles("lazy"),
    "node_modules/lazy/index.js":
      'export const load = (file) => import(file), pick = (i) => load(i ? "./a.js" : "./b.js");',
    "node_modules/lazy/c.js": `${importing("./d.js")} export * from "./d.js"; export const last = 1;`,
    "node_modules/lazy/d.js": `${importing("./c.js")} export * from "./c.js";`,
    "node_modules/lazy/symbols.js": "export const A = Symbol(); export default Symbol();",
    "node_modules/cycle/a.js": 'const b = require("./b.js"); exports.other = () => b;',
    "node_modules/cycle/b.js": 'const a = require("./a.js"); exports.other = () => a;',
    "node_modules/beside/a.js": BESIDE_NODE,
    "node_modules/beside/b.js": BESIDE_NODE,
    ...Object.fromEntries(
      ["a", "b", "one", "another"].map((name) => [`node_modules/equal/${name}.js`, EQUAL]),
    ),
    "node_modules/lazy/e.js": "const role = {}; export const get = () => role;",
    "node_modules/data/data.json": "{}",
    "node_modules/data/a.js": 'module.exports = [require("./data.json")];',
    "node_modules/data/b.js": 'module.exports = [require("./data.json")];',
    "node_modules/emits/a.js": `${EMITS} // a`,
    "node_modules/emits/b.js": `${EMITS} // b`,
    "node_modules/holders/index.js": HOLDING,
    "node_modules/holders/late.js": `${HOLDING} // late`,
    "node_modules/shared/a.js": SHARED_SYMBOLS,
    "node_modules/shared/b.js": SHARED_SYMBOLS,
    "node_modules/common/index.js": 'exports.pick = require("./roles.js").pick;',
    "node_modules/common/roles.js": COMMON_SYMBOLS,
    "node_modules/late/index.js": COMMON_SYMBOLS,
    "node_modules/later/index.js": "const roles = [{}, {}]; exports.pick = (i) => roles[i];",
  };
  const [host, other] = [hostOf(files), hostOf(files)];
  const dumpOf = (name: string, i: number, on = host) =>
    (on.run([start(), message([name, i])]) as { dump?: string }).dump;

  test.for(Object.keys(twins))("%s", (name) => {
    const dumps = [0, 1].map((i) => dumpOf(name, i));
    expect(new Set([...dumps, undefined]).size).toBe(3);
    // The other process loads its files in another order.
    for (const one of Object.keys(twins).toReversed()) dumpOf(one, 1, other);
    expect([0, 1].map((i) => dumpOf(name, i, other))).toEqual(dumps);
  });
});

describe("a change to a module-level object", () => {
  const host = hostOf({
    "harness.js": harnessOf(
      `import common from "./common.cjs";
import cached from "cached";
const util = require("node:util");
const registry = new Map();
let nested = { lists: [[]] };
class Open { static count = 0; }
class Closed { static #count = 0; static next() { return ++this.#count; } }
const single = new (class { #count = 0; next() { return ++this.#count; } })();`,
      `registry: () => registry.set(1, 2).size,
nested: () => nested.lists[0].push(1),
Open: () => ++Open.count,
Closed: () => Closed.next(),
single: () => single.next(),
seen: () => common.see(),
packages: () => cached() + typeof util.parseArgs,`,
    ),
    "common.cjs": "const seen = new Set(); exports.see = () => seen.add(1).size;",
    "node_modules/cached/index.js": "const cache = {}; module.exports = () => (cache.one ??= 1);",
  });
  /** The objects are not compared after every call. */
  const repeat = (name: string) => () => {
    for (let calls = 0; calls < 10; calls++) host.run([start(), message(name)]);
  };

  test.for(["registry", "nested", "Open", "Closed", "single", "seen"])(
    "is refused with the name %s",
    (name) => {
      expect(repeat(name)).toThrow(
        `a node changes an object in the module-level \`${name}\`, which all nodes share`,
      );
    },
  );

  test("is not detected if the object is in a package, but is ruled out by an assumption", () => {
    expect(repeat("packages")).not.toThrow();
    expect(host.prepare!().assumptions).toEqual([
      expect.stringMatching(/^nodes change no module-level or global object, and keep no state where/),
      expect.stringMatching(/how often a file loads/),
      expect.stringMatching(/random numbers, process ids and clock/),
      expect.stringMatching(/immediates .* which of these kinds comes first/),
      expect.stringMatching(/^no time passes between two inputs/),
      expect.stringMatching(/^other timers/),
      expect.stringMatching(/in plain Node/),
      expect.stringMatching(/^storage that a node awaits/),
      expect.stringMatching(/awaits for ever/),
      expect.stringContaining("in a bundle"),
    ]);
  });
});
