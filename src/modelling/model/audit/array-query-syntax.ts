/** Recognizes the calls that may query a set through an array of its elements. `array-queries.ts` says what becomes of them. */

import type { AnyNode, CallExpression } from "acorn";
import { isOptionalChain } from "../../../base/javascript/syntax-tree.ts";

/** `source.values().filter(test)` or `[...source].filter(test)`, or the same with another method. */
export interface ArrayPredicateCall {
  readonly source: AnyNode;
  readonly isSpread: boolean;
  readonly test: AnyNode;
  /** The result of the test for the elements that decide the answer. */
  readonly sought: boolean;
}

const METHODS = ["filter", "some", "every", "find"];

/** The parts of a call, if it is such a query and its test can see nothing but one element. */
export function parseArrayPredicateCall(call: CallExpression): ArrayPredicateCall | undefined {
  const [test, ...others] = call.arguments;
  const method = methodCalledBy(call);
  if (method === undefined || !METHODS.includes(method.name) || others.length > 0) return undefined;
  if (test?.type !== "ArrowFunctionExpression" || test.async) return undefined;
  if (test.params.length !== 1 || test.params[0]!.type === "RestElement") return undefined;
  const source = sourceOfArray(method.owner);
  // Parentheses would end an optional chain.
  if (source === undefined || source.type === "Super" || isOptionalChain(call)) return undefined;
  return { source, isSpread: method.owner.type === "ArrayExpression", test, sought: method.name !== "every" };
}

/** The `source` of `source.values()` or `[...source]`. */
function sourceOfArray(array: AnyNode): AnyNode | undefined {
  if (array.type === "ArrayExpression") {
    const [only] = array.elements;
    return array.elements.length === 1 && only?.type === "SpreadElement" ? only.argument : undefined;
  }
  if (array.type !== "CallExpression" || array.arguments.length > 0) return undefined;
  const method = methodCalledBy(array);
  return method?.name === "values" ? method.owner : undefined;
}

function methodCalledBy({ callee }: CallExpression): { owner: AnyNode; name: string } | undefined {
  if (callee.type !== "MemberExpression" || callee.computed || callee.property.type !== "Identifier")
    return undefined;
  return { owner: callee.object, name: callee.property.name };
}
