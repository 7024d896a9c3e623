/**
 * A part of the state of which iterations read what others write, at keys that change. Symbols stand for it before each item.
 * They are defined by recursion: at each key, the last earlier item that writes there decides.
 */

import { type ConcreteDatum, tupleKey } from "../logic/data.ts";
import { and, atMost, implies, ite, lexicographicallyLess, not, tuplesEqual } from "../logic/formulas.ts";
import { forall, makeSubstitution } from "../logic/quantifiers.ts";
import { CARDINALITY_FACT_LEVELS } from "../logic/sizes.ts";
import {
  FunctionSymbol,
  freeVariablesIn,
  freshVariable,
  type Lemma,
  type SymbolMeaning,
  subterms,
  type Term,
  type TermEvaluator,
} from "../logic/term.ts";
import { runWithinWorkBudget } from "../logic/work.ts";
import type { JournalWrite, SymbolicStateTable } from "../values/journal.ts";
import { segmentItemsBeforeCurrent } from "../values/portions.ts";
import { type ArraySegment, binderVariablesOf } from "../values/segment.ts";
import { lastWriteAcrossIterations } from "./effects.ts";

const MAX_STEPS_OF_LISTING = 100_000;

export class LoopCarriedStateRecurrence {
  readonly table: SymbolicStateTable;
  /** In which the keys of the table and the binders of the loop are free. */
  readonly terms: readonly Term[];
  readonly #segment: ArraySegment;
  readonly #initial: readonly Term[];
  readonly #variables: readonly Term[];
  #definition: readonly Term[] = [];
  /** The items for which the members are being listed. */
  readonly #listing = new Set<string>();

  /** @param parameters the variables of the loops around this one, as far as it depends on them */
  constructor(table: SymbolicStateTable, segment: ArraySegment, parameters: readonly Term[]) {
    const variables = [...parameters, ...table.keys, ...binderVariablesOf(segment)];
    this.table = table;
    this.#segment = { ...segment, item: undefined };
    this.#initial = table.terms();
    this.#variables = variables;
    this.terms = this.#initial.map(({ sort }, i) => {
      const meaning: SymbolMeaning = (world, ...given) =>
        world.with(variables, given, () => world.value(this.#definition[i]!));
      const symbol = new FunctionSymbol(
        "trace",
        variables.map((one) => one.sort),
        sort,
        meaning,
      );
      symbol.isDefined = true;
      if (sort === "Bool") symbol.support = (world, known) => this.#membersOf(i, world, known);
      return symbol.of(...variables);
    });
  }

  /**
   * @param write all that an iteration writes to the table, unless it exits
   * @returns the parameters that the symbols lack. If there are any, the symbols are of no use
   */
  define(write: Pick<JournalWrite, "at" | "values">): Term[] {
    const values = write.values as readonly Term[];
    this.#definition = this.#afterEarlier(write.at, values);
    // Writes that change nothing may as well be left out. That tells where a maximum comes from.
    const byChanges = this.#afterEarlier(and(write.at, not(tuplesEqual(values, this.terms))), values);
    const triggers = this.terms.map((term) => [term]);
    const always = (terms: readonly Term[]): Term =>
      forall(this.#variables, tuplesEqual(this.terms, terms), triggers);
    const lemmas = this.terms.map((_, i) => this.#bounds(i, write.at, values[i]!));
    for (const [i, { details }] of this.terms.entries()) {
      details.symbol!.state(always(this.#definition));
      details.symbol!.state(always(byChanges), CARDINALITY_FACT_LEVELS.counts);
      details.symbol!.lemmas.push(...lemmas[i]!);
    }
    const used = [...this.#definition, ...byChanges, ...lemmas.flat().map(({ goal }) => goal)];
    return freeVariablesIn(used).filter((one) => !this.#variables.includes(one));
  }

  /** The arguments at which a trace of a set is true, once the item is known. A loop over that set needs them. */
  #membersOf(
    i: number,
    world: TermEvaluator,
    known: readonly (ConcreteDatum | undefined)[],
  ): ConcreteDatum[][] | undefined {
    const variables = this.#variables;
    const { keys } = this.table;
    const others = variables.filter((one) => !keys.includes(one));
    const data = others.map((one) => known[variables.indexOf(one)]);
    const item = `${i} ${data.map((one) => one !== undefined && tupleKey([one]))}`;
    if (data.includes(undefined) || this.#listing.has(item)) return undefined;
    const list = (): ConcreteDatum[][] =>
      world
        .solutions(keys, this.#definition[i]!)
        .map((at) => variables.map((one, j) => at[keys.indexOf(one)] ?? known[j]!));
    this.#listing.add(item);
    try {
      return world.with(others, data as ConcreteDatum[], () =>
        runWithinWorkBudget(MAX_STEPS_OF_LISTING, () => world.remember(this.terms[i]!, others, list)),
      );
    } finally {
      this.#listing.delete(item);
    }
  }

  /** The terms of the table after the earlier items have written `values` at some keys. */
  #afterEarlier(at: Term, values: readonly Term[]): Term[] {
    const earlier = segmentItemsBeforeCurrent(this.#segment);
    const other = makeSubstitution(binderVariablesOf(this.#segment), binderVariablesOf(earlier));
    const last = lastWriteAcrossIterations({ at: other(at), values: values.map(other) }, earlier);
    return this.#initial.map((term, i) => ite(last.at, last.values[i] as Term, term));
  }

  /** If no write lowers a number, or none raises it, it stays on that side of all that it has been. */
  #bounds(i: number, at: Term, value: Term): Lemma[] {
    const own = this.terms[i]!;
    const { guard, order } = this.#segment;
    const binders = binderVariablesOf(this.#segment);
    if (own.sort !== "Int") return [];
    const others = binders.map(({ sort }) => freshVariable(sort));
    const other = makeSubstitution(binders, others);
    const hasWritten = and(guard, other(and(guard, at)), lexicographicallyLess(order.map(other), order));
    // The solver knows the earlier item by what the code has read of it, and not by this trace.
    const reads = subterms([other(and(guard, at)), other(value)]).filter(
      (term) =>
        term.operator === "apply" &&
        others.every((one) => term.operands.includes(one)) &&
        term.free.every((one) => [...this.#variables, ...others].includes(one)),
    );
    const triggers = reads.length === 0 ? undefined : reads.map((read) => [own, read]);
    return [atMost, (a: Term, b: Term) => atMost(b, a)].map((ordered) => ({
      goal: forall(this.#variables, implies(and(guard, at), ordered(own, value))),
      fact: and(
        forall(this.#variables, implies(guard, ordered(this.#initial[i]!, own)), [[own]]),
        forall([...this.#variables, ...others], implies(hasWritten, ordered(other(value), own)), triggers),
      ),
    }));
  }
}
