/** Takes goals apart for the solver. */

import { defaultDatumOfSort } from "./data.ts";
import { and, conjunctsOf, implies, not, or } from "./formulas.ts";
import { instantiateForall, makeSubstitution } from "./quantifiers.ts";
import { freshConstant, type Term, type TermEvaluator } from "./term.ts";

/** The body of a `forall`, with new constants that stand for a counterexample if it has one. */
function atWitness(quantifier: Term): Term {
  const find = (world: TermEvaluator) =>
    world.remember(quantifier, [], () =>
      world.solutions(quantifier.details.bound!, not(quantifier.operands[0]!), 1),
    )[0];
  const witness = (sort: string, i: number): Term =>
    freshConstant("some", sort, (world) => find(world)?.[i] ?? defaultDatumOfSort(sort));
  return instantiateForall(quantifier, witness).body;
}

/** A formula with constants for its outer existential variables. It is satisfiable if and only if `formula` is. */
export function skolemize(formula: Term): Term {
  if (formula.operator === "and") return and(...formula.operands.map(skolemize));
  const denied = formula.operator === "not" ? formula.operands[0]! : undefined;
  if (denied?.operator === "forall") return skolemize(not(atWitness(denied)));
  return denied?.operator === "and" ? or(...denied.operands.map((part) => skolemize(not(part)))) : formula;
}

/** Simpler goals, which are all valid if and only if `goal` is. */
export function splitGoal(goal: Term): Term[] {
  if (goal.operator === "and") return goal.operands.flatMap(splitGoal);
  if (goal.operator === "forall") return splitGoal(atWitness(goal));
  const premises = conjunctsOf(not(goal));
  const last = premises.at(-1);
  if (premises.length < 2 || last!.operator !== "not") return [goal];
  return splitGoal(not(last!)).map((part) => implies(and(...premises.slice(0, -1)), part));
}

/** A formula with new constants for its free variables. */
export const freeVariablesToConstants = (formula: Term): Term =>
  makeSubstitution(
    formula.free,
    formula.free.map(({ sort }) => freshConstant("some", sort)),
  )(formula);
