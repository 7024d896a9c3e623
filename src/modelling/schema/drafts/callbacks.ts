/** Refuses a model's function if it counts on an argument that it never gets, such as the index of an element of a set, or mistakes one. */

import type { AnyNode } from "acorn";
import { getOrCreate } from "../../../base/get-or-create.ts";
import {
  type AnyFunction,
  functionParameterAt,
  originalFunctionText,
  returnedExpression,
} from "../../../base/javascript/function-source.ts";
import type { VariableReference } from "../../../base/javascript/scopes.ts";
import { childrenOf } from "../../../base/javascript/syntax-tree.ts";
import { recordPendingError } from "./alarm.ts";
import { StateMisuse } from "./errors.ts";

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
      throw new StateMisuse(`${what} has ${code.length} parameters, but gets only ${gets}`);
  }
}

/** Checks the test of `some`, `every`, `find` or `count`.  @throws TypeError unless it is a function of one element */
export function requireElementPredicate(test: unknown, path: string): void {
  if (typeof test !== "function") {
    const advice = "such as (one) => one.x === 1; only match takes fields";
    throw recordPendingError(new TypeError(`${path} must be queried with a function, ${advice}`));
  }
  if (test.length <= 1 || passed.has(test)) return;
  requireArity(test, 1, `the test for ${path}`, `the element: for an index, query ${path}.values()`);
  passed.add(test);
}

const passed = new WeakSet<object>();

/**
 * Checks a function that prints a value for traces. A run that holds never calls it.
 * @throws Misread if it is a test, so that it was meant to select values
 */
export function requirePrintCallback(print: unknown, what: string, member = ""): void {
  if (typeof print !== "function") throw new StateMisuse(`${what} must be a function: write (value) => text`);
  requireArity(print, 1, what, "one value", member);
  if (
    MAY_TEST.test(originalFunctionText(print as AnyFunction)) &&
    isTest(returnedExpression(print as AnyFunction))
  )
    throw new StateMisuse(`${what} is a test, but only prints a value: it selects none`);
}

const MAY_TEST = /[<!]|[^=]>|==|\.(has|includes|some|every)\(/;

function isTest(result: AnyNode | undefined): boolean {
  if (result?.type === "LogicalExpression") return isTest(result.left) && isTest(result.right);
  if (result?.type === "UnaryExpression") return result.operator === "!";
  if (result?.type === "BinaryExpression") return /^([<>]=?|[=!]==?)$/.test(result.operator);
  return result?.type === "CallExpression" && /^(has|includes|some|every)$/.test(methodOf(result.callee));
}

const methodOf = (callee: AnyNode): string =>
  callee.type === "MemberExpression" && callee.property.type === "Identifier" ? callee.property.name : "";

/** The name of the second parameter in a function's source. */
const SECOND_PARAMETER = /^[^(=]*\([^,()]*,\s*([\p{ID_Continue}$]+)\s*[,)]/u;

/** The variables of which a source reads fields. */
const OWNERS = /(?<![\p{ID_Continue}$.])[\p{ID_Continue}$]+(?=\??\.)/gu;

/**
 * Checks the body of an action with these `parameters`.
 * @throws Misread if it takes the object with all parameters for the value of one, as `(s, at) => at === 0` does
 */
export function requireParameterObjectUse(body: unknown, parameters: readonly string[]): void {
  if (typeof body !== "function" || parameters.length === 0) return;
  const source = originalFunctionText(body as AnyFunction);
  const name = SECOND_PARAMETER.exec(source)?.[1];
  // A body that reads a field of it knows that it is an object.
  if (name === undefined || source.match(OWNERS)?.includes(name)) return;
  const isOwnName = parameters.includes(name);
  const isMistaken = getOrCreate(known, `choice ${isOwnName} ${source}`, () => {
    const uses = functionParameterAt(body as AnyFunction, 1)?.uses ?? [];
    if (uses.some(({ node, parent }) => parent.type === "AssignmentExpression" && parent.left === node))
      return false;
    // An object is always true, but a function with other callers may ask whether it got one.
    return uses.some(takesForPrimitive) || (isOwnName && uses.some(asksIfGiven));
  });
  if (isMistaken)
    throw new StateMisuse(
      `a body takes ${name} for a value, but gets one object with all parameters: write (s, { ${parameters.join(", ")} }) => …`,
    );
}

/** Whether a use makes no sense for a fresh object: as an index, in arithmetic, or in a comparison with a value. */
function takesForPrimitive(use: VariableReference): boolean {
  const { node, parent } = use;
  switch (parent.type) {
    case "MemberExpression":
      return parent.property === node;
    case "BinaryExpression":
      if (["in", "instanceof"].includes(parent.operator)) return false;
      return !asksIfGiven(use) || literalsIn(parent).some((value) => value !== null && value !== 0);
    case "CallExpression":
      return ["includes", "indexOf"].includes(methodOf(parent.callee));
    default:
      return parent.type === "SwitchStatement";
  }
}

/**
 * Checks a function of two states or views. Even one that has a name and other callers has no use for the names of `actions`.
 * @throws Misread if it compares a third argument with one
 */
export function rejectActionNameArgument(code: unknown, what: string, actions: readonly string[]): void {
  if (typeof code !== "function" || code.length < 3) return;
  const uses = functionParameterAt(code as AnyFunction, 2)?.uses ?? [];
  const name = actions.find((action) => uses.some(({ parent }) => comparedIn(parent).includes(action)));
  if (name !== undefined)
    throw new StateMisuse(
      `${what} is not told that a step is by ${name}: let the action note that in the state`,
    );
}

function comparedIn(use: AnyNode): unknown[] {
  if (use.type === "SwitchStatement") return use.cases.flatMap(({ test }) => (test ? literalsIn(test) : []));
  if (use.type === "CallExpression") return literalsIn(use.callee);
  return use.type === "BinaryExpression" ? literalsIn(use) : [];
}

const literalsIn = (node: AnyNode): unknown[] =>
  node.type === "Literal" ? [node.value] : childrenOf(node).flatMap(literalsIn);

/** By the text of a function, since a closure is new in each call. */
const known = new Map<string, boolean>();

/**
 * Whether a function cannot do without an argument. One that has a name may have other callers, for which the parameter
 * is there, so it gets the benefit of the doubt.
 */
function needs(code: AnyFunction, position: number, member: string): boolean {
  const isNamed = code.name !== "" && code.name !== member;
  return getOrCreate(known, `${position} ${isNamed} ${Function.prototype.toString.call(code)}`, () => {
    const parameter = functionParameterAt(code, position);
    if (parameter === undefined) return false;
    const { pattern, uses } = parameter;
    if (pattern.type !== "Identifier") return true;
    return isNamed ? uses.some(needsValue) && !uses.some(asksIfGiven) : uses.length > 0;
  });
}

/** Whether a use makes no sense for `undefined`: as an index, in arithmetic, beside a number, or as the owner of a field. */
function needsValue({ parent }: VariableReference): boolean {
  if (parent.type !== "BinaryExpression") return parent.type === "MemberExpression";
  const isNumber = (side: AnyNode): boolean => side.type === "Literal" && typeof side.value === "number";
  return !/^[=!]=/.test(parent.operator) || isNumber(parent.left) || isNumber(parent.right);
}

/** Whether a use is one of the ways to find out if an optional argument was given, or to replace it. */
function asksIfGiven({ node, parent }: VariableReference): boolean {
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
