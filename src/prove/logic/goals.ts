/** Takes goals apart for the solver. */

import { and, conjunctsOf, implies, not, or } from "./formulas.ts";
import { opened } from "./quantifiers.ts";
import { constant, type Sort, type Term } from "./term.ts";

const witness = (sort: Sort): Term => constant("some", sort);

/** A formula with constants for its outer existential variables. It is satisfiable if and only if `formula` is. */
export function skolemized(formula: Term): Term {
  if (formula.operator === "and") return and(...formula.operands.map(skolemized));
  const denied = formula.operator === "not" ? formula.operands[0]! : undefined;
  if (denied?.operator === "forall") return skolemized(not(opened(denied, witness).body));
  return denied?.operator === "and" ? or(...denied.operands.map((part) => skolemized(not(part)))) : formula;
}

/** Simpler goals, which are all valid if and only if `goal` is. */
export function partsOf(goal: Term): Term[] {
  if (goal.operator === "and") return goal.operands.flatMap(partsOf);
  if (goal.operator === "forall") return partsOf(opened(goal, witness).body);
  const premises = conjunctsOf(not(goal));
  const last = premises.at(-1);
  if (premises.length < 2 || last!.operator !== "not") return [goal];
  return partsOf(not(last!)).map((part) => implies(and(...premises.slice(0, -1)), part));
}
