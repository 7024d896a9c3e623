/**
 * Finds writes to what lies outside a function. Such a line need not run to do harm: after `sizes ??= …` has run at the first
 * bounds, a proof and its check would both take that value for the one of all sizes.
 */

import type { AnyNode, Function as FunctionNode } from "acorn";
import { namesIn, nodesIn } from "../../schema/plain/function-source.ts";

/** The first assignment to a variable that the function declares nowhere, or to a part of one. */
export function outerWriteIn(syntax: FunctionNode): AnyNode | undefined {
  const nodes = nodesIn(syntax as AnyNode);
  const own = new Set(nodes.flatMap(declaredBy));
  return nodes.find((node) => writtenBy(node).some((name) => !own.has(name)));
}

function declaredBy(node: AnyNode): string[] {
  if (node.type === "VariableDeclarator") return namesIn(node.id);
  return "params" in node ? [node.id ?? null, ...node.params].flatMap(namesIn) : [];
}

function writtenBy(node: AnyNode): string[] {
  if (node.type !== "AssignmentExpression" && node.type !== "UpdateExpression") return [];
  let target: AnyNode = node.type === "AssignmentExpression" ? node.left : node.argument;
  while (target.type === "MemberExpression") target = target.object;
  return target.type === "Identifier" || target.type === "ArrayPattern" || target.type === "ObjectPattern"
    ? namesIn(target)
    : [];
}
