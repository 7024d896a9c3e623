/** Tells from their source whether a model's own properties may look at the requests. */

import { type AnyFunction, parameterOf } from "../schema/plain/function-source.ts";

/** False only if all their functions use a state for nothing but `state.nodes`. */
export function mayReadRequests(properties: object): boolean {
  const functions = Object.values(properties)
    .flatMap((property) => Object.values(property ?? {}))
    .filter((part): part is AnyFunction => typeof part === "function");
  return !functions.every(readsOnlyNodes);
}

function readsOnlyNodes(code: AnyFunction): boolean {
  return Array.from({ length: Math.max(1, code.length) }, (_, i) => parameterOf(code, i)).every(
    (state) =>
      state?.pattern.type === "Identifier" &&
      state.uses.every(
        ({ parent }) =>
          parent.type === "MemberExpression" &&
          !parent.computed &&
          parent.property.type === "Identifier" &&
          parent.property.name === "nodes",
      ),
  );
}
