/**
 * Triggers for quantifiers that have none of use. In "for every ballot, a quorum …" the ballot only stands in comparisons and in
 * the definition of a set, so the solver never picks one. Such a variable gets the constants of the query instead, or
 * the ballots for which other sets are counted. A mark is true of every number, so asserting one changes nothing.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { and } from "./formulas.ts";
import { forall } from "./quantifiers.ts";
import { anchorAssertionForSet, setComprehensionsBySymbol } from "./sizes.ts";
import { FunctionSymbol, subterms, type Term } from "./term.ts";

const MARK = new FunctionSymbol("mark", ["Int"], "Bool");

/** Assertions that offer the integer constants in some terms. */
export const constantTriggerAssertions = (roots: readonly Term[]): Term[] =>
  subterms(roots).flatMap((term) =>
    term.details.symbol?.domain.length === 0 && term.sort === "Int" ? [MARK.of(term)] : [],
  );

/** For each function of the state, a mark for each of its arguments. They keep ballots apart from nodes and values. */
const columns = new WeakMap<FunctionSymbol, FunctionSymbol[]>();

/** The marks of the places at which a term reads the state with `variable`, also within the definitions of its sets. */
function columnsOf(variable: Term, term: Term): FunctionSymbol[] {
  return subterms([term]).flatMap(({ details: { symbol }, operands }) => {
    const at = operands.indexOf(variable);
    if (symbol === undefined || at < 0) return [];
    const set = setComprehensionsBySymbol.get(symbol);
    if (set !== undefined) return columnsOf(set.parameters[at]!, set.condition);
    if (symbol.meaning !== undefined) return [];
    return getOrCreate(columns, symbol, () =>
      operands.map(() => new FunctionSymbol("mark", ["Int"], "Bool")),
    )[at]!;
  });
}

/** Assertions that make an anchor of each set that is defined with arguments, and offer those arguments. */
export const triggerAssertionsForSets = (symbols: readonly FunctionSymbol[]): Term[] =>
  symbols.flatMap((symbol) => {
    const definition = setComprehensionsBySymbol.get(symbol);
    if (definition === undefined || definition.parameters.length === 0) return [];
    const { parameters, condition } = definition;
    const marks = parameters
      .filter(({ sort }) => sort === "Int")
      .flatMap((one) => [MARK, ...columnsOf(one, condition)].map((mark) => mark.of(one)));
    const set = symbol.of(...parameters);
    return [forall(parameters, and(anchorAssertionForSet(set), ...marks), [[set]])];
  });

/** What a variable without a trigger gets: the constants of the query, or the arguments of its sets. */
export type FallbackTriggerKind = "constants" | "sets";

/** The trigger of a `forall`; `undefined` if the state has a function of each variable, so that the solver finds one itself. */
export function fallbackTrigger(quantifier: Term, marks: FallbackTriggerKind): Term[] | undefined {
  const { operands, details, free } = quantifier;
  const isKnown = (term: Term): boolean =>
    term.operator === "literal" || free.includes(term) || details.bound!.includes(term);
  const reads = subterms([operands[0]!]).filter((term) => term.details.symbol?.isDefined === false);
  const isRead = (one: Term): boolean => reads.some((read) => read.operands.includes(one));
  if (details.bound!.every((one) => one.sort !== "Int" || isRead(one))) return undefined;
  const markOf = (one: Term): Term => ((marks === "sets" && columnsOf(one, operands[0]!)[0]) || MARK).of(one);
  const trigger = details.bound!.map(
    (one) =>
      reads.find((read) => read.operands.includes(one) && read.operands.every(isKnown)) ??
      (one.sort === "Int" ? markOf(one) : undefined),
  );
  return trigger.includes(undefined) ? undefined : [...new Set(trigger as Term[])];
}
