/** Detects a body that assigns the next state to its own parameter, as in `s = { ...s, count: 1 }`. That changes nothing. */

import type { AnyNode } from "acorn";
import { getOrCreate } from "../../../base/get-or-create.ts";
import {
  type AnyFunction,
  functionParameterAt,
  originalFunctionText,
} from "../../../base/javascript/function-source.ts";
import type { VariableReference } from "../../../base/javascript/scopes.ts";
import { StateMisuse } from "../../schema/drafts/errors.ts";

const LOST =
  "the body assigns a next state to its parameter, which is not used: change the state itself, as in s.count = s.count + 1";

/** @throws Misread if a body assigns an object literal to its state, and keeps the state under no other name */
export function requireStateNotReplaced(body: AnyFunction): void {
  const uses = usesIfAssigned(body);
  const isKept = ({ node, parent }: VariableReference): boolean =>
    (parent.type === "VariableDeclarator" && parent.id.type === "Identifier") ||
    (parent.type === "AssignmentExpression" && parent.right === node);
  if (uses.some((use) => isLiteral(assignedBy(use))) && !uses.some(isKept)) throw new StateMisuse(LOST);
}

/**
 * Call it for a body that has gone through the fields of the state, as a copy does, and has then changed none. Only that tells
 * `s = next(s)` from a function that changes `s` and returns it.
 * @throws Misread if the body assigns to its state
 */
export function requireStateNotReassigned(body: AnyFunction): void {
  if (usesIfAssigned(body).some((use) => assignedBy(use) !== undefined)) throw new StateMisuse(LOST);
}

const known = new WeakMap<AnyFunction, readonly VariableReference[]>();

/** The first parameter of a function's source. */
const FIRST_PARAMETER = /^(?:[^(=]*\(\s*)?([\p{ID_Continue}$]+)/u;

/** The uses of a body's state; none if its text shows at once that it is never assigned. */
function usesIfAssigned(body: AnyFunction): readonly VariableReference[] {
  if (typeof body !== "function") return [];
  return getOrCreate(known, body, () => {
    const source = originalFunctionText(body);
    const name = FIRST_PARAMETER.exec(source)?.[1]?.replaceAll("$", "\\$");
    if (name === undefined || !new RegExp(`(?<![.\\w$])${name}\\s*=(?![=>])`).test(source)) return [];
    return functionParameterAt(body, 0)?.uses ?? [];
  });
}

const assignedBy = ({ node, parent }: VariableReference): AnyNode | undefined =>
  parent.type === "AssignmentExpression" && parent.operator === "=" && parent.left === node
    ? parent.right
    : undefined;

function isLiteral(value: AnyNode | undefined): boolean {
  if (value?.type === "ConditionalExpression")
    return isLiteral(value.consequent) || isLiteral(value.alternate);
  return value?.type === "ObjectExpression";
}
