/** Finds writes to what lies outside a function. */

import type { AnyNode, Function as FunctionNode } from "acorn";
import { resolveNames } from "./scopes.ts";
import { allSyntaxNodesIn, assignedPatternOf, assignmentTargetsIn } from "./syntax-tree.ts";

/** The outermost assignment to a variable from outside the function, or to a part of one. */
export function findOuterVariableWrite(syntax: FunctionNode): AnyNode | undefined {
  const { uses } = resolveNames(syntax);
  const isOuter = (target: AnyNode): boolean => {
    if (target.type === "MemberExpression") return isOuter(target.object);
    return target.type === "Identifier" && uses.get(target)!.variable === undefined;
  };
  return allSyntaxNodesIn(syntax as AnyNode).find((node) =>
    assignmentTargetsIn(assignedPatternOf(node)).some(isOuter),
  );
}
