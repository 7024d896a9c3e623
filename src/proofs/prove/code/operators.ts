/** The unary and binary operators of JavaScript, on symbolic values. */

import { and, ite, maxTerm, not, or } from "../logic/formulas.ts";
import { minus, quotient } from "../logic/sums.ts";
import { literal, ONE, subterms, type Term, ZERO } from "../logic/term.ts";
import { strictEquals } from "../values/equality.ts";
import { noteHazard, noteTranslationLimit, refuseToProve } from "../values/execution.ts";
import {
  addNumbers,
  divideNumbers,
  isAtMost,
  multiplyNumbers,
  multiplyTerms,
  negateNumber,
  remainder,
} from "../values/numbers.ts";
import { SymbolicRecord } from "../values/record.ts";
import { concatenateAsString } from "../values/texts.ts";
import {
  activeUnionCaseSatisfies,
  describeValueKind,
  integerTermOf,
  isNullish,
  isTruthy,
  javaScriptTypeOf,
  mapUnionCases,
  requireConstantString,
  type Value,
  valueKindOf,
} from "../values/value.ts";

export function applyUnaryOperator(operator: string, value: Value): Value {
  switch (operator) {
    case "!":
      return not(isTruthy(value));
    case "-":
      return negateNumber(value);
    case "+":
      return mapUnionCases(value, (one) =>
        valueKindOf(one) === "Bool" ? ite(one as Term, ONE, ZERO) : integerTermOf(one),
      );
    case "void":
      return undefined;
    case "typeof":
      return mapUnionCases(value, (one) => literal(javaScriptTypeOf(one)));
    default:
      return refuseToProve(`a proof cannot follow the operator ${operator}`);
  }
}

export function applyBinaryOperator(operator: string, a: Value, b: Value): Value {
  switch (operator) {
    case "===":
      return strictEquals(a, b);
    case "==":
      return looselyEqual(a, b);
    case "!==":
    case "!=":
      return not(applyBinaryOperator(operator.replace("!", "="), a, b) as Term);
    case "<=":
      return isAtMost(a, b);
    case ">=":
      return isAtMost(b, a);
    case "<":
      return not(isAtMost(b, a));
    case ">":
      return not(isAtMost(a, b));
    case "+":
      return mapUnionCases(a, (one) =>
        mapUnionCases(b, (other) =>
          [one, other].map(javaScriptTypeOf).includes("string")
            ? concatenateAsString([one, other])
            : addNumbers(one, other),
        ),
      );
    case "-":
      return addNumbers(a, negateNumber(b));
    case "*":
      return multiplyNumbers(a, b);
    case "/":
      return divideNumbers(a, b);
    case "%":
      return remainder(integerTermOf(a), integerTermOf(b));
    case "in":
      return mapUnionCases(b, (one) =>
        one instanceof SymbolicRecord
          ? literal(one.has(requireConstantString(a)))
          : refuseToProve(`a proof cannot use "in" on ${describeValueKind(one)}`),
      );
    default:
      return onConstant(operator, integerTermOf(a), integerTermOf(b));
  }
}

function looselyEqual(a: Value, b: Value): Term {
  const isMixed = activeUnionCaseSatisfies(a, (one) =>
    activeUnionCaseSatisfies(b, (other) => literal(javaScriptTypeOf(one) !== javaScriptTypeOf(other))),
  );
  noteHazard(
    "limit",
    and(isMixed, not(isNullish(a)), not(isNullish(b))),
    "a proof cannot follow == between different types: write ===",
  );
  return or(and(isNullish(a), isNullish(b)), strictEquals(a, b));
}

const LARGEST_SHIFTED = 2 ** 12;
const HIGHEST_POWER = 4;

const ON_CONSTANTS: { readonly [operator: string]: (a: number, b: number) => number } = {
  "**": (a, b) => a ** b,
  "<<": (a, b) => a << b,
  ">>": (a, b) => a >> b,
  "&": (a, b) => a & b,
  "|": (a, b) => a | b,
  "^": (a, b) => a ^ b,
};

/** Powers and operators on bits. A shift is taken not to overflow, unless constants or a compared state make it. */
function onConstant(operator: string, a: Term, b: Term): Term {
  const [left, right] = [a.literal, b.literal] as (number | undefined)[];
  const result =
    left === undefined || right === undefined ? undefined : ON_CONSTANTS[operator]?.(left, right);
  if (Number.isSafeInteger(result)) return literal(result!);
  if (operator === "**" && right !== undefined && right >= 0 && right <= HIGHEST_POWER)
    return Array<Term>(right)
      .fill(a)
      .reduce((power, factor) => multiplyTerms(power, factor), ONE);
  const isSmall = subterms([a]).every(({ details: { value, factors = [] } }) =>
    [value, ...factors].every((one) => typeof one !== "number" || Math.abs(one) < LARGEST_SHIFTED),
  );
  if (operator === ">>" && isSmall && right !== undefined && right >= 0 && right < 31) {
    const message =
      "the number before >> can exceed 32 bits, and then it overflows: divide, and use Math.floor";
    noteTranslationLimit(maxTerm(a, minus(literal(-1), a)), 2 ** 31 - 1, message);
    return quotient(a, 2 ** right);
  }
  return refuseToProve(
    `a proof can follow ${operator} only on constants: use a set for bits, and + or * for arithmetic`,
  );
}
