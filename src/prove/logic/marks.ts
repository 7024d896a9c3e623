/**
 * Triggers for quantifiers that have none of use. In "for every ballot, a quorum …" the ballot only stands in comparisons and in
 * the definition of a set, so the solver never picks one. Such a variable gets the constants of the query instead.
 */

import { FunctionSymbol, subterms, type Term } from "./term.ts";

const MARK = new FunctionSymbol("mark", ["Int"], "Bool");

/** Assertions that offer the integer constants in some terms. */
export const marksFor = (roots: readonly Term[]): Term[] =>
  subterms(roots).flatMap((term) =>
    term.details.symbol?.domain.length === 0 && term.sort === "Int" ? [MARK.of(term)] : [],
  );

/** The trigger of a `forall`; `undefined` if the state has a function of each variable, so that the solver finds one itself. */
export function markedTrigger(quantifier: Term): Term[] | undefined {
  const { operands, details, free } = quantifier;
  const isKnown = (term: Term): boolean =>
    term.operator === "literal" || free.includes(term) || details.bound!.includes(term);
  const reads = subterms([operands[0]!]).filter((term) => term.details.symbol?.isDefined === false);
  const isRead = (one: Term): boolean => reads.some((read) => read.operands.includes(one));
  if (details.bound!.every((one) => one.sort !== "Int" || isRead(one))) return undefined;
  const trigger = details.bound!.map(
    (one) =>
      reads.find((read) => read.operands.includes(one) && read.operands.every(isKnown)) ??
      (one.sort === "Int" ? MARK.of(one) : undefined),
  );
  return trigger.includes(undefined) ? undefined : [...new Set(trigger as Term[])];
}
