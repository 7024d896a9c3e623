/** Finds out which constants depend on which. */

import type { ConstantDeclaration, Expression } from "../syntax/ast.ts";
import { expressionsIn } from "../syntax/visit.ts";

type Constants = ReadonlyMap<string, ConstantDeclaration>;

/** A constant with its value, as the program declares it or as a theorem gives it. */
export type ConstantDefinition = Pick<ConstantDeclaration, "name" | "value">;

/** The constants that an expression names. */
export function constantsIn<D extends ConstantDefinition>(
  value: Expression,
  constants: ReadonlyMap<string, D>,
): D[] {
  return expressionsIn(value).flatMap((one) => (one.kind === "name" ? (constants.get(one.name) ?? []) : []));
}

/** The constants that an expression depends on, directly or through others. */
export function transitiveConstantsOf(
  value: Expression,
  constants: ReadonlyMap<string, ConstantDefinition>,
): ReadonlySet<ConstantDefinition> {
  const found = new Set(constantsIn(value, constants));
  for (const constant of found) for (const next of constantsIn(constant.value, constants)) found.add(next);
  return found;
}

/** The constants, each after those that it uses, and one of each circle where there is no such order. */
export function sortConstantsTopologically(constants: Constants): {
  ordered: Constants;
  circular: ReadonlySet<ConstantDeclaration>;
} {
  const ordered = new Map<string, ConstantDeclaration>();
  const circular = new Set<ConstantDeclaration>();
  const begun = new Set<ConstantDeclaration>();
  const waiting = [...constants.values()].reverse();
  for (let constant = waiting.pop(); constant !== undefined; constant = waiting.pop()) {
    if (begun.has(constant)) {
      ordered.set(constant.name.text, constant);
      continue;
    }
    begun.add(constant);
    waiting.push(constant);
    for (const used of constantsIn(constant.value, constants)) {
      if (!begun.has(used)) waiting.push(used);
      else if (!ordered.has(used.name.text)) circular.add(used);
    }
  }
  return { ordered, circular };
}
