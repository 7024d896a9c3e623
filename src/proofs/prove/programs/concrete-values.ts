/** Computes the concrete values that terms and symbolic values stand for, once their symbols have meanings. */
import { getOrCreate } from "../../../base/get-or-create.ts";
import {
  emptyMap,
  type MapValue,
  mapValueWithEntry,
  unsetValue,
  type Value,
} from "../../../systems/language/compile/values.ts";
import type { Literal } from "../logic/data.ts";
import type { FunctionSymbol, Sort, Term } from "../logic/term.ts";
import { rebuildWithComponents, type ValueShape } from "./formulas/shape.ts";
import { type SymbolicValue, symbolicConstant } from "./formulas/symbolic.ts";

/** What terms mean. Finitely many values stand in for all. */
export interface FiniteInterpretation {
  apply(symbol: FunctionSymbol, given: readonly Literal[]): Literal;
  valuesOf(sort: Sort): Iterable<Literal>;
  /** Among these are all keys of the maps whose keys have this shape. */
  keysOf(shape: ValueShape): readonly Value[];
}

export class ConcreteEvaluator {
  readonly #world: FiniteInterpretation;
  readonly #closed = new Map<Term, Literal>();
  readonly #variables = new Map<Term, Literal>();

  constructor(world: FiniteInterpretation) {
    this.#world = world;
  }

  holds(formula: Term): boolean {
    return this.literal(formula) === true;
  }

  number(term: Term): number {
    return this.literal(term) as number;
  }

  literal(term: Term): Literal {
    return term.free.length === 0
      ? getOrCreate(this.#closed, term, () => this.#compute(term))
      : this.#compute(term);
  }

  /** `unset` if no case applies. */
  value(symbolic: SymbolicValue): Value {
    const one = [...symbolic.values()].find(({ when }) => this.holds(when));
    if (one === undefined) return unsetValue;
    const { example, parts, scalar, map } = one;
    if (scalar) return this.literal(scalar);
    if (!map)
      return rebuildWithComponents(
        example,
        parts.map((part) => this.value(part)),
      );
    return this.#world.keysOf(map.keys).reduce((whole, key) => {
      const own = symbolicConstant(key);
      return this.holds(map.has(own))
        ? mapValueWithEntry(whole as MapValue, key, this.value(map.get(own)))
        : whole;
    }, emptyMap);
  }

  #compute(term: Term): Literal {
    const { operator, operands, details } = term;
    const [first, second, third] = operands as [Term, Term, Term];
    switch (operator) {
      case "literal":
        return term.literal!;
      case "variable":
        return this.#variables.get(term)!;
      case "apply":
        return this.#world.apply(
          details.symbol!,
          operands.map((operand) => this.literal(operand)),
        );
      case "not":
        return !this.holds(first);
      case "and":
        return operands.every((operand) => this.holds(operand));
      case "ite":
        return this.literal(this.holds(first) ? second : third);
      case "=":
        return this.literal(first) === this.literal(second);
      case "<=":
        return this.number(first) <= this.number(second);
      case "sum":
        return operands.reduce(
          (total, one, i) => total + details.factors![i]! * this.number(one),
          details.value as number,
        );
      case "div":
        return Math.floor(this.number(first) / this.number(second));
      case "mod":
        return (
          this.number(first) - this.number(second) * Math.floor(this.number(first) / this.number(second))
        );
      case "forall":
        return this.#holdsForAll(details.bound!, first);
    }
  }

  #holdsForAll([unknown, ...others]: readonly Term[], body: Term): boolean {
    if (unknown === undefined) return this.holds(body);
    const outer = this.#variables.get(unknown);
    const holds = [...this.#world.valuesOf(unknown.sort)].every((value) => {
      this.#variables.set(unknown, value);
      return this.#holdsForAll(others, body);
    });
    this.#variables.set(unknown, outer!);
    return holds;
  }
}
