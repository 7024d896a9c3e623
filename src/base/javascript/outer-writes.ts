/** Finds writes to what lies outside a function. */

import type { AnyNode, Function as FunctionNode } from "acorn";
import { resolveNames } from "./scopes.ts";
import { assignedPatternOf, nodesIn, targetsIn } from "./syntax-tree.ts";

/** The outermost assignment to a variable from outside the function, or to a part of one. */
export function outerWriteIn(syntax: FunctionNode): AnyNode | undefined {
  const { uses } = resolveNames(syntax);
  const isOuter = (target: AnyNode): boolean => {
    if (target.type === "MemberExpression") return isOuter(target.object);
    return target.type === "Identifier" && uses.get(target)!.variable === undefined;
  };
  return nodesIn(syntax as AnyNode).find((node) => targetsIn(assignedPatternOf(node)).some(isOuter));
}
