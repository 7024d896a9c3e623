/** Linear integer arithmetic in a normal form, and the values that a term can have. */

import { compareTerms, internTerm, literal, type Term } from "./term.ts";
import { spendWorkSteps } from "./work.ts";

/** A term as a constant plus multiples of terms that are no sums. */
export function linearForm(term: Term): {
  readonly parts: ReadonlyMap<Term, number>;
  readonly offset: number;
} {
  const { operator, operands, details } = term;
  if (operator !== "sum" && operator !== "literal") return { parts: new Map([[term, 1]]), offset: 0 };
  return {
    parts: new Map(operands.map((one, i) => [one, details.factors![i]!])),
    offset: details.value as number,
  };
}

/** A number lies beyond 2^53. */
export class InexactNumber extends Error {
  override readonly name = "InexactNumber";
  override readonly message = UNSAFE_INTEGER_MESSAGE;
}

export const UNSAFE_INTEGER_MESSAGE = "a proof cannot follow numbers beyond 2^53, which are not exact";

/** @throws InexactNumber if JavaScript may have rounded it */
export function requireSafeInteger(number: number): number {
  if (Math.abs(number) > Number.MAX_SAFE_INTEGER) throw new InexactNumber();
  return number;
}

/** Runs `code`.  @returns `undefined` if it meets a number beyond 2^53 */
export function tryWithSafeIntegers<T>(code: () => T): T | undefined {
  try {
    return code();
  } catch (error) {
    if (error instanceof InexactNumber) return undefined;
    throw error;
  }
}

export function weightedSum(multiples: readonly (readonly [Term, number])[], constant = 0): Term {
  const all = new Map<Term, number>();
  let value = constant;
  for (const [term, times] of multiples) {
    const { parts, offset } = linearForm(term);
    value = requireSafeInteger(value + requireSafeInteger(offset * times));
    for (const [part, factor] of parts)
      all.set(part, requireSafeInteger((all.get(part) ?? 0) + requireSafeInteger(factor * times)));
  }
  const operands = [...all.keys()].filter((part) => all.get(part) !== 0).sort(compareTerms);
  spendWorkSteps(operands.length);
  const factors = operands.map((part) => all.get(part)!);
  if (operands.length === 0) return literal(value + 0);
  if (operands.length === 1 && factors[0] === 1 && value === 0) return operands[0]!;
  return internTerm("sum", "Int", operands, { factors, value: value + 0 });
}

export const plus = (...terms: readonly Term[]): Term => weightedSum(terms.map((term) => [term, 1]));
export const times = (term: Term, factor: number): Term => weightedSum([[term, factor]]);
export const minus = (a: Term, b: Term): Term => plus(a, times(b, -1));
export const plusConstant = (term: Term, offset: number): Term => weightedSum([[term, 1]], offset);

/** Rounds down. The divisor is positive. */
export function quotient(term: Term, divisor: number): Term {
  if (divisor === 1) return term;
  if (term.operator === "literal") return literal(Math.floor((term.literal as number) / divisor));
  return internTerm("div", "Int", [term, literal(divisor)]);
}

/** What {@link quotient} leaves: never negative. */
export function modulo(term: Term, divisor: number): Term {
  if (term.operator === "literal") return minus(term, times(quotient(term, divisor), divisor));
  return internTerm("mod", "Int", [term, literal(divisor)]);
}

/** The most values that {@link possibleTermValues} lists. */
export const MAX_POSSIBLE_VALUES = 64;

const known = new WeakMap<Term, readonly Term[] | undefined>();

/** Literals among which the value of a term is; `undefined` if they are many or unknown. */
export function possibleTermValues(term: Term): readonly Term[] | undefined {
  if (!known.has(term)) {
    const values = [...new Set(listValues(term))];
    known.set(term, values.length === 0 || values.length > MAX_POSSIBLE_VALUES ? undefined : values);
  }
  return known.get(term);
}

function listValues(term: Term): readonly Term[] | undefined {
  const { operator, operands, details } = term;
  const [first, second, third] = operands;
  switch (operator) {
    case "literal":
      return [term];
    case "apply":
      return details.symbol!.values;
    case "ite": {
      const [yes, no] = [possibleTermValues(second!), possibleTermValues(third!)];
      return yes && no && [...yes, ...no];
    }
    case "div":
      return possibleTermValues(first!)?.map((value) => quotient(value, second!.literal as number));
    case "mod":
      return integerLiteralsBetween(0, (second!.literal as number) - 1);
    case "sum": {
      const hulls = operands.map((operand, i) =>
        termValueBounds(operand)?.map((end) => end * details.factors![i]!),
      );
      if (hulls.includes(undefined)) return undefined;
      const end = (pick: typeof Math.min): number =>
        hulls.reduce((total: number, hull) => total + pick(...hull!), details.value as number);
      return integerLiteralsBetween(end(Math.min), end(Math.max));
    }
    default:
      return undefined;
  }
}

/** The least and the greatest of {@link possibleTermValues}. */
export function termValueBounds(term: Term): readonly [number, number] | undefined {
  const values = possibleTermValues(term)?.map(({ literal }) => literal as number);
  return values && [Math.min(...values), Math.max(...values)];
}

/** The integers from `low` to `high`, unless they are many. */
export function integerLiteralsBetween(low: number, high: number): Term[] | undefined {
  return high - low < MAX_POSSIBLE_VALUES
    ? Array.from({ length: high - low + 1 }, (_, i) => literal(low + i))
    : undefined;
}
