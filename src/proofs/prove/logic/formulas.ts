/** Connectives and comparisons, which simplify as they build. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { linearForm, minus, weightedSum } from "./sums.ts";
import { compareTerms, FALSE, internTerm, literal, type Term, TRUE } from "./term.ts";
import { spendWorkSteps } from "./work.ts";

export function not(term: Term): Term {
  if (term.operator === "literal") return literal(!term.literal);
  return term.operator === "not"
    ? term.operands[0]!
    : getOrCreate(negations, term, () => internTerm("not", "Bool", [term]));
}

const negations = new WeakMap<Term, Term>();

/** Remembers the results of a function. Paths are long, and the same conditions meet them again and again. */
function memoize(code: (a: Term, b: Term) => Term): (a: Term, b: Term) => Term {
  const results = new WeakMap<Term, WeakMap<Term, Term>>();
  return (a, b) =>
    getOrCreate(
      getOrCreate(results, a, () => new WeakMap()),
      b,
      () => code(a, b),
    );
}

export const conjunctsOf = (term: Term): readonly Term[] =>
  term.operator === "and" ? term.operands : term === TRUE ? [] : [term];

export function and(...terms: readonly Term[]): Term {
  const open = terms.filter((term) => term !== TRUE);
  if (open.length < 2) return open[0] ?? TRUE;
  return open.length === 2 ? both(open[0]!, open[1]!) : conjunction(open);
}

const both = memoize((a, b) => conjunction([a, b]));

function conjunction(terms: readonly Term[]): Term {
  const [all, denied] = [new Set<Term>(), new Set<Term>()];
  for (const term of terms)
    for (const one of conjunctsOf(term)) {
      all.add(one);
      if (one.operator === "not") denied.add(one.operands[0]!);
    }
  spendWorkSteps(all.size);
  if (all.has(FALSE)) return FALSE;
  const isDenied = (term: Term): boolean =>
    term.operator === "not" ? all.has(term.operands[0]!) : denied.has(term);
  for (const term of denied) {
    if (all.has(term)) return FALSE;
    if (term.operator !== "and") continue;
    // The other conjuncts decide parts of a disjunction.
    const rest = term.operands.some(isDenied) ? [FALSE] : term.operands.filter((part) => !all.has(part));
    if (rest.length === term.operands.length) continue;
    const old = not(term);
    return and(...[...all].map((one) => (one === old ? not(and(...rest)) : one)));
  }
  return all.size > 1 ? internTerm("and", "Bool", [...all]) : ([...all][0] ?? TRUE);
}

export const or = (...terms: readonly Term[]): Term => not(and(...terms.map(not)));

export const implies = (premise: Term, conclusion: Term): Term => not(and(premise, not(conclusion)));

/** A formula that is equivalent to `term` wherever `premise` holds. */
export const simplifyGiven = memoize((term, premise) => {
  if (term === TRUE && premise !== FALSE) return TRUE;
  const whole = and(premise, term);
  if (whole === FALSE) return FALSE;
  const known = new Set(conjunctsOf(premise));
  return and(...conjunctsOf(whole).filter((one) => !known.has(one)));
});

export function ite(condition: Term, yes: Term, no: Term): Term {
  if (condition === TRUE || yes === no) return yes;
  if (condition === FALSE) return no;
  if (condition.operator === "not") return ite(not(condition), no, yes);
  if (yes.operator === "ite" && yes.operands[0] === condition) return ite(condition, yes.operands[1]!, no);
  if (no.operator === "ite" && no.operands[0] === condition) return ite(condition, yes, no.operands[2]!);
  if (yes === TRUE) return or(condition, no);
  if (yes === FALSE) return and(not(condition), no);
  if (no === TRUE) return implies(condition, yes);
  if (no === FALSE) return and(condition, yes);
  return internTerm("ite", yes.sort, [condition, yes, no]);
}

/** The operands must have one sort. */
export function equals(a: Term, b: Term): Term {
  if (a === b) return TRUE;
  if (a.operator === "literal" && b.operator !== "literal") return equals(b, a);
  if (b.operator === "literal") {
    if (a.operator === "literal") return FALSE;
    if (a.sort === "Bool") return b === TRUE ? a : not(a);
    const [condition, yes, no] = a.operands;
    if (a.operator === "ite" && [yes, no].some((branch) => branch!.operator === "literal"))
      return ite(condition!, equals(yes!, b), equals(no!, b));
  }
  const [left, right] = a.sort === "Int" ? sides(a, b) : [a, b];
  if (left.operator === "literal" && right.operator === "literal") return literal(left === right);
  return internTerm("=", "Bool", [left, right].sort(compareTerms));
}

export const tuplesEqual = (some: readonly Term[], others: readonly Term[]): Term =>
  and(...some.map((one, i) => equals(one, others[i]!)));

export function atMost(a: Term, b: Term): Term {
  const [left, right] = sides(a, b);
  if (left.operator === "literal" && right.operator === "literal")
    return literal(left.literal! <= right.literal!);
  return internTerm("<=", "Bool", [left, right]);
}

export const lessThan = (a: Term, b: Term): Term => not(atMost(b, a));

export const minTerm = (a: Term, b: Term): Term => ite(atMost(a, b), a, b);
export const maxTerm = (a: Term, b: Term): Term => ite(atMost(b, a), a, b);

/** Whether one tuple of integers is lexicographically less than another. */
export function lexicographicallyLess(some: readonly Term[], others: readonly Term[]): Term {
  return some.reduceRight(
    (rest, one, i) => or(lessThan(one, others[i]!), and(equals(one, others[i]!), rest)),
    FALSE,
  );
}

/** Two sums with the same difference, no common part, and only positive factors. */
function sides(a: Term, b: Term): [Term, Term] {
  const { parts, offset } = linearForm(minus(a, b));
  const side = (sign: number): [Term, number][] =>
    [...parts].flatMap(([term, factor]): [Term, number][] =>
      factor * sign > 0 ? [[term, factor * sign]] : [],
    );
  const [left, right] = [side(1), side(-1)];
  const isOnLeft = left.length === 0 || (right.length > 0 && offset > 0);
  return [weightedSum(left, isOnLeft ? offset : 0), weightedSum(right, isOnLeft ? 0 : -offset)];
}
