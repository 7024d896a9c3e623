import { expect, test } from "vitest";
import {
  type AnyFunction,
  functionParameterAt,
  markInsertedCode,
  originalFunctionText,
} from "../function-source.ts";

const functionFrom = (text: string): AnyFunction => new Function(`return ${text};`)();

test("the source of a function has no inserted code", () => {
  expect(
    originalFunctionText(functionFrom(`(s) => ${markInsertedCode("probe(")}s.x${markInsertedCode(")")}`)),
  ).toBe("(s) => s.x");
});

test.for([
  ["(s) => s.s + { s: 1 }.s", ["MemberExpression"]],
  ["(s) => [(s) => s, s]", ["ArrayExpression"]],
  ["(s) => { { const s = 1; s + 1; } return s; }", ["ReturnStatement"]],
  ["(s) => { try { !s; } catch (s) { s.x; } }", ["UnaryExpression"]],
  ["(s) => { s: for (;;) break s; }", []],
  ["(s) => class { s = 1; }", []],
  ["(s) => function s() { return s; }", []],
  ["({ s }) => s", []],
  ["(s) => { var s = 1; return s; }", undefined],
  ["() => s", undefined],
] as const)("the first parameter of %s is used in syntax nodes of the types %j", ([text, parents]) => {
  expect(functionParameterAt(functionFrom(text), 0)?.uses.map(({ parent }) => parent.type)).toEqual(parents);
});

test("a use of a parameter is found in the default value of an earlier parameter", () => {
  expect(functionParameterAt(functionFrom("(read = () => s, s) => read()"), 1)?.uses).toHaveLength(1);
});
