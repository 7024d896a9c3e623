/** Tests what the solver is told about symbols against their meanings. One false fact would let it prove anything. */

import type { Random } from "../../../base/random.ts";
import { narrowestVariable } from "../evaluate/candidates.ts";
import type { Interpretation } from "../evaluate/interpretation.ts";
import { type TermNode, termNodeOf, withBindings } from "../evaluate/node.ts";
import { rangeSize, rangeValueAt } from "../evaluate/ranges.ts";
import { type ConcreteDatum, ConcreteSequence, FiniteSet } from "../logic/data.ts";
import { conjunctsOf } from "../logic/formulas.ts";
import { sequenceTheoryOfTerm } from "../logic/sequences.ts";
import { reachableSymbolsAndFacts } from "../logic/smt-lib.ts";
import { tryWithSafeIntegers } from "../logic/sums.ts";
import { type FunctionSymbol, freshVariable, type Sort, subterms, type Term } from "../logic/term.ts";
import { runWithinWorkBudget } from "../logic/work.ts";
import type { RandomValues } from "./random-values.ts";

interface Fact {
  readonly symbol: FunctionSymbol;
  readonly term: Term;
}

/** Where the values of variables come from that nothing restricts. */
export interface RandomValueSource {
  readonly world: Interpretation;
  readonly random: Random;
  readonly values: RandomValues;
  /** No bound is larger. */
  readonly largest: number;
}

const TRIES = 3;
const MAX_STEPS = 50_000;

/** The facts that some formulas rest on. Each call of {@link AssumedFactTester.testNext} tests one, in a round robin. */
export class AssumedFactTester {
  readonly #facts: Fact[] = [];
  readonly #names: readonly string[];
  #next = 0;

  /** @param known the facts that other objects already test. Those are left out here, and the rest are added to it */
  constructor(formulas: readonly Term[], known: Set<Term>) {
    const goals = reachableSymbolsAndFacts(formulas, Infinity).symbols.flatMap(({ lemmas }) =>
      lemmas.map(({ goal }) => goal),
    );
    const { symbols, facts } = reachableSymbolsAndFacts([...formulas, ...goals], Infinity);
    for (const symbol of symbols)
      for (const term of symbol.facts.flatMap((fact) => conjunctsOf(fact.term)))
        if (!known.has(term)) {
          known.add(term);
          this.#facts.push({ symbol, term });
        }
    const literals = subterms([...formulas, ...facts]).map((term) => term.literal);
    this.#names = ["", ...literals.filter((one) => typeof one === "string")];
  }

  get count(): number {
    return this.#facts.length;
  }

  /** Tests the next fact.  @returns the symbol that it is about, if it is false */
  testNext(source: RandomValueSource): FunctionSymbol | undefined {
    const { symbol, term } = this.#facts[this.#next++ % this.#facts.length]!;
    for (let i = 0; i < (term.operator === "forall" ? TRIES : 1); i++)
      if (
        runWithinWorkBudget(MAX_STEPS, () =>
          tryWithSafeIntegers(() => this.#seemsFalse(termNodeOf(term), source)),
        )
      )
        return symbol;
    return undefined;
  }

  /** Tries one instance of a fact. */
  #seemsFalse(fact: TermNode, source: RandomValueSource): boolean {
    if (fact.operator === "and") return fact.operands.some((part) => this.#seemsFalse(part, source));
    if (fact.operator !== "forall") return source.world.evaluate(fact) === false;
    const body = fact.operands[0]!;
    const all = fact.bound;
    return withBindings(all, [], () => {
      for (let open = all; open.length > 0; open = open.filter(({ datum }) => datum === undefined)) {
        const { variable, range } = narrowestVariable(source.world, open, body, false);
        const count = rangeSize(range);
        if (count === 0) return false;
        if (count < Infinity) variable.datum = rangeValueAt(range, source.random.below(count));
        else {
          // Sets and sequences come first, since they restrict their elements.
          const free = open.find(({ term }) => term.sort !== "Int") ?? open[0]!;
          free.datum = this.#any(free.term.sort, source);
        }
      }
      return this.#seemsFalse(body, source);
    });
  }

  /** A fact must hold for all arguments, and not only for those that the model has. */
  #any(sort: Sort, source: RandomValueSource): ConcreteDatum {
    const { world, random, values, largest } = source;
    if (sort === "Int") return values.number(-2, Math.min(largest, 100) + 2);
    if (sort === "Bool") return random.oneIn(2);
    const seen = world.seen.get(sort);
    if (seen !== undefined && random.oneIn(2)) return random.pick(seen);
    if (sort === "Name") return random.pick(this.#names);
    const some = <T>(make: () => T): T[] =>
      Array.from({ length: random.below(random.oneIn(4) ? 9 : 4) }, make);
    if (sort === "Set") return new FiniteSet(some(() => this.#any("Int", source) as number));
    const { sorts } = sequenceTheoryOfTerm(freshVariable(sort));
    return new ConcreteSequence(some(() => sorts.map((part) => this.#any(part, source))));
  }
}
