/** The arithmetic of JavaScript on whole numbers, and on the few others that models need. */

import { defineSymbols } from "../logic/definitions.ts";
import { and, atMost, equals, implies, ite, lessThan, not } from "../logic/formulas.ts";
import { forall, type Substitution } from "../logic/quantifiers.ts";
import { CARDINALITY_FACT_LEVELS } from "../logic/sizes.ts";
import {
  integerLiteralsBetween,
  linearForm,
  minus,
  modulo,
  plus,
  plusConstant,
  possibleTermValues,
  quotient,
  requireSafeInteger,
  times,
  UNSAFE_INTEGER_MESSAGE,
} from "../logic/sums.ts";
import { freshVariable, literal, ONE, Term, ZERO } from "../logic/term.ts";
import { operandText } from "../logic/term-text.ts";
import {
  noteHazard,
  noteSolverDifficulty,
  noteTranslationLimit,
  refuseToProve,
  symbolicExecution,
} from "./execution.ts";
import {
  firstMatchingValue,
  integerTermOf,
  javaScriptTypeOf,
  mapUnionCases,
  mergeValuesByCondition,
  type NonUnionValue,
  narrowToExpectedCases,
  SymbolicObject,
  unionCasesOf,
  type Value,
  valueKindOf,
} from "./value.ts";

/** A whole number divided by a constant, as in `votes > nodes / 2`. */
class Fraction extends SymbolicObject {
  readonly noun = "a fraction";
  override readonly type = "number";
  readonly top: Term;
  readonly bottom: number;
  /** Whether JavaScript has rounded it twice, so that it may differ from an equal fraction. */
  readonly isBlurred: boolean;

  constructor(top: Term, bottom: number, isBlurred = false) {
    super();
    this.top = top;
    this.bottom = bottom;
    this.isBlurred = isBlurred;
  }

  override get kind(): string {
    return `fraction ${this.bottom} ${this.isBlurred}`;
  }

  override merged = (condition: Term, other: this): Fraction =>
    new Fraction(ite(condition, this.top, other.top), this.bottom, this.isBlurred);
  override replaced = (replace: Substitution): Fraction =>
    new Fraction(replace(this.top), this.bottom, this.isBlurred);
  override truth = (): Term => not(equals(this.top, ZERO));
}

class Infinite extends SymbolicObject {
  readonly noun = "an infinite number";
  override readonly type = "number";
  override readonly isExact = true;
}

export const [INFINITY, MINUS_INFINITY] = [new Infinite(), new Infinite()];

export function numberValue(number: number): NonUnionValue {
  if (Math.abs(number) === Infinity) return number > 0 ? INFINITY : MINUS_INFINITY;
  if (!Number.isSafeInteger(number))
    return (
      simpleFraction(number) ??
      refuseToProve(
        `a proof computes with whole numbers and simple fractions, and ${number} is neither: multiply both sides`,
      )
    );
  symbolicExecution.constants.add(number);
  return literal(number + 0);
}

/** The limits of a constant that is read as a fraction. They admit percentages, and keep any two such fractions far apart. */
const SIMPLE = { bottom: 256, magnitude: 2 ** 31 };

/** The division that gives exactly this number in JavaScript, such as `3 / 4` for 0.75. */
function simpleFraction(number: number): Fraction | undefined {
  for (let bottom = 2; bottom <= SIMPLE.bottom && Math.abs(number) < SIMPLE.magnitude; bottom++) {
    const top = Math.round(number * bottom);
    if (top / bottom !== number) continue;
    symbolicExecution.constants.add(Math.trunc(number) + 0);
    return new Fraction(literal(top), bottom);
  }
  return undefined;
}

const numeric = (value: Value): Value =>
  narrowToExpectedCases(
    value,
    "a number",
    (one) => valueKindOf(one) === "Int" || one instanceof Fraction || one instanceof Infinite,
  );

const both = (a: Value, b: Value, code: (a: NonUnionValue, b: NonUnionValue) => Value): Value =>
  mapUnionCases(numeric(a), (one) => mapUnionCases(numeric(b), (other) => code(one, other)));

const fractionOf = (value: NonUnionValue): Fraction =>
  value instanceof Fraction ? value : new Fraction(integerTermOf(value), 1);

/** With a larger one, JavaScript rounds a fraction away beside numbers that models have, such as milliseconds since 1970. */
const MAX_BOTTOM = 1024;
const ROUNDED_TOGETHER =
  "a proof cannot compare these fractions, which JavaScript rounds: multiply both sides";

/** Refuses two fractions whose order may change as they are rounded. */
function requireApart(a: Fraction, b: Fraction): void {
  const [coarse, fine] = a.bottom < b.bottom ? [a, b] : [b, a];
  const factor = fine.bottom % coarse.bottom === 0 ? 1 : coarse.bottom;
  if (a.isBlurred || b.isBlurred || factor > MAX_BOTTOM) refuseToProve(ROUNDED_TOGETHER);
  for (const top of [fine.top, times(fine.top, -1)])
    noteTranslationLimit(top, 2 ** 52 / factor, ROUNDED_TOGETHER);
}

/** `a <= b` */
export function isAtMost(a: Value, b: Value): Term {
  const result = both(a, b, (one, other) => {
    if (one instanceof Infinite || other instanceof Infinite)
      return literal(one === MINUS_INFINITY || other === INFINITY);
    const [left, right] = [fractionOf(one), fractionOf(other)];
    if (left.bottom > 1 && right.bottom > 1) requireApart(left, right);
    return atMost(times(left.top, right.bottom), times(right.top, left.bottom));
  });
  return result instanceof Term ? result : literal(false);
}

export const minOfNumbers = (a: Value, b: Value): Value =>
  mergeValuesByCondition(isAtMost(a, b), numeric(a), numeric(b));
export const maxOfNumbers = (a: Value, b: Value): Value =>
  mergeValuesByCondition(isAtMost(b, a), numeric(a), numeric(b));

export function negateNumber(value: Value): Value {
  return mapUnionCases(numeric(value), (one) => {
    if (one instanceof Infinite) return one === INFINITY ? MINUS_INFINITY : INFINITY;
    return one instanceof Fraction
      ? new Fraction(times(one.top, -1), one.bottom, one.isBlurred)
      : times(one as Term, -1);
  });
}

/** JavaScript divides by such a number without rounding. */
const isPowerOfTwo = (number: number): boolean => Number.isInteger(Math.log2(number));

const ROUNDED_AWAY =
  "a proof cannot add so fine a fraction, which JavaScript may round away: multiply both sides";

export function addNumbers(a: Value, b: Value): Value {
  return both(a, b, (one, other) => {
    // `Math.max(...items)` is infinite where there are none.
    if (one instanceof Infinite || other instanceof Infinite) {
      const isUndefined = one instanceof Infinite && other instanceof Infinite && one !== other;
      noteHazard("limit", literal(isUndefined), "a proof cannot take one infinite number from another");
      return one instanceof Infinite ? one : other;
    }
    if (one instanceof Fraction) {
      if (one.bottom > MAX_BOTTOM) refuseToProve(ROUNDED_AWAY);
      const top = plus(one.top, times(integerTermOf(other), one.bottom));
      for (const amount of [top, times(top, -1)]) noteTranslationLimit(amount, 2 ** 52, ROUNDED_AWAY);
      return new Fraction(top, one.bottom, !isPowerOfTwo(one.bottom));
    }
    return other instanceof Fraction
      ? addNumbers(other, one)
      : plus(integerTermOf(one), integerTermOf(other));
  });
}

export const floorNumber = (value: Value): Value =>
  mapUnionCases(numeric(value), (one) => (one instanceof Fraction ? quotient(one.top, one.bottom) : one));

/** Halves go up. */
export const roundNumber = (value: Value): Value =>
  mapUnionCases(numeric(value), (one) =>
    one instanceof Fraction ? quotient(plusConstant(times(one.top, 2), one.bottom), 2 * one.bottom) : one,
  );

/** `Number.isInteger(value)` */
export const isIntegerValue = (value: Value): Value =>
  mapUnionCases(value, (one) => {
    if (one instanceof Fraction) return equals(modulo(one.top, one.bottom), ZERO);
    return literal(javaScriptTypeOf(one) === "number" && !(numeric(one) instanceof Infinite));
  });

export function divideNumbers(a: Value, b: Value): Value {
  const divisor = integerTermOf(b).literal as number | undefined;
  if (divisor === undefined || divisor <= 0)
    refuseToProve("a proof can only divide by a positive constant: multiply the other side instead");
  const top = integerTermOf(a);
  return modulo(top, divisor) === ZERO ? quotient(top, divisor) : new Fraction(top, divisor);
}

/** `make(value)` for the value that a term has; `undefined` unless it has few. */
export function caseSplitOnTerm(term: Term, make: (value: Term) => Value): Value | undefined {
  const values = possibleTermValues(term);
  return (
    values && firstMatchingValue(values.map((value) => ({ when: equals(term, value), value: make(value) })))
  );
}

/** A function of two integers, of which only some facts are known. */
function partlyKnown(
  { name, sign }: { name: string; sign: string },
  compute: (a: number, b: number) => number,
  facts: (a: Term, b: Term, result: Term) => Term,
): (a: Term, b: Term) => Term {
  const [operation] = defineSymbols({ name, terms: [], own: [] }, (declare) => {
    const own = declare("Int", (_, a, b) => compute(a as number, b as number) || 0, ["Int", "Int"]);
    const [a, b] = [freshVariable("Int"), freshVariable("Int")];
    own.symbol.print = (operands) => `(${operands.map(operandText).join(` ${sign} `)})`;
    own.symbol.state(forall([a, b], facts(a, b, own.of(a, b)), [[own.of(a, b)]]));
    return [own];
  });
  return operation!.of;
}

const product = partlyKnown(
  { name: "product", sign: "*" },
  (a, b) => requireSafeInteger(a * b),
  (a, b, result) =>
    and(
      implies(and(atMost(ONE, a), atMost(ONE, b)), atMost(plusConstant(plus(a, b), -1), result)),
      ...[
        [a, b],
        [b, a],
      ].flatMap(([one, other]) =>
        [0, 1].map((factor) => implies(equals(one!, literal(factor)), equals(result, times(other!, factor)))),
      ),
    ),
);

// A product grows with one factor, by the other or more.
{
  const less = freshVariable("Int");
  const more = freshVariable("Int");
  const factor = freshVariable("Int");
  for (const of of [(one: Term) => product(one, factor), (one: Term) => product(factor, one)]) {
    const grows = implies(
      and(lessThan(less, more), atMost(ZERO, factor)),
      atMost(plus(of(less), factor), of(more)),
    );
    of(less).details.symbol!.state(forall([less, more, factor], grows, [[of(less), of(more)]]));
  }
}

export function multiplyTerms(a: Term, b: Term): Term {
  const scaled = (one: Term, other: Term) =>
    caseSplitOnTerm(one, (factor) => times(other, factor.literal as number));
  const known = b.literal === undefined ? (scaled(a, b) ?? scaled(b, a)) : scaled(b, a);
  const result = (known as Term | undefined) ?? product(a, b);
  if (known === undefined) noteSolverDifficulty("product", result);
  // The formulas may lose it, as in `x * 1e9 + 1 > x * 1e9`.
  noteTranslationLimit(result, Number.MAX_SAFE_INTEGER, UNSAFE_INTEGER_MESSAGE);
  return result;
}

/** `a * b`, of which one may be a fraction. */
export function multiplyNumbers(a: Value, b: Value): Value {
  const hasFraction = (value: Value): boolean =>
    unionCasesOf(value).some((one) => one.value instanceof Fraction);
  if (!hasFraction(a) && !hasFraction(b)) return multiplyTerms(integerTermOf(a), integerTermOf(b));
  const [fraction, whole] = hasFraction(a) ? [a, b] : [b, a];
  return mapUnionCases(fraction, (one) =>
    one instanceof Fraction
      ? multipleOf(one, integerTermOf(whole))
      : multiplyTerms(integerTermOf(one), integerTermOf(whole)),
  );
}

function multipleOf(fraction: Fraction, factor: Term): Value {
  const { bottom } = fraction;
  if (bottom > SIMPLE.bottom || !(isPowerOfTwo(bottom) || hasExactMultiples(fraction))) {
    const example = fraction.top.literal === undefined ? "(a * b)" : `(n * ${fraction.top.literal})`;
    refuseToProve(
      `a proof cannot multiply by this fraction, since JavaScript may round a whole result off, as in 90 * 0.7 < 63: divide last, as in ${example} / ${bottom}`,
    );
  }
  const top = multiplyTerms(fraction.top, factor);
  for (const amount of [top, times(top, -1)]) noteTranslationLimit(amount, 2 ** 50, UNSAFE_INTEGER_MESSAGE);
  return modulo(top, bottom) === ZERO
    ? quotient(top, bottom)
    : new Fraction(top, bottom, !isPowerOfTwo(bottom));
}

/**
 * Whether a fraction is a constant that JavaScript has rounded by at most 2^-54 of its value. That is at most half the gap beside any
 * number, so a product that should be a whole number or a half is rounded to exactly that. It holds of 0.6 and 2 / 3, but not of 0.7.
 */
function hasExactMultiples({ top, bottom, isBlurred }: Fraction): boolean {
  if (top.literal === undefined || isBlurred) return false;
  const size = Math.abs(top.literal as number);
  // This scale makes the rounded fraction a whole number.
  const scale = 2 ** 64;
  const wanted = BigInt(size) * BigInt(scale);
  const error = BigInt((size / bottom) * scale) * BigInt(bottom) - wanted;
  return (error < 0n ? -error : error) * 2n ** 54n <= wanted;
}

/** What is simple to say of `a % b`. */
const remainderFacts = (a: Term, b: Term, result: Term): Term =>
  implies(
    and(atMost(ZERO, a), lessThan(ZERO, b)),
    and(
      atMost(ZERO, result),
      lessThan(result, b),
      implies(lessThan(a, times(b, 2)), equals(result, ite(lessThan(a, b), a, minus(a, b)))),
    ),
  );

const unknownRemainder = partlyKnown({ name: "remainder", sign: "%" }, (a, b) => a % b, remainderFacts);

const exactRemainder = (a: Term, divisor: number): Term =>
  ite(atMost(ZERO, a), modulo(a, divisor), times(modulo(times(a, -1), divisor), -1));

/** A remainder as a function of `a` without its constant part. The solver can match such a term, and often needs no more. */
function namedRemainder(a: Term, divisor: number): Term {
  const { offset } = linearForm(a);
  const [named] = defineSymbols(
    { name: "remainder", terms: [literal(divisor), literal(offset)], own: [] },
    (declare) => {
      const own = declare(
        "Int",
        (_, given) => requireSafeInteger((given as number) + offset) % divisor || 0,
        ["Int"],
      );
      const base = freshVariable("Int");
      const whole = plusConstant(base, offset);
      const result = own.of(base);
      const isSmall = and(lessThan(literal(-divisor), result), lessThan(result, literal(divisor)));
      own.symbol.print = ([given]) => `(${operandText(plusConstant(given!, offset))} % ${divisor})`;
      own.symbol.values = integerLiteralsBetween(1 - divisor, divisor - 1);
      own.symbol.state(
        forall([base], and(isSmall, remainderFacts(whole, literal(divisor), result)), [[result]]),
      );
      own.symbol.state(
        forall([base], equals(result, exactRemainder(whole, divisor)), [[result]]),
        CARDINALITY_FACT_LEVELS.counts,
      );
      return [own];
    },
  );
  return named!.of(plusConstant(a, -offset));
}

/** `a % b`, which has the sign of `a`. */
export function remainder(a: Term, b: Term): Term {
  noteHazard("limit", atMost(b, ZERO), "a proof needs a positive number after %", { isOfValues: true });
  const byConstant = symbolicExecution.isFinite || a.literal !== undefined ? exactRemainder : namedRemainder;
  const known = caseSplitOnTerm(b, (divisor) => byConstant(a, Math.max(1, divisor.literal as number)));
  if (known !== undefined) return known as Term;
  const result = unknownRemainder(a, b);
  noteSolverDifficulty("remainder", result);
  return result;
}
