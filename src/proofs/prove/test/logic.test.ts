import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Literal } from "../logic/data.ts";
import { and, atMost, equals, ite, not, or, simplifyGiven } from "../logic/formulas.ts";
import { exists, forall, makeSubstitution, simplifierAssuming } from "../logic/quantifiers.ts";
import { isInSpan } from "../logic/sizes.ts";
import { buildSmtQuery } from "../logic/smt-lib.ts";
import { modulo, plus, quotient, times } from "../logic/sums.ts";
import { freshConstant, freshVariable, literal, type Term } from "../logic/term.ts";

const VARIABLES = [freshVariable("Int"), freshVariable("Int"), freshVariable("Int")];

/** A term, and its meaning without any simplification. */
interface Pair<T> {
  readonly term: Term;
  value(values: readonly number[]): T;
}

const pair = <T>(term: Term, value: Pair<T>["value"]): Pair<T> => ({ term, value });
const RANGE = [0, 1, 2];

const { formula } = fc.letrec<{ number: Pair<number>; formula: Pair<boolean> }>((tie) => {
  const n = tie("number");
  const f = tie("formula");
  const which = fc.nat(2);
  const inRange = (i: number): Term =>
    isInSpan(VARIABLES[i]!, { low: literal(0), high: literal(RANGE.length) });
  return {
    number: fc.oneof(
      { maxDepth: 3, depthIdentifier: "term" },
      fc.oneof(
        which.map((i) => pair(VARIABLES[i]!, (v) => v[i]!)),
        fc.integer({ min: -1, max: 2 }).map((k) => pair(literal(k), () => k)),
      ),
      fc.tuple(n, n).map(([a, b]) => pair(plus(a.term, b.term), (v) => a.value(v) + b.value(v))),
      n.map((a) => pair(times(a.term, -2), (v) => -2 * a.value(v))),
      n.map((a) => pair(quotient(a.term, 2), (v) => Math.floor(a.value(v) / 2))),
      n.map((a) => pair(modulo(a.term, 3), (v) => ((a.value(v) % 3) + 3) % 3)),
      fc
        .tuple(f, n, n)
        .map(([c, a, b]) => pair(ite(c.term, a.term, b.term), (v) => (c.value(v) ? a : b).value(v))),
    ),
    formula: fc.oneof(
      { maxDepth: 4, depthIdentifier: "term" },
      fc
        .tuple(which, which)
        .map(([i, j]) => pair(atMost(VARIABLES[i]!, VARIABLES[j]!), (v) => v[i]! <= v[j]!)),
      fc.tuple(n, n).map(([a, b]) => pair(atMost(a.term, b.term), (v) => a.value(v) <= b.value(v))),
      fc.tuple(n, n).map(([a, b]) => pair(equals(a.term, b.term), (v) => a.value(v) === b.value(v))),
      f.map((a) => pair(not(a.term), (v) => !a.value(v))),
      fc
        .tuple(f, f, f)
        .map((all) => pair(and(...all.map(({ term }) => term)), (v) => all.every((one) => one.value(v)))),
      fc.tuple(f, f).map(([a, b]) => pair(or(a.term, b.term), (v) => a.value(v) || b.value(v))),
      fc
        .tuple(f, f, f)
        .map(([c, a, b]) => pair(ite(c.term, a.term, b.term), (v) => (c.value(v) ? a : b).value(v))),
      fc
        .tuple(which, f)
        .map(([i, a]) =>
          pair(exists([VARIABLES[i]!], and(inRange(i), a.term)), (v) =>
            RANGE.some((k) => a.value(v.with(i, k))),
          ),
        ),
      fc
        .tuple(which, f)
        .map(([i, a]) =>
          pair(forall([VARIABLES[i]!], or(not(inRange(i)), a.term)), (v) =>
            RANGE.every((k) => a.value(v.with(i, k))),
          ),
        ),
    ),
  };
});

/** The value of a term without free variables. Substitution computes all but quantifiers, whose variables lie in the range. */
function evaluate(term: Term): Literal {
  const { operator, operands, details } = term;
  const [a, b, c] = operator === "forall" ? [] : (operands.map(evaluate) as number[]);
  switch (operator) {
    case "forall":
      return RANGE.every((k) => evaluate(makeSubstitution(details.bound!, [literal(k)])(operands[0]!)));
    case "and":
      return operands.every(evaluate);
    case "sum":
      return operands.reduce(
        (sum, one, i) => sum + details.factors![i]! * (evaluate(one) as number),
        details.value as number,
      );
    default: {
      const quotient = Math.floor(a! / b!);
      const results: { [operator: string]: unknown } = {
        not: !a,
        ite: a ? b : c,
        "=": a === b,
        "<=": a! <= b!,
        div: quotient,
        mod: a! - b! * quotient,
      };
      return (results[operator] ?? term.literal) as Literal;
    }
  }
}

const values = fc.array(fc.integer({ min: -1, max: 3 }), { minLength: 3, maxLength: 3 });
const at = (term: Term, numbers: readonly number[]): Literal =>
  evaluate(makeSubstitution(VARIABLES, numbers.map(literal))(term));

test("simplifying keeps the meaning of a formula", async () => {
  await fc.assert(
    fc.property(formula, values, ({ term, value }, numbers) => at(term, numbers) === value(numbers)),
    { numRuns: 2000 },
  );
});

test("simplifying by a premise keeps the meaning of a formula wherever the premise holds", async () => {
  await fc.assert(
    fc.property(formula, formula, values, (premise, one, numbers) => {
      fc.pre(premise.value(numbers));
      const both = ite(premise.term, one.term, not(one.term));
      for (const term of [simplifyGiven(one.term, premise.term), simplifierAssuming(premise.term)(both)])
        expect(at(term, numbers)).toBe(one.value(numbers));
    }),
    { numRuns: 1000 },
  );
});

test.for([
  [false, "(((f 1) (- 3))\n (x true) (y 0))"],
  [true, "((a #b11101)\n (x true) (y #x0))"],
] as const)("a solver's values are read, with bit vectors or without: %s", ([mayUseBits, answer]) => {
  const watched = [freshConstant("a", "Int"), freshConstant("x", "Bool"), freshConstant("y", "Name")];
  const query = buildSmtQuery([equals(watched[2]!, literal("a) name"))], { mayUseBits }, watched);
  expect(query.read(answer)).toEqual([-3, true, "a) name"]);
  expect(query.text).not.toContain("a) name");
});

test("a quantifier does not capture a field that is named like its variable", () => {
  const name = freshVariable("Name");
  const field = freshConstant("x0_0_Name", "Name");
  const { text } = buildSmtQuery([forall([name], equals(name, field))], {});
  expect(text).toContain("(forall ((x0_0_Name$1 ");
  expect(text).not.toContain("(declare-fun x0_0_Name$1 ");
});
