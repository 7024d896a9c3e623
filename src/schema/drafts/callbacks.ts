/** Refuses a model's function if it counts on an argument that it never gets, such as the index of an element of a set. */

import type { AnyNode } from "acorn";
import { entry } from "../plain/entry.ts";
import { type AnyFunction, parameterOf, type Use } from "../plain/function-source.ts";
import { noted } from "./alarm.ts";
import { Misread } from "./errors.ts";

/**
 * Checks a function that gets `count` arguments.
 * @param what names the function, and `gets` its arguments
 * @param member the name that the function gets from the field in which it is written
 * @throws Misread if it needs more
 */
export function requireArity(code: unknown, count: number, what: string, gets: string, member = ""): void {
  if (typeof code !== "function") return;
  for (let position = count; position < code.length; position++) {
    if (needs(code as AnyFunction, position, member))
      throw new Misread(`${what} has ${code.length} parameters, but gets only ${gets}`);
  }
}

/** Checks the test of `some`, `every`, `find` or `count`.  @throws TypeError unless it is a function of one element */
export function requireTest(test: unknown, path: string): void {
  if (typeof test !== "function") {
    const advice = "such as (one) => one.x === 1; only match takes fields";
    throw noted(new TypeError(`${path} must be queried with a function, ${advice}`));
  }
  if (test.length <= 1 || passed.has(test)) return;
  requireArity(test, 1, `the test for ${path}`, `the element: for an index, query ${path}.values()`);
  passed.add(test);
}

const passed = new WeakSet<object>();

/** By the text of a function, since a closure is new in each call. */
const known = new Map<string, boolean>();

/**
 * Whether a function cannot do without an argument. One that has a name may have other callers, for which the parameter
 * is there, so it gets the benefit of the doubt.
 */
function needs(code: AnyFunction, position: number, member: string): boolean {
  const isNamed = code.name !== "" && code.name !== member;
  return entry(known, `${position} ${isNamed} ${Function.prototype.toString.call(code)}`, () => {
    const parameter = parameterOf(code, position);
    if (parameter === undefined) return false;
    const { pattern, uses } = parameter;
    if (pattern.type !== "Identifier") return true;
    return isNamed ? uses.some(needsValue) && !uses.some(asksIfGiven) : uses.length > 0;
  });
}

/** Whether a use makes no sense for `undefined`: as an index, in arithmetic, beside a number, or as the owner of a field. */
function needsValue({ parent }: Use): boolean {
  if (parent.type !== "BinaryExpression") return parent.type === "MemberExpression";
  const isNumber = (side: AnyNode): boolean => side.type === "Literal" && typeof side.value === "number";
  return !/^[=!]=/.test(parent.operator) || isNumber(parent.left) || isNumber(parent.right);
}

/** Whether a use is one of the ways to find out if an optional argument was given, or to replace it. */
function asksIfGiven({ node, parent }: Use): boolean {
  switch (parent.type) {
    case "IfStatement":
    case "ConditionalExpression":
      return parent.test === node;
    case "AssignmentExpression":
      return parent.left === node;
    case "MemberExpression":
    case "CallExpression":
      return parent.optional;
    case "UnaryExpression":
      return ["!", "typeof"].includes(parent.operator);
    case "BinaryExpression": {
      const other = parent.left === node ? parent.right : parent.left;
      if (other.type === "Literal") return typeof other.value !== "number";
      if (other.type === "UnaryExpression") return other.operator === "void";
      return other.type === "Identifier" && other.name === "undefined";
    }
    default:
      return parent.type === "LogicalExpression";
  }
}
