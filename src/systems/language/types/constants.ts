/** Finds out which constants depend on which. */

import type { Constant, Expression } from "../syntax/ast.ts";
import { expressionsIn } from "../syntax/visit.ts";

type Constants = ReadonlyMap<string, Constant>;

/** A constant with its value, as the program declares it or as a theorem gives it. */
export type ConstantDefinition = Pick<Constant, "name" | "value">;

/** The constants that an expression names. */
export function constantsIn<D extends ConstantDefinition>(
  value: Expression,
  constants: ReadonlyMap<string, D>,
): D[] {
  return expressionsIn(value).flatMap((one) => (one.kind === "name" ? (constants.get(one.name) ?? []) : []));
}

/** The constants that an expression depends on, directly or through others. */
export function dependenciesOf(
  value: Expression,
  constants: ReadonlyMap<string, ConstantDefinition>,
): ReadonlySet<ConstantDefinition> {
  const found = new Set(constantsIn(value, constants));
  for (const constant of found) for (const next of constantsIn(constant.value, constants)) found.add(next);
  return found;
}

/** The constants, each after those that it uses, and one of each circle where there is no such order. */
export function inOrderOfUse(constants: Constants): { ordered: Constants; circular: ReadonlySet<Constant> } {
  const ordered = new Map<string, Constant>();
  const circular = new Set<Constant>();
  const begun = new Set<Constant>();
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
