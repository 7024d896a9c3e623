/** Tells from their source whether a model's own properties may look at the requests. */

import { wrapped } from "../model/declared.ts";
import { type AnyFunction, parameterOf, type Use } from "../schema/plain/function-source.ts";

/** False only if all their functions use a state for nothing but its `nodes`. */
export function mayReadRequests(properties: { readonly [name: string]: { readonly kind: string } }): boolean {
  return Object.values(properties).some((property) => {
    const states = property?.kind === "step" ? [0, 1] : [0];
    return Object.values<unknown>(property ?? {})
      .filter((part): part is AnyFunction => typeof part === "function")
      .some((code) => !states.every((position) => readsOnlyNodes(wrapped.get(code) ?? code, position)));
  });
}

function readsOnlyNodes(code: AnyFunction, position: number): boolean {
  const state = parameterOf(code, position);
  if (state === undefined) return false;
  const { pattern, uses } = state;
  if (pattern.type === "Identifier") return uses.every(isOfNodes);
  return (
    pattern.type === "ObjectPattern" &&
    pattern.properties.every(
      (one) =>
        one.type === "Property" && !one.computed && one.key.type === "Identifier" && one.key.name === "nodes",
    )
  );
}

const isOfNodes = ({ parent }: Use): boolean =>
  parent.type === "MemberExpression" &&
  !parent.computed &&
  parent.property.type === "Identifier" &&
  parent.property.name === "nodes";
