/** Tells from their source which fields of a state a model's own properties read. */

import type { AnyNode } from "acorn";
import {
  type AnyFunction,
  functionParameterAt,
  originalFunctionText,
} from "../../base/javascript/function-source.ts";
import { originalsByWrapper } from "../../modelling/model/declared.ts";

/** Stands for a use of the state that names no field, such as passing it on. */
export const ANY_FIELD = "*";

export function fieldsReadBy(properties: {
  readonly [name: string]: { readonly kind: string };
}): Set<string> {
  const names = Object.values(properties).flatMap((property) => {
    const states = property?.kind === "step" ? [0, 1] : [0];
    return propertyFunctionsOf(property).flatMap((code) =>
      states.flatMap((position) => fieldsOf(code, position)),
    );
  });
  return new Set(names);
}

/** Those that get a state, as the model has written them. */
export const propertyFunctionsOf = (property: unknown): AnyFunction[] =>
  ["test", "from", "view"]
    .map((name): unknown => Object(property)[name])
    .filter((part): part is AnyFunction => typeof part === "function")
    .map((code) => originalsByWrapper.get(code) ?? code);

function fieldsOf(code: AnyFunction, position: number): string[] {
  const state = /\b(arguments|eval)\b/.test(originalFunctionText(code))
    ? undefined
    : functionParameterAt(code, position);
  if (state?.pattern.type === "Identifier")
    return state.uses.map(({ parent }) => (parent.type === "MemberExpression" ? fieldIn(parent) : ANY_FIELD));
  return state?.pattern.type === "ObjectPattern" ? state.pattern.properties.map(fieldIn) : [ANY_FIELD];
}

/** The name in `s.name` or in `{ name }`. */
function fieldIn(node: AnyNode): string {
  if ((node.type !== "MemberExpression" && node.type !== "Property") || node.computed) return ANY_FIELD;
  const key = node.type === "Property" ? node.key : node.property;
  return key.type === "Identifier" && !(key.name in Object.prototype) ? key.name : ANY_FIELD;
}
