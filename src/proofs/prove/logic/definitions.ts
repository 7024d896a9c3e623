/** New symbols for things that a formula cannot spell out, such as "the first element that passes this test". */

import { rawForall } from "./quantifiers.ts";
import { FunctionSymbol, freeVariablesIn, type Sort, type SymbolMeaning, type Term } from "./term.ts";

/** What a definition depends on. Definitions with equal subjects share their symbols. */
export interface SymbolDefinitionKey {
  readonly name: string;
  readonly terms: readonly Term[];
  /** The variables of `terms` that the definition binds. Its symbols take all others as their first arguments. */
  readonly own: readonly Term[];
}

/**
 * Declares a symbol of the definition.
 * @param meaning runs while the parameters have their values, and gets the further arguments, whose sorts are `domain`
 */
export type DeclareSymbol = (range: Sort, meaning: SymbolMeaning, domain?: readonly Sort[]) => DefinedSymbol;

/** A symbol, applied to the parameters of its definition. */
export interface DefinedSymbol {
  readonly symbol: FunctionSymbol;
  of(...operands: readonly Term[]): Term;
}

const keySymbols = new Map<string, FunctionSymbol>();
const definitions = new WeakMap<Term, readonly FunctionSymbol[]>();
/** A key must live as long as its symbols do. */
const keys = new WeakMap<FunctionSymbol, Term>();

/**
 * The symbols that define `subject`. `introduce` runs only the first time: it declares the symbols, states their facts for
 * all `parameters`, and returns those that callers need.
 */
export function defineSymbols(
  { name, terms, own }: SymbolDefinitionKey,
  introduce: (declare: DeclareSymbol, parameters: readonly Term[]) => readonly DefinedSymbol[],
): DefinedSymbol[] {
  const parameters = freeVariablesIn(terms).filter((one) => !own.includes(one));
  const sorts = parameters.map(({ sort }) => sort);
  const applied = (symbol: FunctionSymbol): DefinedSymbol => ({
    symbol,
    of: (...operands) => symbol.of(...parameters, ...operands),
  });
  const keyName = `${name} ${own.length}`;
  const keySymbol = keySymbols.get(keyName) ?? new FunctionSymbol(keyName, [], "Bool");
  keySymbols.set(keyName, keySymbol);
  const key = rawForall([...parameters, ...own], keySymbol.of(...terms));
  const declare: DeclareSymbol = (range, meaning, domain = []) => {
    const symbol = new FunctionSymbol(name, [...sorts, ...domain], range, (world, ...given) =>
      world.with(parameters, given, () => meaning(world, ...given.slice(parameters.length))),
    );
    symbol.isDefined = true;
    return applied(symbol);
  };
  const symbols = definitions.get(key) ?? introduce(declare, parameters).map(({ symbol }) => symbol);
  definitions.set(key, symbols);
  for (const symbol of symbols) keys.set(symbol, key);
  return symbols.map(applied);
}
