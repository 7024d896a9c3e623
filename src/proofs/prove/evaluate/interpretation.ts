/**
 * Evaluates terms exactly, at concrete bounds and in a concrete state. It shares no code with the simplification of terms, so
 * it can check that. It never rounds, but throws `InexactNumber`.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { type ConcreteDatum, defaultDatumOfSort, isSameDatum, tupleKey } from "../logic/data.ts";
import { requireSafeInteger } from "../logic/sums.ts";
import type { FunctionSymbol, Sort, Term, TermEvaluator } from "../logic/term.ts";
import { spendOneWorkStep, TooMuchWork } from "../logic/work.ts";
import { narrowestVariable, type TermNodeEvaluator } from "./candidates.ts";
import { type TermNode, termNodeOf, withBindings } from "./node.ts";
import { rangeSize, rangeValueAt } from "./ranges.ts";

/** The values of a symbol that has no meaning of its own. */
export interface UninterpretedFunctionTable {
  at(given: readonly ConcreteDatum[]): ConcreteDatum;
  /** For a set or a bag: the arguments at which it is neither false nor 0. */
  readonly support?: readonly ConcreteDatum[][] | undefined;
}

/** A symbol may be defined by recursion. This many nested terms fill about half of the call stack. */
const MAX_DEPTH = 600;

let epochs = 0;

/** The values that were computed since some symbols last changed. */
class Epoch {
  readonly number = ++epochs;
  readonly results = new Map<object, Map<string, unknown>>();
}

export class Interpretation implements TermEvaluator, TermNodeEvaluator {
  /** The values of each sort that defined symbols have had. */
  readonly seen = new Map<Sort, ConcreteDatum[]>();
  readonly #tables = new Map<FunctionSymbol, UninterpretedFunctionTable>();
  readonly #chosen = new Map<FunctionSymbol, ConcreteDatum>();
  /** Many steps are tried from one state, so what depends on no choice is kept apart. */
  #ofState = new Epoch();
  #ofChoice = new Epoch();
  /** How often a value was used that depends on a choice. */
  #uses = 0;
  /** How many nested terms are being computed. */
  #depth = 0;

  assign(symbol: FunctionSymbol, table: UninterpretedFunctionTable): void {
    this.#tables.set(symbol, table);
    this.#ofState = new Epoch();
    this.#ofChoice = new Epoch();
  }

  /** Gives values to some constants, such as the parameters of a step. */
  choose(constants: readonly Term[], data: readonly ConcreteDatum[]): void {
    for (const [i, { details }] of constants.entries()) this.#chosen.set(details.symbol!, data[i]!);
    this.#ofChoice = new Epoch();
  }

  value(term: Term): ConcreteDatum {
    return this.evaluate(termNodeOf(term));
  }

  holds(formula: Term): boolean {
    return this.value(formula) === true;
  }

  with<T>(variables: readonly Term[], data: readonly ConcreteDatum[], code: () => T): T {
    return withBindings(variables.map(termNodeOf), data, code);
  }

  solutions(variables: readonly Term[], condition: Term, most = Infinity): ConcreteDatum[][] {
    const open = variables.map(termNodeOf);
    const found: ConcreteDatum[][] = [];
    const isEnough = (): boolean => found.push(open.map(({ datum }) => datum!)) >= most;
    withBindings(open, [], () => this.#search(open, termNodeOf(condition), true, isEnough));
    return found;
  }

  remember<T>(owner: object, variables: readonly Term[], compute: () => T): T {
    return this.#once(owner, tupleKey(variables.map((one) => this.value(one))), compute);
  }

  supportOf(
    symbol: FunctionSymbol,
    known: readonly (ConcreteDatum | undefined)[],
  ): readonly ConcreteDatum[][] | undefined {
    const fits = (tuple: readonly ConcreteDatum[]): boolean => {
      spendOneWorkStep();
      for (let i = 0; i < known.length; i++)
        if (known[i] !== undefined && !isSameDatum(known[i]!, tuple[i]!)) return false;
      return true;
    };
    return (this.#tables.get(symbol)?.support ?? symbol.support?.(this, known))?.filter(fits);
  }

  evaluate(node: TermNode): ConcreteDatum {
    const { operator, free, context } = node;
    if (operator === "literal" || operator === "variable") {
      if (node.datum === undefined) throw new Error("a formula has a free variable");
      return node.datum;
    }
    const isOfChoice = node.epoch === this.#ofChoice.number;
    let isKnown = isOfChoice || node.epoch === this.#ofState.number;
    for (let i = 0; isKnown && i < free.length; i++) isKnown = free[i]!.datum === context[i];
    if (isKnown) {
      if (isOfChoice) this.#uses++;
      return node.datum!;
    }
    spendOneWorkStep();
    const uses = this.#uses;
    this.#depth++;
    try {
      node.datum = this.#compute(node);
    } finally {
      this.#depth--;
    }
    node.epoch = (uses === this.#uses ? this.#ofState : this.#ofChoice).number;
    for (let i = 0; i < free.length; i++) context[i] = free[i]!.datum;
    return node.datum;
  }

  #compute(node: TermNode): ConcreteDatum {
    const { operator, operands } = node;
    const first = operands[0]!;
    switch (operator) {
      case "not":
        return !this.evaluate(first);
      case "and":
        for (let i = 0; i < operands.length; i++) if (!this.evaluate(operands[i]!)) return false;
        return true;
      case "ite":
        return this.evaluate(operands[this.evaluate(first) ? 1 : 2]!);
      case "=":
        return isSameDatum(this.evaluate(first), this.evaluate(operands[1]!));
      case "<=":
        return this.evaluate(first) <= this.evaluate(operands[1]!);
      case "sum": {
        let total = node.offset;
        for (let i = 0; i < operands.length; i++)
          total = requireSafeInteger(
            total + requireSafeInteger(node.factors[i]! * (this.evaluate(operands[i]!) as number)),
          );
        return total + 0;
      }
      case "div":
      case "mod": {
        const top = this.evaluate(first) as number;
        const divisor = operands[1]!.datum as number;
        const quotient = Math.floor(top / divisor);
        return operator === "div" ? quotient : top - requireSafeInteger(quotient * divisor);
      }
      case "forall":
        return !this.#hasCounterexample(node);
      default: {
        const given: ConcreteDatum[] = [];
        for (let i = 0; i < operands.length; i++) given.push(this.evaluate(operands[i]!));
        return this.apply(node.symbol!, given);
      }
    }
  }

  #hasCounterexample({ bound, operands }: TermNode): boolean {
    return withBindings(bound, [], () => this.#search(bound, operands[0]!, false));
  }

  apply(symbol: FunctionSymbol, given: ConcreteDatum[]): ConcreteDatum {
    const { meaning, isDefined, range } = symbol;
    if (meaning === undefined) {
      const table = this.#tables.get(symbol);
      if (table !== undefined) return table.at(given);
      if (!this.#chosen.has(symbol)) throw new Error(`the symbol ${symbol.name} has no meaning`);
      this.#uses++;
      return this.#chosen.get(symbol)!;
    }
    if (!isDefined) return meaning(this, ...given);
    return this.#once(symbol, tupleKey(given), () => {
      if (this.#depth > MAX_DEPTH) throw new TooMuchWork();
      const datum = meaning(this, ...given);
      getOrCreate(this.seen, range, () => []).push(datum);
      return datum;
    });
  }

  #once<T>(owner: object, key: string, compute: () => T): T {
    const ofState = this.#ofState.results.get(owner)?.get(key);
    if (ofState !== undefined) return ofState as T;
    const ofChoice = this.#ofChoice.results.get(owner)?.get(key);
    if (ofChoice !== undefined) {
      this.#uses++;
      return ofChoice as T;
    }
    const uses = this.#uses;
    const result = compute();
    const { results } = uses === this.#uses ? this.#ofState : this.#ofChoice;
    getOrCreate(results, owner, () => new Map<string, unknown>()).set(key, result);
    return result;
  }

  /**
   * Gives values to open variables until a formula is `wanted` and `isEnough` answers true. Without that, any one solution is.
   * @throws TooMuchWork if there are infinitely many values to try
   */
  #search(open: readonly TermNode[], formula: TermNode, wanted: boolean, isEnough?: () => boolean): boolean {
    if (open.length === 0) return this.evaluate(formula) === wanted && (isEnough?.() ?? true);
    const { variable, range } = narrowestVariable(this, open, formula, wanted);
    const others = open.filter((one) => one !== variable);
    const count = rangeSize(range);
    try {
      if (count === Infinity) {
        // A variable that the formula does not depend on here may have any value.
        variable.datum = defaultDatumOfSort(variable.term.sort);
        if (this.#search(others, formula, wanted, isEnough)) return true;
        throw new TooMuchWork();
      }
      for (let i = 0; i < count; i++) {
        spendOneWorkStep();
        variable.datum = rangeValueAt(range, i);
        if (this.#search(others, formula, wanted, isEnough)) return true;
      }
      return false;
    } finally {
      variable.datum = undefined;
    }
  }
}
