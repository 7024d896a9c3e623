/** Prints a condition on the bounds for a person. */

import { not } from "./formulas.ts";
import type { Term } from "./term.ts";

/** `nodes > 5 or reads + writes <= nodes`. The term has no quantifiers, and its symbols are of arithmetic. */
export function termText(term: Term): string {
  const { operator, operands, details } = term;
  const [first, second, third] = operands as [Term, Term, Term];
  switch (operator) {
    case "not":
      if (first.operator === "and") return first.operands.map(not).map(termText).join(" or ");
      if (first.operator === "<=") return comparison(first, ">", "<");
      return first.operator === "=" ? comparison(first, "!=", "!=") : `not ${operandText(first)}`;
    case "and":
      return operands
        .map((one) => (not(one).operator === "and" ? operandText(one) : termText(one)))
        .join(" and ");
    case "<=":
      return comparison(term, "<=", ">=");
    case "=":
      return comparison(term, "=", "=");
    case "ite":
      return `(${termText(first)} ? ${termText(second)} : ${termText(third)})`;
    case "div":
      return `floor(${operandText(first)} / ${second.literal})`;
    case "mod":
      return `(${operandText(first)} mod ${second.literal})`;
    case "sum": {
      const parts = operands.map((one, i) =>
        `${details.factors![i]} * ${termText(one)}`.replace(/^(-?)1 \* /, "$1"),
      );
      return [...parts, ...(details.value === 0 ? [] : [details.value])].join(" + ").replaceAll("+ -", "- ");
    }
    default:
      return details.symbol?.print?.(operands) ?? details.symbol?.name ?? JSON.stringify(details.value);
  }
}

export const operandText = (term: Term): string =>
  term.operands.length === 0 || term.operator === "apply" ? termText(term) : `(${termText(term)})`;

/** A constant stands on the right. */
function comparison({ operands }: Term, sign: string, mirrored: string): string {
  const [left, right] = operands.map((one) => (one.sort === "Bool" ? operandText(one) : termText(one)));
  return operands[0]!.literal === undefined ? `${left} ${sign} ${right}` : `${right} ${mirrored} ${left}`;
}
