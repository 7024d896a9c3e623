/**
 * A claim is translated twice: for the state after a step, and for the arbitrary one before the next. Each translation may pass a
 * limit that the other lacks: where the step stores a constant, a loop runs step by step and a fraction is a whole number. So
 * what is shown of one may be assumed of the other only within the limits of both.
 */

import { equals, not } from "../logic/formulas.ts";
import { forall } from "../logic/quantifiers.ts";
import { FunctionSymbol, type Term } from "../logic/term.ts";
import { arbitraryStateTerms } from "../state/layout.ts";
import { type StateLeaf, SymbolicStore } from "../state/store.ts";
import type { ExecutionHazard } from "../values/execution.ts";
import { defaultTermOfSort } from "../values/shapes.ts";

/** Whether another translation of the same code may lack it. */
export const isTranslationLimitHazard = ({ kind, isOfValues }: ExecutionHazard): boolean =>
  kind === "limit" && !isOfValues;

/** The same state with a symbol for each term, so that code is translated for it as for an arbitrary one. */
export const abstractStateWithSymbols = (state: SymbolicStore): SymbolicStore =>
  new SymbolicStore((leaf) =>
    arbitraryStateTerms(leaf).map((arbitrary, i) => {
      const term = state.terms(leaf)[i]!;
      const { symbol } = arbitrary.details;
      // A generation has no symbol, and matters only to code that writes.
      return term === arbitrary || symbol === undefined ? arbitrary : symbolForTerm(term, leaf, symbol);
    }),
  );

function symbolForTerm(
  term: Term,
  { keys, isSet }: StateLeaf,
  { name, domain, range, values }: FunctionSymbol,
): Term {
  const symbol = new FunctionSymbol(name, domain, range, (world, ...given) =>
    world.with(keys, given, () => world.value(term)),
  );
  const own = symbol.of(...keys);
  symbol.values = values;
  symbol.state(forall(keys, equals(own, term), [[own]]));
  if (isSet) symbol.support = (world) => world.solutions(keys, not(equals(term, defaultTermOfSort(range))));
  return own;
}
