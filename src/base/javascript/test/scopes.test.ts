import { expect, test } from "vitest";
import { parseFunction, parseJavaScript, parseJavaScriptFile } from "../parse.ts";
import { freeNamesOf, resolveNames, type VariableReference } from "../scopes.ts";

test.for([
  ["() => [x.a, { b: 1, c, [d]: 2 }]", "x c d"],
  ["() => x[a].b", "x a"],
  ["() => { a: for (;;) break a; }", ""],
  ["({ a, key: b = c }, ...[d]) => a + b + d + key", "c key"],
  ["() => { { var a; let b; } return a + b; }", "b"],
  ["() => { late; let late; early(); function early() {} }", ""],
  ["() => { try {} catch ({ a }) { a; } for (const b of []) b; return b; }", "b"],
  ["() => { switch (a) { default: let a, b; b; } }", "a"],
  ["(x = a) => { var a; }", "a"],
  ["(x = f) => { function f() {} }", "f"],
  ["() => { { function f() {} } return f; }", "f"],
  ["function own() { return [own, arguments, this]; }", ""],
  ["() => [arguments, this, new (class Own { a = Own; [b] = 1; c() {} })(), Own]", "arguments b Own"],
  ["() => class { static { var a; } b = a; }", "a"],
] as const)("the free names of %s are [%s]", ([text, names]) => {
  expect([...freeNamesOf(parseFunction(text)!.syntax)].join(" ")).toBe(names);
});

/** The last use of `a` in a module of TypeScript. */
const lastUseIn = (code: string): VariableReference =>
  [...resolveNames(parseJavaScriptFile("module.ts", code)!).uses.values()].findLast(
    ({ name }) => name === "a",
  )!;

test.for([
  ["let a = 1; { let a = 2; } a", ["a = 1"]],
  ["let a = 1; ({ a }) => a", ["{ a }"]],
  ["(a) => { var a = 1; a; }", ["a", "a = 1"]],
  ["(function a([a]) { a; })", ["[a]"]],
  ["(function a() { var a = 1; a; })", ["a = 1"]],
  ['import { b as a } from "b"; a', ["b as a"]],
  ["export default function a() {} a", ["function a() {}"]],
  ["let a = 1; namespace N { let a = 2; } f<number>(a as number)", ["a = 1"]],
] as const)("the last `a` in %s is declared by %j", ([code, declarations]) => {
  const texts = lastUseIn(code).variable?.declarations.map(({ start, end }) => code.slice(start, end));
  expect(texts).toEqual(declarations);
});

test.for([
  ["a++", true],
  ["[b = 1, { key: a }] = c", true],
  ["for (a of b);", true],
  ["[b = a] = c", false],
  ["a.b = 1", false],
  ["let a = 1", false],
] as const)("whether %s assigns the variable `a`: %s", ([code, isAssignment]) => {
  expect(lastUseIn(code).isAssignment).toBe(isAssignment);
});

test("a name used after a block that declares such a function may mean the function or an outer variable", () => {
  const { uses, topLevel } = resolveNames(parseJavaScript("let a; () => { { function a() {} } return a; }"));
  const { variable, candidates } = [...uses.values()].at(-1)!;
  expect(variable).toBe(topLevel.get("a"));
  expect(candidates.map(({ declarations }) => declarations[0]!.type)).toEqual([
    "FunctionDeclaration",
    "VariableDeclarator",
  ]);
});
