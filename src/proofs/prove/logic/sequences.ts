/** Finite sequences as terms, for states and messages that hold them. An item is a tuple of terms. */

import { type ConcreteDatum, ConcreteSequence, defaultDatumOfSort, isSameDatum, tupleKey } from "./data.ts";
import { defineSymbols } from "./definitions.ts";
import { and, atMost, equals, implies, ite, maxTerm, minTerm, not, or, tuplesEqual } from "./formulas.ts";
import { forall } from "./quantifiers.ts";
import { isInSpan } from "./sizes.ts";
import { plusConstant } from "./sums.ts";
import { FunctionSymbol, freshVariable, type Sort, type Term, type TermEvaluator, ZERO } from "./term.ts";
import { spendOneWorkStep } from "./work.ts";

const theories = new Map<Sort, SequenceTheory>();

/** The sequences of items with these sorts. */
export function sequenceTheoryFor(sorts: readonly Sort[]): SequenceTheory {
  const sort = `List<${sorts.join(".")}>`;
  const theory = theories.get(sort) ?? new SequenceTheory(sort, sorts);
  theories.set(sort, theory);
  return theory;
}

/** The theory that a term of a sequence belongs to. */
export const sequenceTheoryOfTerm = (sequence: Term): SequenceTheory => findSequenceTheory(sequence)!;

export const findSequenceTheory = ({ sort }: Term): SequenceTheory | undefined => theories.get(sort);

const itemsIn = (sequence: ConcreteDatum): ConcreteSequence["items"] => (sequence as ConcreteSequence).items;

export class SequenceTheory {
  readonly sort: Sort;
  /** The sorts of the terms of one item. */
  readonly sorts: readonly Sort[];
  readonly empty: Term;
  readonly #length: FunctionSymbol;
  readonly #parts: readonly FunctionSymbol[];
  readonly #append: FunctionSymbol;
  readonly #take: FunctionSymbol;
  readonly #isSame: FunctionSymbol;

  constructor(sort: Sort, sorts: readonly Sort[]) {
    const empty = new FunctionSymbol("empty", [], sort, () => defaultDatumOfSort(sort));
    this.sort = sort;
    this.sorts = sorts;
    this.empty = empty.of();
    this.#length = new FunctionSymbol("length", [sort], "Int", (_, whole) => itemsIn(whole).length);
    this.#length.isLength = true;
    this.#parts = sorts.map((part, i) => {
      const meaning = (_: TermEvaluator, whole: ConcreteDatum, at: ConcreteDatum) =>
        itemsIn(whole)[at as number]?.[i] ?? defaultDatumOfSort(part);
      return new FunctionSymbol("item", [sort, "Int"], part, meaning);
    });
    this.#append = new FunctionSymbol("append", [sort, ...sorts], sort, (_, start, ...item) => {
      return new ConcreteSequence([...itemsIn(start), item]);
    });
    this.#take = new FunctionSymbol("take", [sort, "Int"], sort, (_, whole, count) => {
      return new ConcreteSequence(itemsIn(whole).slice(0, Math.max(0, count as number)));
    });
    this.#isSame = new FunctionSymbol("same", [sort, sort], "Bool", (_, a, b) => isSameDatum(a, b));

    const a = freshVariable(sort);
    const b = freshVariable(sort);
    const i = freshVariable("Int");
    const n = freshVariable("Int");
    const item = sorts.map(freshVariable);
    const length = this.length(a);
    const isEmpty = equals(equals(length, ZERO), equals(a, this.empty));
    empty.state(equals(this.length(this.empty), ZERO));
    this.#length.state(forall([a], and(atMost(ZERO, length), isEmpty), [[length]]));
    const appended = this.#append.of(a, ...item);
    const itemOfAppended = this.at(a, i).map((part, j) => ite(equals(i, length), item[j]!, part));
    this.#describe(appended, plusConstant(length, 1), i, itemOfAppended);
    this.#describe(this.#take.of(a, n), minTerm(maxTerm(n, ZERO), length), i, this.at(a, i));
    const place = new FunctionSymbol("difference", [sort, sort], "Int", (_, one, other) =>
      itemsIn(one).findIndex((own, at) => tupleKey(own) !== tupleKey(itemsIn(other)[at] ?? [])),
    ).of(a, b);
    const differs = and(
      isInSpan(place, { low: ZERO, high: length }),
      not(tuplesEqual(this.at(a, place), this.at(b, place))),
    );
    const extensional = or(equals(a, b), not(equals(length, this.length(b))), differs);
    const isSame = this.#isSame.of(a, b);
    this.#isSame.state(forall([a, b], and(equals(isSame, equals(a, b)), extensional), [[isSame]]));
  }

  length(sequence: Term): Term {
    return this.#length.of(sequence);
  }

  /** Unspecified outside the sequence. */
  at(sequence: Term, position: Term): Term[] {
    return this.#parts.map((part) => part.of(sequence, position));
  }

  append(sequence: Term, item: readonly Term[]): Term {
    return this.#append.of(sequence, ...item);
  }

  /** Whether a term is a result of {@link append}. */
  isAppended(sequence: Term): boolean {
    return sequence.details.symbol === this.#append;
  }

  /** The first `count` items. */
  take(sequence: Term, count: Term): Term {
    return this.#take.of(sequence, count);
  }

  /** Whether a term is a result of {@link take}. */
  isTaken(sequence: Term): boolean {
    return sequence.details.symbol === this.#take;
  }

  /** Equality, with a hint that makes the solver compare the items. */
  isSame(a: Term, b: Term): Term {
    return a === b ? equals(a, b) : this.#isSame.of(a, b);
  }

  /** The sequence that has `item` at each `position`. `length` must never be negative. */
  tabulate(length: Term, position: Term, item: readonly Term[]): Term {
    const meaning = (world: TermEvaluator): ConcreteSequence => {
      const items: ConcreteDatum[][] = [];
      for (let i = 0, end = world.value(length) as number; i < end; i++) {
        spendOneWorkStep();
        items.push(world.with([position], [i], () => item.map((term) => world.value(term))));
      }
      return new ConcreteSequence(items);
    };
    const [made] = defineSymbols(
      { name: "sequence", terms: [length, ...item], own: [position] },
      (declare) => {
        const own = declare(this.sort, meaning);
        this.#describe(own.of(), length, position, item);
        return [own];
      },
    );
    return made!.of();
  }

  /** States the length and the items of the result of a function, which is applied to variables. */
  #describe(result: Term, length: Term, position: Term, item: readonly Term[]): void {
    const { symbol } = result.details;
    const parts = this.at(result, position);
    const hasItem = implies(isInSpan(position, { low: ZERO, high: length }), tuplesEqual(parts, item));
    const triggers = parts.map((part) => [part]);
    symbol!.state(forall(result.operands, equals(this.length(result), length), [[result]]));
    symbol!.state(forall([...result.operands, position], hasItem, triggers));
  }
}
