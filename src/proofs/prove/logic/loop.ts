/** A loop over a family of items, as terms. Running it gives their meaning to the symbols that summarize it. */

import { type ConcreteDatum, compareNumberTuples } from "./data.ts";
import type { SymbolDefinitionKey } from "./definitions.ts";
import {
  FALSE,
  FunctionSymbol,
  freeVariablesIn,
  literal,
  type Sort,
  type Term,
  type TermEvaluator,
} from "./term.ts";
import { TooMuchWork, UnboundedWork } from "./work.ts";

/** One item for each value of the binders that satisfies the guard, in the lexicographic order of some terms. */
export interface IterationSpace {
  readonly binders: readonly Term[];
  readonly guard: Term;
  readonly order: readonly Term[];
}

/** By sort, values that no list of a compared state has. */
const FAR: { readonly [sort: Sort]: readonly ConcreteDatum[] } = {
  Int: [1_000_000_007, -1_000_000_007],
  Name: ["\0far"],
};

/** The values of the binders, in any order.  @throws TooMuchWork, which is Unbounded if they have no end */
export function enumerateBinderValues(
  world: TermEvaluator,
  binders: readonly Term[],
  guard: Term,
): ConcreteDatum[][] {
  const reaches = (binder: Term, value: ConcreteDatum): boolean => {
    const others = binders.filter((one) => one !== binder);
    return world.with([binder], [value], () => world.solutions(others, guard, 1).length > 0);
  };
  const isEndless = (binder: Term): boolean =>
    (FAR[binder.sort] ?? []).some((value) => reaches(binder, value));
  try {
    return world.solutions(binders, guard);
  } catch (error) {
    throw error instanceof TooMuchWork && binders.some(isEndless) ? new UnboundedWork() : error;
  }
}

/** The values of the binders, in order. */
export function orderedBinderValues(
  world: TermEvaluator,
  { binders, guard, order }: IterationSpace,
): ConcreteDatum[][] {
  const rankOf = (item: ConcreteDatum[]): number[] =>
    world.with(binders, item, () => order.map((term) => world.value(term) as number));
  return enumerateBinderValues(world, binders, guard)
    .map((item) => ({ item, rank: rankOf(item) }))
    .sort((a, b) => compareNumberTuples(a.rank, b.rank))
    .map(({ item }) => item);
}

/** A term that each iteration hands on to the next. */
export interface LoopCarriedTerm {
  /** The variable that stands for it before an iteration. */
  readonly before: Term;
  readonly after: Term;
  readonly initial: Term;
}

export interface ConcreteLoopRun {
  /** For each iteration, the values of the loop's variables. The last is the one that exits, if any does. */
  readonly iterations: readonly (readonly ConcreteDatum[])[];
  readonly hasExited: boolean;
  /** The handed terms at the end, or before the iteration that exits. */
  readonly finals: readonly ConcreteDatum[];
}

export class SymbolicLoop {
  readonly family: IterationSpace;
  /** Whether an iteration ends the loop. */
  readonly exit: Term;
  readonly handed: readonly LoopCarriedTerm[];
  /** The binders, and then the variables of the handed terms. */
  readonly variables: readonly Term[];
  /** All that a run depends on. */
  readonly #terms: readonly Term[];
  readonly #parameters: readonly Term[];

  constructor(family: IterationSpace, exit = FALSE, handed: readonly LoopCarriedTerm[] = []) {
    this.family = family;
    this.exit = exit;
    this.handed = handed;
    this.variables = [...family.binders, ...handed.map(({ before }) => before)];
    const steps = handed.flatMap(({ after, initial }) => [after, initial]);
    this.#terms = [literal(handed.length), family.guard, exit, ...steps, ...family.order];
    this.#parameters = freeVariablesIn(this.#terms).filter((one) => !this.variables.includes(one));
  }

  /** For a definition that depends on how the loop runs. */
  subject(name: string): SymbolDefinitionKey {
    return { name, terms: this.#terms, own: this.variables };
  }

  /**
   * A term of which the solver knows nothing.
   * @param further variables of the loop on which it depends too. They have their values when `meaning` runs
   */
  unknown(
    name: string,
    sort: Sort,
    meaning: (run: ConcreteLoopRun, world: TermEvaluator) => ConcreteDatum,
    further: readonly Term[] = [],
  ): Term {
    const all = [...this.#parameters, ...further];
    const domain = all.map((one) => one.sort);
    return new FunctionSymbol(name, domain, sort, (world, ...given) =>
      world.with(all, given, () => meaning(this.run(world), world)),
    ).of(...all);
  }

  /** Whether a condition on its variables holds in some iteration. The solver knows nothing of this term. */
  ever(condition: Term): Term {
    const holdsIn = (world: TermEvaluator) => (data: readonly ConcreteDatum[]) =>
      world.with(this.variables, data, () => world.value(condition));
    const further = condition.free.filter((one) => ![...this.variables, ...this.#parameters].includes(one));
    return this.unknown("ever", "Bool", ({ iterations }, world) => iterations.some(holdsIn(world)), further);
  }

  run(world: TermEvaluator): ConcreteLoopRun {
    return world.remember(this, this.#parameters, () => {
      const iterations: ConcreteDatum[][] = [];
      let finals = this.handed.map(({ initial }) => world.value(initial));
      for (const item of orderedBinderValues(world, this.family)) {
        iterations.push([...item, ...finals]);
        const next = world.with(this.variables, iterations.at(-1)!, () =>
          world.value(this.exit) ? undefined : this.handed.map(({ after }) => world.value(after)),
        );
        if (next === undefined) return { iterations, hasExited: true, finals };
        finals = next;
      }
      return { iterations, hasExited: false, finals };
    });
  }
}
