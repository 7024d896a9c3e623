/**
 * Symbols for the variables of a loop that have no closed form. Their values are the initial ones or the result of some item.
 *
 * They may also *absorb*: once the loop has passed an item, that item would change nothing again, as with a maximum. If the solver
 * proves that, it learns that no item changes the result. Otherwise it learns how the last item makes the result.
 */

import { type ConcreteDatum, defaultDatumOfSort, tupleKey } from "../logic/data.ts";
import { type DeclareSymbol, type DefinedSymbol, defineSymbols } from "../logic/definitions.ts";
import {
  and,
  atMost,
  equals,
  implies,
  ite,
  lexicographicallyLess,
  not,
  or,
  tuplesEqual,
} from "../logic/formulas.ts";
import { type ConcreteLoopRun, type LoopCarriedTerm, SymbolicLoop } from "../logic/loop.ts";
import { eliminateVariables, forall, makeSubstitution } from "../logic/quantifiers.ts";
import { findSequenceTheory } from "../logic/sequences.ts";
import { isInSpan } from "../logic/sizes.ts";
import {
  freshVariable,
  type Lemma,
  type Sort,
  subterms,
  type Term,
  type TermEvaluator,
  TRUE,
  ZERO,
} from "../logic/term.ts";
import { noteSolverDifficulty } from "../values/execution.ts";
import { lastItemSubstitution, segmentItemsBefore } from "../values/portions.ts";
import {
  type ArraySegment,
  binderVariablesOf,
  firstItemSubstitution,
  iterationSpaceOf,
} from "../values/segment.ts";
import type { ClosedForm } from "./closed-forms.ts";

/** One term of a carried variable. */
export interface CarriedVariableTerm extends LoopCarriedTerm {
  /** Equals `before` wherever that is a term of a value: the terms that a value does not use are blank. */
  readonly normal: Term;
  /** Parts of one variable have the same owner. */
  readonly owner: object;
}

/** The course of each part. Neither they nor `exit` have other carried variables. */
export function defineRecurrence(
  segment: ArraySegment,
  parts: readonly CarriedVariableTerm[],
  exit: Term,
): ClosedForm[] {
  const subject = new SymbolicLoop(iterationSpaceOf(segment), exit, parts).subject("fold");
  const terms = [...subject.terms, ...parts.map(({ normal }) => normal)];
  const symbols = defineSymbols({ ...subject, terms }, (declare, parameters) =>
    new Recurrence({ segment, parts, exit }, declare, parameters).introduce(),
  );
  noteSolverDifficulty("loop", symbols[0]!.of());
  return parts.map((_, i) => ({
    atEnd: symbols[i]!.of(),
    atExit: symbols[i]!.of(),
    during: symbols[parts.length + i]!.of(...binderVariablesOf(segment)),
  }));
}

interface Given {
  readonly segment: ArraySegment;
  readonly parts: readonly CarriedVariableTerm[];
  readonly exit: Term;
}

/** The loop over all items, or over those before some item. */
interface Stage {
  /** The variables that stand for that item. */
  readonly place: readonly Term[];
  readonly items: ArraySegment;
  readonly loop: SymbolicLoop;
  readonly symbols: readonly DefinedSymbol[];
  readonly values: readonly Term[];
}

/** What a variable may keep below or above its first value: a number, or the length of a sequence. */
const gaugeOf = (term: Term): Term | undefined =>
  term.sort === "Int" ? term : findSequenceTheory(term)?.length(term);

class Recurrence {
  readonly #given: Given;
  readonly #declare: DeclareSymbol;
  readonly #parameters: readonly Term[];
  readonly #binders: readonly Term[];
  readonly #before: readonly Term[];
  readonly #after: readonly Term[];
  readonly #initial: readonly Term[];
  readonly #goesOn: Term;

  constructor(given: Given, declare: DeclareSymbol, parameters: readonly Term[]) {
    const { segment, parts, exit } = given;
    this.#given = given;
    this.#declare = declare;
    this.#parameters = parameters;
    this.#binders = binderVariablesOf(segment);
    this.#before = parts.map((part) => part.before);
    this.#after = parts.map((part) => part.after);
    this.#initial = parts.map((part) => part.initial);
    this.#goesOn = and(segment.guard, not(exit));
  }

  introduce(): DefinedSymbol[] {
    const place = this.#binders.map(({ sort }) => freshVariable(sort));
    const whole = this.#stage([]);
    const partial = this.#stage(place);
    const inner = this.#stage(place);
    const { segment, exit } = this.#given;
    const exits = and(segment.guard, this.#with(partial, exit));
    const first = firstItemSubstitution({ ...segment, guard: exits });
    const isAtExit = tuplesEqual(
      whole.values,
      partial.values.map(makeSubstitution(place, this.#binders.map(first))),
    );
    for (const { symbol } of partial.symbols)
      symbol.state(this.#always(whole, implies(first(exits), isAtExit)));
    for (const stage of [whole, partial]) {
      const hasExited = first(and(exits, stage.items.guard));
      const isPassed = or(not(hasExited), lexicographicallyLess(segment.order, segment.order.map(first)));
      const facts = and(this.#always(stage, this.#ofVariables(stage)), ...this.#ofItems(stage));
      // One symbol has the lemmas, and its facts are those of the others too.
      for (const { symbol } of stage.symbols) symbol.state(facts);
      stage.symbols[0]!.symbol.lemmas.push(
        {
          goal: this.#absorbs(),
          fact: this.#always(stage, this.#isSettled(stage, isPassed)),
          otherwise: and(
            this.#always(stage, or(hasExited, this.#unfolded(stage, stage === whole ? partial : inner))),
            stage === whole ? TRUE : this.#always(stage, tuplesEqual(partial.values, inner.values)),
          ),
        },
        ...this.#bounds(stage),
      );
    }
    return [...whole.symbols, ...partial.symbols];
  }

  #stage(place: readonly Term[]): Stage {
    const { segment, parts, exit } = this.#given;
    const isEarlier = () =>
      lexicographicallyLess(segment.order, segment.order.map(makeSubstitution(this.#binders, place)));
    const items = place.length === 0 ? segment : { ...segment, guard: and(segment.guard, isEarlier()) };
    const loop = new SymbolicLoop(iterationSpaceOf(items), exit, parts);
    const symbols = this.#before.map(({ sort }, i) =>
      this.#symbol({ place, loop }, sort, (run) => run.finals[i]!),
    );
    return { place, items, loop, symbols, values: symbols.map((one) => one.of(...place)) };
  }

  /** A function of the variables `place`, which `meaning` takes from the run of a loop. */
  #symbol(
    { place, loop }: Pick<Stage, "place" | "loop">,
    sort: Sort,
    meaning: (run: ConcreteLoopRun, world: TermEvaluator) => ConcreteDatum,
  ): DefinedSymbol {
    return this.#declare(
      sort,
      (world, ...given) => world.with(place, given, () => meaning(loop.run(world), world)),
      place.map((one) => one.sort),
    );
  }

  /** A term with the values that the variables have before the item that the binders stand for. */
  #with({ symbols }: Stage, term: Term): Term {
    const values = symbols.map((one) => one.of(...this.#binders));
    return makeSubstitution(this.#before, values)(term);
  }

  #always({ place, values }: Stage, fact: Term): Term {
    const triggers = values.map((term) => [term]);
    return forall([...this.#parameters, ...place], fact, triggers);
  }

  /** Where all variables together come from, and each by itself. */
  #ofVariables(stage: Stage): Term {
    const { parts } = this.#given;
    const variables = [...new Set(parts.map(({ owner }) => owner))].map((owner) =>
      parts.filter((part) => part.owner === owner),
    );
    const ofVariables = [parts, ...(variables.length > 1 ? variables : [])].map((chosen) =>
      this.#origin(stage, (terms) => terms.filter((_, i) => chosen.includes(parts[i]!))),
    );
    return and(...ofVariables);
  }

  /** Where each item of a sequence comes from. */
  #ofItems(stage: Stage): Term[] {
    return stage.values.flatMap((sequence, i) => {
      const theory = findSequenceTheory(sequence);
      const position = freshVariable("Int");
      if (theory === undefined || theory.sorts.length === 0) return [];
      const isThere = (whole: Term): Term => isInSpan(position, { low: ZERO, high: theory.length(whole) });
      const place = [...stage.place, position];
      const origin = this.#origin({ ...stage, place }, (terms) => [
        isThere(terms[i]!),
        ...theory.at(terms[i]!, position),
      ]);
      const triggers = theory.at(sequence, position).map((term) => [term]);
      return [forall([...this.#parameters, ...place], origin, triggers)];
    });
  }

  /** That what `pick` shows of the values is as at first, or what some iteration has made of something else. */
  #origin(stage: Stage, pick: (terms: readonly Term[]) => Term[]): Term {
    const own = stage.loop.variables;
    const before = pick(this.#before);
    const after = pick(this.#after);
    const lastChange = ({ iterations, hasExited }: ConcreteLoopRun, world: TermEvaluator) => {
      const keyFor = (terms: readonly Term[]): string => tupleKey(terms.map((term) => world.value(term)));
      return (hasExited ? iterations.slice(0, -1) : iterations).findLast((data) =>
        world.with(own, data, () => keyFor(before) !== keyFor(after)),
      );
    };
    const witnesses = own.map(({ sort }, i) =>
      this.#symbol(stage, sort, (run, world) => lastChange(run, world)?.[i] ?? defaultDatumOfSort(sort)).of(
        ...stage.place,
      ),
    );
    const at = makeSubstitution(own, witnesses);
    const isNormal = this.#given.parts.map((part) => equals(part.before, part.normal));
    const values = pick(stage.values);
    const isMade = and(
      at(and(stage.items.guard, this.#goesOn, ...isNormal)),
      tuplesEqual(values, after.map(at)),
      not(tuplesEqual(values, before.map(at))),
    );
    return or(tuplesEqual(values, pick(this.#initial)), isMade);
  }

  /** That an item neither exits nor changes anything. */
  get #isStable(): Term {
    const isSame = this.#after.map(
      (term, i) => findSequenceTheory(term)?.isSame(term, this.#before[i]!) ?? equals(term, this.#before[i]!),
    );
    return and(not(this.#given.exit), ...isSame);
  }

  /** That no passed item changes the values. The solver has nothing to match an item by that only an equation picks, so it gets that too. */
  #isSettled({ items, values }: Stage, isPassed: Term): Term {
    const isSettled = implies(and(items.guard, isPassed), this.#isStable);
    const known = [...this.#parameters, ...this.#binders, ...this.#before];
    const picked = subterms([isSettled])
      .filter(
        (term) =>
          term.operator === "=" &&
          term.mentions(this.#before) &&
          term.free.every((one) => known.includes(one)),
      )
      .map((equation) => eliminateVariables(this.#binders, equation))
      .flatMap(({ left, replace }) => (left.length === 0 ? [replace(isSettled)] : []));
    return makeSubstitution(this.#before, values)(and(forall(this.#binders, isSettled), ...picked));
  }

  #absorbs(): Term {
    const { guard, order } = this.#given.segment;
    const others = this.#binders.map(({ sort }) => freshVariable(sort));
    const other = makeSubstitution(this.#binders, others);
    const next = makeSubstitution(this.#before, this.#after);
    const stays = other(this.#isStable);
    const isPassed = and(other(guard), lexicographicallyLess(order.map(other), order), stays);
    return forall(
      [...this.#parameters, ...this.#binders, ...this.#before, ...others],
      implies(this.#goesOn, and(next(this.#isStable), implies(isPassed, next(stays)))),
    );
  }

  /** The values, by those of `earlier` before the last item. The solver does not unfold these, or it would go on for ever. */
  #unfolded({ place, values }: Stage, earlier: Stage): Term {
    const { segment } = this.#given;
    const some = place.length === 0 ? segment : segmentItemsBefore(segment, place);
    const last = lastItemSubstitution(some);
    const made = this.#after.map((term, i) =>
      ite(last(some.guard), last(this.#with(earlier, term)), this.#initial[i]!),
    );
    const isItem = place.length === 0 ? TRUE : makeSubstitution(this.#binders, place)(segment.guard);
    return implies(isItem, tuplesEqual(values, made));
  }

  /** What no iteration lowers or raises stays on that side of its first value. */
  #bounds(stage: Stage): Lemma[] {
    return this.#given.parts.flatMap((part, i) => {
      const [before, after, initial, value] = [part.before, part.after, part.initial, stage.values[i]!].map(
        gaugeOf,
      );
      if (before === undefined) return [];
      return [atMost, (a: Term, b: Term) => atMost(b, a)].map((ordered) => ({
        goal: forall(
          [...this.#parameters, ...this.#binders, ...this.#before],
          implies(this.#goesOn, ordered(before, after!)),
        ),
        fact: this.#always(stage, ordered(initial!, value!)),
      }));
    });
  }
}
