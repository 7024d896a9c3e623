import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { insertIntrospection } from "../../hosts/javascript/graph/insert-introspection.ts";
import { stripIntrospectionCode } from "../../hosts/javascript/graph/introspection.ts";

test.for([
  "(a => b => ({ a, b }))(1)(2)",
  "(x => function () { 'use strict'\n return [this, x] })(1)()",
  "(x => new (class { #y = x\n static #z = 2\n get y() { return this.#y } })().y)(1)",
  "(x => { const f = () => x\n return f.name + f.length + f() })(1)",
  "(x => { with ({ x: 2 }) return (() => x)() })(1)",
  "(x => (() => /a/)().source + (() => x)() // end\n)(1)",
])("%s computes the same with the inserted code, on the same lines", (code) => {
  const revealed = insertIntrospection({ code, mappings: "" }, "file").code;
  const $muchado = { isAsking: false, stamp() {}, captured: "c", fields: "f", staticFields: "s" };
  expect(revealed).not.toBe(code);
  expect(JSON.stringify(runInNewContext(revealed, { $muchado }))).toBe(JSON.stringify(runInNewContext(code)));
  expect(revealed.split("\n")).toHaveLength(code.split("\n").length);
});

test("removing the instrumentation from code restores the original text", () => {
  const code = "(function (a, b) { return function () { return a + b++; }; })";
  expect(stripIntrospectionCode(insertIntrospection({ code, mappings: "" }, "file").code)).toBe(code);
});
