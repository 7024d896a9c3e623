import { describe, expect, test } from "vitest";
import { type Json, javascript } from "../../nodes.ts";
import { testHost, testWrites } from "../fixtures/host-suite.ts";
import { hostOf } from "./fixtures/host-of.ts";
import { message, start } from "./fixtures/inputs.ts";

const sum = () => javascript(new URL("./fixtures/sum.js", import.meta.url), { callSeconds: 1 });

testHost("the JavaScript host", sum);
testWrites(sum);

describe("a harness that uses packages", () => {
  const files = (version: string) => ({
    "harness.ts": `import { defineNode } from "muchado/nodes";
import { Box } from "modern";
import counter from "classic";
enum Part { Box, Counter, Later }
export const node = defineNode({
  start: () => ({ box: new Box(), add: counter() }),
  async receive({ box, add }, [part, amount]: [Part, number], from, env) {
    if (part === Part.Later) env.send(from, (await import("later")).text);
    else part === Part.Box ? box.put(amount) : add(amount);
  },
  observe: () => ({}),
});`,
    "node_modules/modern/package.json": `{ "name": "modern", "version": "${version}", "type": "module", "exports": "./box.js" }`,
    "node_modules/modern/box.js":
      "export class Box { #held = 0; put(value) {\nif (value < 0) throw new Error('negative');\nthis.#held = value; } }",
    "node_modules/classic/index.js":
      "module.exports = function () { var sum = 0; return function (n) { sloppy = sum += n; }; }; // end",
    "node_modules/later/package.json": '{ "type": "module", "main": "index.js" }',
    "node_modules/later/index.js": 'export const text = "loaded";',
  });
  const host = hostOf(files("1.0.0"));
  const run = (part: number, amount: number) => host.run([start(), message([part, amount])]);

  test.for([0, 1])("has the packages' hidden state in its dumps (%i)", (part) => {
    expect(run(part, 1)).toEqual({ ...run(part, 1), dump: expect.any(String) });
    expect(run(part, 1)).not.toEqual(run(part, 2));
  });

  test("reports a failure at its line in the package", () => {
    expect(run(0, -1)).toEqual({ failure: "Error: negative at modern/box.js:2" });
  });

  test("can import a package within a call", () => {
    expect(run(2, 0)).toMatchObject({ effects: [{ message: "loaded" }] });
  });

  test("has a digest that depends on the packages' versions and not on folders", () => {
    const { digest, files: own } = host.prepare!();
    expect(own).toEqual([expect.stringMatching(/harness\.ts$/)]);
    expect(hostOf(files("1.0.0")).prepare!().digest).toBe(digest);
    expect(hostOf(files("1.0.1")).prepare!().digest).not.toBe(digest);
  });
});

test("a harness has the same digest in a checkout on Windows", () => {
  const digestWith = (end: string): string =>
    hostOf({
      "harness.ts": `import limits from "./limits.json";${end}export const node = { start: () => limits, receive() {}, observe: () => ({}) };`,
      "limits.json": `{}${end}`,
    }).prepare!().digest;
  expect(digestWith("\r\n")).toBe(digestWith("\n"));
});

test("a harness's own dump replaces the object graph, and is an assumption", () => {
  const host = hostOf({
    "harness.cjs": `exports.node = {
  start: () => ({ calls: 0, last: new Set(), weak: new WeakRef({}) }),
  receive(node, value) { node.calls++; node.last = new Set([value]); },
  observe: () => ({}),
  dump: (node) => node.last,
};`,
  });
  expect(host.prepare!().assumptions[0]).toMatch(/^the harness's dump shows the whole state of a node/);
  expect(host.run([start(), message(1), message(2)])).toEqual(host.run([start(), message(2)]));
  expect(host.run([start(), message(1)])).not.toEqual(host.run([start(), message(2)]));
});

describe("a harness with a dump", () => {
  const host = hostOf({
    "harness.js": `export const node = {
  start: () => ({ dumps: 0, reads: 0, promise: undefined }),
  receive(node, value) {
    if (value === "promise") node.promise = new Promise((_, reject) => { node.reject = reject; });
    else if (value === "reject") node.reject(new Error("unheard"));
    else for (const delay of value) setTimeout(() => {}, delay);
  },
  observe: (node) => ({ dumps: node.dumps, get reads() { return node.reads++; } }),
  dump: (node) => (node.dumps++, [node.promise]),
};`,
  });
  const run = (...values: Json[]) => host.run([start(), ...values.map((value) => message(value))]);

  test("has the delays of its pending timers added to the dump", () => {
    expect(run([10, 20])).toEqual(run([20, 10]));
    expect(run([10, 20])).not.toEqual(run([10, 30]));
  });

  test.for<[string, Json, Json]>([
    ["side effects of `dump` and `observe`", [], []],
    ["a promise that a dump has looked at", "promise", "reject"],
  ])(
    "gives the same result when replayed as when continued from the previous run, despite %s",
    ([, first, second]) => {
      run("promise", []);
      const replayed = run(first, second);
      run(first);
      expect(run(first, second)).toEqual(replayed);
    },
  );
});

test.for([
  ["export const nodes = {};", /^harness\.js: no harness is exported/],
  ["export const node = {", /harness\.js:1:\d+: /],
  [
    'process.getBuiltinModule("module").createRequire(import.meta.url)("@absent/package/part");',
    /needs the package @absent\/package: run `npm install @absent\/package`$/,
  ],
  [
    "export const node = { start: () => new Promise(() => {}), receive() {}, observe() {} };",
    /^`start` does not finish/,
  ],
] as const)("a broken JavaScript harness is refused: %s", ([text, problem]) => {
  expect(() => hostOf({ "harness.js": text }).run([start()])).toThrow(problem);
});
