/** Quantifiers and substitution. Bound variables get canonical names, so formulas that differ only in those are equal. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { and, atMost, conjunctsOf, equals, ite, not } from "./formulas.ts";
import { stringTemplateInverseFacts } from "./names.ts";
import { linearForm, minus, modulo, quotient, times, weightedSum } from "./sums.ts";
import { FALSE, freshVariable, internTerm, type Sort, subterms, type Term, TRUE } from "./term.ts";

export type Substitution = (term: Term) => Term;

/** A function that replaces each of `variables` with the term at the same position, and simplifies. */
export function makeSubstitution(variables: readonly Term[], terms: readonly Term[]): Substitution {
  const results = new Map(variables.map((one, i) => [one, terms[i]!]));
  const replace = (term: Term): Term => {
    if (!term.mentions(variables)) return term;
    const result = results.get(term) ?? rebuild(term);
    results.set(term, result);
    return result;
  };
  const rebuild = (term: Term): Term => {
    const { bound, triggers } = term.details;
    if (bound === undefined) return rebuildWithOperands(term, term.operands.map(replace));
    const fresh = bound.map(({ sort }) => freshVariable(sort));
    const inner = makeSubstitution([...variables, ...bound], [...terms, ...fresh]);
    const [body, ...rest] = term.operands.map(inner);
    return forall(
      fresh,
      body!,
      triggers?.map((length) => rest.splice(0, length)),
    );
  };
  return replace;
}

/** A function that simplifies terms, outside their quantifiers, for where `premise` holds. */
export function simplifierAssuming(premise: Term): Substitution {
  const results = new Map(
    conjunctsOf(premise).flatMap((known) => [[known, TRUE] as const, [not(known), FALSE] as const]),
  );
  const simplify = (term: Term): Term =>
    getOrCreate(results, term, () =>
      term.operands.length === 0 || term.operator === "forall"
        ? term
        : rebuildWithOperands(term, term.operands.map(simplify)),
    );
  return simplify;
}

/** A term that is no quantifier, with other operands. It simplifies. */
export function rebuildWithOperands({ operator, details }: Term, operands: readonly Term[]): Term {
  const [first, second, third] = operands as [Term, Term, Term];
  switch (operator) {
    case "not":
      return not(first);
    case "and":
      return and(...operands);
    case "ite":
      return ite(first, second, third);
    case "=":
      return equals(first, second);
    case "<=":
      return atMost(first, second);
    case "div":
      return quotient(first, second.literal as number);
    case "mod":
      return modulo(first, second.literal as number);
    case "sum":
      return weightedSum(
        operands.map((operand, i) => [operand, details.factors![i]!]),
        details.value as number,
      );
    default:
      return details.symbol!.of(...operands);
  }
}

/** @param triggers the patterns by which the solver instantiates it; by default the solver chooses */
export function forall(
  variables: readonly Term[],
  body: Term,
  triggers?: readonly (readonly Term[])[],
): Term {
  if (!body.mentions(variables)) return body;
  if (triggers !== undefined) return rawForall(variables, body, triggers);
  if (body.operator === "and") return and(...body.operands.map((part) => forall(variables, part)));
  const { left, condition } = eliminateVariables(variables, not(body));
  if (left.length < variables.length) return forall(left, not(condition));
  const parts = conjunctsOf(condition);
  for (const one of variables) {
    const least = leastIn(parts, one);
    if (least !== undefined) return forall(variables, not(makeSubstitution([one], [least])(condition)));
  }
  const inner = parts.filter((part) => part.mentions(variables));
  if (inner.length < parts.length) {
    const outer = parts.filter((part) => !inner.includes(part));
    return not(and(...outer, exists(variables, and(...inner))));
  }
  const used = body.free.filter((one) => variables.includes(one));
  return rawForall(used, used.reduce(withBareArgument, body));
}

export const exists = (variables: readonly Term[], body: Term): Term => not(forall(variables, not(body)));

/** The variables that a condition does not determine, and the condition without the others. */
export interface VariableElimination {
  readonly left: readonly Term[];
  readonly condition: Term;
  /** Replaces the determined variables with their values. */
  readonly replace: Substitution;
}

/** Eliminates the variables that a conjunct of `condition` equates with some term (the one-point rule). */
export function eliminateVariables(variables: readonly Term[], condition: Term): VariableElimination {
  for (const part of conjunctsOf(condition)) {
    for (const one of part.free) {
      const value = variables.includes(one) ? valueIn(part, one) : undefined;
      if (value === undefined) continue;
      const first = makeSubstitution([one], [value]);
      const others = variables.filter((other) => other !== one);
      const rest = eliminateVariables(others, first(condition));
      return { ...rest, replace: (term) => rest.replace(first(term)) };
    }
  }
  return { left: variables, condition, replace: (term) => term };
}

function valueIn(equation: Term, unknown: Term): Term | undefined {
  if (equation === unknown) return TRUE;
  if (equation.operator === "not" && equation.operands[0] === unknown) return FALSE;
  if (equation.operator !== "=") return undefined;
  const [left, right] = equation.operands as [Term, Term];
  for (const implied of [
    ...stringTemplateInverseFacts(left, right),
    ...stringTemplateInverseFacts(right, left),
  ]) {
    const number = valueIn(implied, unknown);
    if (number !== undefined) return number;
  }
  return solveFor(unknown, left, right);
}

/** The value of a variable at which two terms are equal, if that can be written without the variable. */
export function solveFor(unknown: Term, left: Term, right: Term): Term | undefined {
  if (left.sort !== unknown.sort) return undefined;
  let value = left === unknown ? right : right === unknown ? left : undefined;
  if (value === undefined && unknown.sort === "Int") {
    const difference = minus(left, right);
    const factor = linearForm(difference).parts.get(unknown) ?? 0;
    if (Math.abs(factor) === 1) value = minus(unknown, times(difference, factor));
  }
  return value?.mentions([unknown]) ? undefined : value;
}

/**
 * If some conjuncts only keep a variable within an interval, as for the copies of a message in a bag: its lower end. Some value
 * passes exactly if that one does, and the solver would have no term to try.
 */
function leastIn(conjuncts: readonly Term[], unknown: Term): Term | undefined {
  const own = conjuncts.filter((part) => part.mentions([unknown]));
  const endIn = ({ operator, operands: [end, other] }: Term): Term | undefined =>
    operator === "<=" && other === unknown && !end!.mentions([unknown]) ? end : undefined;
  const [lows, highs] = [own, own.map(not)].map((parts) => parts.flatMap((part) => endIn(part) ?? []));
  return lows!.length === 1 && highs!.length === own.length - 1 ? lows![0] : undefined;
}

/** Shifts a variable that functions only get with an offset, as in `f(x + 1)`: solvers cannot match sums. */
function withBareArgument(body: Term, one: Term): Term {
  const operands = subterms([body]).flatMap((term) => (term.operator === "apply" ? term.operands : []));
  if (operands.includes(one)) return body;
  for (const operand of operands) {
    const factor = operand.operator === "sum" ? linearForm(operand).parts.get(one) : undefined;
    if (factor !== 1 && factor !== -1) continue;
    const offset = minus(operand, times(one, factor));
    if (offset.free.every((other) => other !== one && body.free.includes(other)))
      return makeSubstitution([one], [times(minus(one, offset), factor)])(body);
  }
  return body;
}

/** The quantifier itself, with no simplification. */
export function rawForall(
  variables: readonly Term[],
  body: Term,
  triggers?: readonly (readonly Term[])[],
): Term {
  const operands = [body, ...(triggers?.flat() ?? [])];
  const heightOf = (terms: readonly Term[]): number => Math.max(...terms.map(({ height }) => height));
  // A variable is named after the height of its quantifier, so no inner quantifier can capture it.
  for (let height = heightOf(operands); ; height++) {
    const bound = variables.map(({ sort }, i) => canonical(height, i, sort));
    // This quantifier may have grown while an outer one gave its variables these names.
    const taken = bound.filter((one) => !variables.includes(one));
    if (operands.some((one) => one.mentions(taken))) continue;
    const renamed = operands.map(makeSubstitution(variables, bound));
    if (heightOf(renamed) > height) continue;
    return internTerm("forall", "Bool", renamed, {
      bound,
      ...(triggers && { triggers: triggers.map(({ length }) => length) }),
    });
  }
}

const canonical = (height: number, position: number, sort: Sort): Term =>
  internTerm("variable", sort, [], { value: `x${height}_${position}` });

/** The body of a `forall`, with `replacement(sort, position)` for each of its variables. */
export function instantiateForall(
  { details, operands }: Term,
  replacement: (sort: Sort, position: number) => Term,
): { readonly terms: readonly Term[]; readonly body: Term } {
  const terms = details.bound!.map(({ sort }, i) => replacement(sort, i));
  return { terms, body: makeSubstitution(details.bound!, terms)(operands[0]!) };
}
