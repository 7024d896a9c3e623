/** Walks syntax trees and the patterns in them. */

import type { AnyNode, Function as FunctionNode, Identifier, MemberExpression } from "acorn";

/** The children of a syntax node, in the order of the text. */
export function childrenOf(node: AnyNode): AnyNode[] {
  const children: AnyNode[] = [];
  for (const value of Object.values(node))
    if (Array.isArray(value)) for (const item of value.filter(isNode)) children.push(item);
    // One node may stand in two fields, as the name in `import { name }` does.
    else if (isNode(value) && !children.includes(value)) children.push(value);
  return children.sort((a, b) => a.start - b.start);
}

const isNode = (value: unknown): value is AnyNode =>
  typeof value === "object" && value !== null && "type" in value && "start" in value;

/** A node and all that it contains, level by level. */
export function allSyntaxNodesIn(root: AnyNode): AnyNode[] {
  const nodes = [root];
  for (const node of nodes) for (const child of childrenOf(node)) nodes.push(child);
  return nodes;
}

export const isFunction = (node: AnyNode): node is AnyNode & FunctionNode =>
  node.type === "ArrowFunctionExpression" ||
  node.type === "FunctionExpression" ||
  node.type === "FunctionDeclaration";

export const isClass = (node: AnyNode): node is AnyNode & { type: "ClassDeclaration" | "ClassExpression" } =>
  node.type === "ClassDeclaration" || node.type === "ClassExpression";

/** Whether a chain of members and calls has a `?.`. Parentheses around it would keep that from skipping the rest. */
export function isOptionalChain(node: AnyNode): boolean {
  if (node.type === "MemberExpression") return node.optional || isOptionalChain(node.object);
  return node.type === "CallExpression" && (node.optional || isOptionalChain(node.callee));
}

/** The pattern that a node assigns to. A loop that declares its variable has none. */
export function assignedPatternOf(node: AnyNode): AnyNode | undefined {
  if (node.type === "AssignmentExpression") return node.left;
  if (node.type === "UpdateExpression") return node.argument;
  if (node.type !== "ForInStatement" && node.type !== "ForOfStatement") return undefined;
  return node.left.type === "VariableDeclaration" ? undefined : node.left;
}

/** The variables and fields that get a value from a pattern, in the order of the text. */
export function assignmentTargetsIn(pattern: AnyNode | null | undefined): (Identifier | MemberExpression)[] {
  switch (pattern?.type) {
    case "Identifier":
    case "MemberExpression":
      return [pattern];
    case "ObjectPattern":
      return pattern.properties.flatMap(assignmentTargetsIn);
    case "ArrayPattern":
      return pattern.elements.flatMap(assignmentTargetsIn);
    case "Property":
      return assignmentTargetsIn(pattern.value);
    case "AssignmentPattern":
      return assignmentTargetsIn(pattern.left);
    case "RestElement":
      return assignmentTargetsIn(pattern.argument);
    case "ParenthesizedExpression":
      return assignmentTargetsIn(pattern.expression);
    default:
      return [];
  }
}

/** The names that a pattern declares or assigns. */
export const namesBoundByPattern = (pattern: AnyNode | null | undefined): string[] =>
  assignmentTargetsIn(pattern).flatMap((target) => (target.type === "Identifier" ? target.name : []));
