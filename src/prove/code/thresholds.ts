/**
 * A large number can change what code does without any branch, as in `plans[Math.floor(nodes / 2500)]`. So each comparison,
 * difference and quotient with such a number is a *threshold*, and the check of the translation needs a state on either side.
 */

import { atMost, not } from "../logic/formulas.ts";
import { ONE, Term } from "../logic/term.ts";
import { execution, probe } from "../values/execution.ts";
import { casesOf, type Value } from "../values/value.ts";

/** The usual sizes of the check get past numbers up to this one. */
const MAX_SMALL = 16;

/** Notes the thresholds in the result of an expression that no earlier one has had.  @returns the value */
export function notingThresholds(value: Value): Value {
  let count = 0;
  const visit = (term: Term): void => {
    if (term.magnitude <= MAX_SMALL || term.operator === "forall" || execution.scanned.has(term)) return;
    execution.scanned.add(term);
    term.operands.forEach(visit);
    const test = thresholdOf(term);
    if (test === undefined) return;
    const name = `threshold ${++count} near ${term.magnitude}`;
    probe(`${name} holds`, test, execution.place, "threshold");
    probe(`${name} fails`, () => not(test()), execution.place, "threshold");
  };
  for (const one of casesOf(value)) {
    visit(one.when);
    if (one.value instanceof Term) visit(one.value);
  }
  return value;
}

function thresholdOf(term: Term): (() => Term) | undefined {
  const [first, second] = term.operands;
  switch (term.operator) {
    case "=":
    case "<=":
      return () => term;
    case "div":
    case "mod":
      return () => atMost(second!, first!);
    case "sum":
      return () => atMost(ONE, term);
    default:
      return undefined;
  }
}
