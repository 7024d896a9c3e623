import { runInNewContext } from "node:vm";
import { parse } from "acorn";
import { expect, test } from "vitest";
import { withoutInsertions } from "../../hosts/javascript/graph/introspection.ts";
import { reveal } from "../../hosts/javascript/graph/reveal.ts";
import { variablesIn } from "../../hosts/javascript/graph/scopes.ts";

/** The variables that the functions and classes in `body` capture. Those that are assigned end with "=". */
function captured(body: string): string {
  const program = parse(`let top; function outer(a, b) { ${body} }`, { ecmaVersion: "latest" });
  const variables = [...variablesIn(program).captures.values()].flatMap((all) => [...all]);
  return [...new Set(variables.map(({ name, isAssigned }) => name + (isAssigned ? "=" : "")))]
    .sort()
    .join(" ");
}

test.for([
  ["() => top + Math.PI + a", "a"],
  ["() => [x.a, { a: 1 }, x[b]]", "b"],
  ["() => ({ a, [b]: 1 })", "a b"],
  ["() => { a: for (;;) break a; }", ""],
  ["({ a }, ...[b]) => a + b", ""],
  ["(x = a) => x", "a"],
  ["() => { { var a; let b; } return a + b; }", "b"],
  ["() => { try {} catch (a) { a; } for (const b of []) b; }", ""],
  ["if (x) { function f() {} } () => f()", "f"],
  ["() => { { function a() {} } return a; }", "a"],
  ["() => { switch (a) { default: let a; } }", "a"],
  ["() => new.target", "new.target"],
  ["() => late; let late", "late"],
  ["() => { [a] = []; }; () => b; b++", "a= b="],
  ["() => () => this.x + arguments[0]", "arguments this"],
  ["(function a() { return this + a; })", ""],
  ["(class { x = this.y + a; static { this.z = b; } })", "a b"],
])("%s captures [%s]", ([body, names]) => {
  expect(captured(body!)).toBe(names);
});

test.for([
  "(a => b => ({ a, b }))(1)(2)",
  "(x => function () { 'use strict'\n return [this, x] })(1)()",
  "(x => new (class { #y = x\n static #z = 2\n get y() { return this.#y } })().y)(1)",
  "(x => { const f = () => x\n return f.name + f.length + f() })(1)",
  "(x => { with ({ x: 2 }) return (() => x)() })(1)",
  "(x => (() => /a/)().source + (() => x)() // end\n)(1)",
])("%s computes the same with the inserted code, on the same lines", (code) => {
  const revealed = reveal({ code, mappings: "" }, "file").code;
  const $muchado = { isAsking: false, stamp() {}, captured: "c", fields: "f", staticFields: "s" };
  expect(revealed).not.toBe(code);
  expect(JSON.stringify(runInNewContext(revealed, { $muchado }))).toBe(JSON.stringify(runInNewContext(code)));
  expect(revealed.split("\n")).toHaveLength(code.split("\n").length);
});

test("a message can quote code without the insertions", () => {
  const code = "(function (a, b) { return function () { return a + b++; }; })";
  expect(withoutInsertions(reveal({ code, mappings: "" }, "file").code)).toBe(code);
});
