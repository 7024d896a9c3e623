/** The functions of a model, with their syntax and what they close over. */

import type { AnyNode } from "acorn";
import { resolveNames, type VariableReference } from "../../../base/javascript/scopes.ts";
import { allSyntaxNodesIn } from "../../../base/javascript/syntax-tree.ts";
import { type Instance, systemOf } from "../../../modelling/model/instance.ts";
import { type ConcreteFunction, reflectFunction } from "../../prove/code/reflection.ts";

export interface ModelFunction {
  readonly syntax: AnyNode;
  readonly source: string;
  /** Otherwise it belongs to the engine. */
  readonly isOfModel: boolean;
  /** What a name, or a chain of fields after one, stands for outside the function. */
  outerValue(node: AnyNode): unknown;
}

const MAX_DEPTH = 5;

export function modelFunctionsOf(instance: Instance): ModelFunction[] {
  const { init, actions, faults, properties } = systemOf(instance)!;
  return functionsIn([{ init }, actions, faults, properties]);
}

/** The functions of the model that a value holds or closes over. */
export function functionsIn(root: unknown): ModelFunction[] {
  const found = [] as ModelFunction[];
  const seen = new Set<unknown>();
  const visit = (value: unknown, depth: number): void => {
    if (Object(value) !== value || seen.has(value) || depth > MAX_DEPTH) return;
    seen.add(value);
    if (typeof value !== "function") {
      for (const { value: field } of Object.values(Object.getOwnPropertyDescriptors(value)))
        visit(field, depth + 1);
      return;
    }
    const own = readModelFunction(value);
    if (own === undefined) return;
    if (own.isOfModel) found.push(own);
    // A function of the engine may wrap one of the model.
    for (const node of allSyntaxNodesIn(own.syntax))
      if (node.type === "Identifier")
        visit(own.outerValue(node), own.isOfModel ? 2 : Math.max(depth + 1, MAX_DEPTH));
  };
  visit(root, 0);
  return found;
}

/** The syntax and closure of a function; `undefined` for anything but a function with a source. */
export function readModelFunction(value: unknown): ModelFunction | undefined {
  const reflection = typeof value === "function" ? reflectFunction(value as ConcreteFunction) : undefined;
  if (reflection === undefined) return undefined;
  const { syntax, source, scopes, placeOf } = reflection;
  const { uses } = resolveNames(syntax);
  // The function's own name counts as an outer one, since a declaration and an expression have the same text.
  const isOuter = (use: VariableReference | undefined): boolean =>
    use !== undefined && (use.variable?.declarations.includes(syntax as AnyNode) ?? true);
  // A node from the same function at other bounds may belong to another tree, so this lists the names that are not outer.
  const inner = new Set(allSyntaxNodesIn(syntax as AnyNode).filter((node) => !isOuter(uses.get(node))));
  const outerValue = (node: AnyNode): unknown => {
    if (node.type === "MemberExpression" && !node.computed)
      return Object(outerValue(node.object))[lastAccessedName(node)];
    if (node.type !== "Identifier" || inner.has(node)) return undefined;
    return scopes.find((scope) => Object.hasOwn(scope, node.name))?.[node.name];
  };
  return { syntax: syntax as AnyNode, source, isOfModel: placeOf(syntax).isOfModel(), outerValue };
}

/** `term` in `message.term` and in `s.term.get(at)`. */
export function lastAccessedName(node: AnyNode): string {
  if (node.type === "Identifier") return node.name;
  if (node.type === "MemberExpression") return lastAccessedName(node.computed ? node.object : node.property);
  if (node.type === "CallExpression" && node.callee.type === "MemberExpression")
    return lastAccessedName(node.callee.object);
  return "";
}
