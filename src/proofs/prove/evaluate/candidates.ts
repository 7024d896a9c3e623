/**
 * Finds the values that a quantifier has to try. Variables range over infinite sorts, but the formulas of a model guard each: by
 * an interval, by a set of the state, or by an equation. Every range here contains all solutions, so evaluation stays exact.
 */

import type { ConcreteDatum } from "../logic/data.ts";
import type { FunctionSymbol } from "../logic/term.ts";
import { spendOneWorkStep, spendWorkSteps } from "../logic/work.ts";
import { type TermNode, withBindings } from "./node.ts";
import {
  EMPTY_RANGE,
  FULL_RANGE,
  rangeIntersection,
  rangeOfDistinctValues,
  rangeSize,
  rangeUnion,
  rangeValueAt,
  type ValueRange,
} from "./ranges.ts";

export interface TermNodeEvaluator {
  /** The node must be closed. */
  evaluate(node: TermNode): ConcreteDatum;
  apply(symbol: FunctionSymbol, given: ConcreteDatum[]): ConcreteDatum;
  /** See `Support`. */
  supportOf(
    symbol: FunctionSymbol,
    known: readonly (ConcreteDatum | undefined)[],
  ): readonly ConcreteDatum[][] | undefined;
}

/** Trying so few values is quicker than narrowing them further. */
const FEW = 4;

/** An open variable and its range. */
export interface UnassignedVariable {
  readonly variable: TermNode;
  readonly range: ValueRange;
}

/** The open variable that has few values for which a formula can have the `wanted` value, or else the fewest. */
export function narrowestVariable(
  evaluator: TermNodeEvaluator,
  open: readonly TermNode[],
  formula: TermNode,
  wanted: boolean,
): UnassignedVariable {
  let best: UnassignedVariable | undefined;
  for (let i = 0; i < open.length; i++) {
    const variable = open[i]!;
    const range =
      variable.term.sort === "Bool" ? [false, true] : new Candidates(evaluator, variable).of(formula, wanted);
    if (best === undefined || rangeSize(range) < rangeSize(best.range)) best = { variable, range };
    if (rangeSize(range) <= 4 * FEW) break;
  }
  return best!;
}

/** An integer term as `factor * variable + offset`. */
interface Line {
  readonly factor: number;
  readonly offset: number;
}

/** The value that a term has wherever the variable lies outside a finite range. */
interface Usual {
  readonly datum: ConcreteDatum;
  readonly except: ValueRange;
}

/** The candidates for one variable, whatever values the other open variables get. */
class Candidates {
  readonly #evaluator: TermNodeEvaluator;
  /** The variable whose values are sought. It may also be a function of an open variable. */
  readonly #variable: TermNode;

  constructor(evaluator: TermNodeEvaluator, variable: TermNode) {
    this.#evaluator = evaluator;
    this.#variable = variable;
  }

  /** Contains every value with which a formula can be `wanted`. */
  of(node: TermNode, wanted: boolean): ValueRange {
    spendOneWorkStep();
    if (node.isClosed) return this.#evaluator.evaluate(node) === wanted ? FULL_RANGE : EMPTY_RANGE;
    if (!node.free.includes(this.#variable.free[0]!)) return FULL_RANGE;
    const { 0: first, 1: second, 2: third } = node.operands as [TermNode, TermNode, TermNode];
    switch (node.operator) {
      case "not":
        return this.of(first, !wanted);
      case "and":
        return wanted ? this.#ofAll(node.operands) : this.#ofAnyFalse(node.operands);
      case "ite":
        return rangeUnion(
          this.#ofBoth(first, true, second, wanted),
          this.#ofBoth(first, false, third, wanted),
        );
      case "forall":
        return wanted ? FULL_RANGE : this.#ofCounterexamples(node.bound, first);
      case "apply":
        return wanted ? this.#ofSupport(node) : FULL_RANGE;
      default:
        if (first.term.sort !== "Bool") return this.#ofComparison(node, wanted);
        return rangeUnion(
          this.#ofBoth(first, true, second, wanted),
          this.#ofBoth(first, false, second, !wanted),
        );
    }
  }

  #ofAll(conjuncts: readonly TermNode[]): ValueRange {
    let range = FULL_RANGE;
    for (let i = 0; i < conjuncts.length && rangeSize(range) > FEW; i++)
      range = rangeIntersection(range, this.of(conjuncts[i]!, true));
    return range === FULL_RANGE && this.#variable.term.sort === "Name" ? this.#ofTemplate(conjuncts) : range;
  }

  /** In `0 <= number(x) < n and x = text(number(x))`, the candidates for `x` are the texts of those for its numbers. */
  #ofTemplate(conjuncts: readonly TermNode[]): ValueRange {
    const isOwnNumber = ({ term, free }: TermNode): boolean =>
      term.sort === "Int" && free.length === 1 && free[0] === this.#variable;
    const made = conjuncts
      .filter(({ operator, operands }) => operator === "=" && operands.includes(this.#variable))
      .flatMap(({ operands }) => operands)
      .find(({ operator, operands }) => operator === "apply" && operands.every(isOwnNumber));
    if (made === undefined) return FULL_RANGE;
    let tuples: ConcreteDatum[][] = [[]];
    for (const number of made.operands) {
      const range = new Candidates(this.#evaluator, number).#ofAll(conjuncts);
      if (rangeSize(range) === Infinity) return FULL_RANGE;
      spendWorkSteps(tuples.length * rangeSize(range));
      const values = Array.from({ length: rangeSize(range) }, (_, i) => rangeValueAt(range, i));
      tuples = tuples.flatMap((tuple) => values.map((value) => [...tuple, value]));
    }
    return rangeOfDistinctValues(tuples.map((tuple) => this.#evaluator.apply(made.symbol!, tuple)));
  }

  #ofAnyFalse(conjuncts: readonly TermNode[]): ValueRange {
    let range = EMPTY_RANGE;
    for (let i = 0; i < conjuncts.length && range !== FULL_RANGE; i++)
      range = rangeUnion(range, this.of(conjuncts[i]!, false));
    return range;
  }

  #ofBoth(one: TermNode, isOne: boolean, other: TermNode, isOther: boolean): ValueRange {
    const range = this.of(one, isOne);
    return rangeSize(range) <= FEW ? range : rangeIntersection(range, this.of(other, isOther));
  }

  /** In `exists i. … and x = f(i)`, the candidates for `x` are found by trying each `i`. */
  #ofCounterexamples(bound: readonly TermNode[], body: TermNode): ValueRange {
    const split = (open: readonly TermNode[]): ValueRange => {
      const direct = this.of(body, false);
      if (rangeSize(direct) < Infinity || open.length === 0) return direct;
      const { variable, range } = narrowestVariable(this.#evaluator, open, body, false);
      if (rangeSize(range) === Infinity) return direct;
      const others = open.filter((one) => one !== variable);
      let all = EMPTY_RANGE;
      for (let i = 0; i < rangeSize(range) && all !== FULL_RANGE; i++)
        all = rangeUnion(
          all,
          withBindings([variable], [rangeValueAt(range, i)], () => split(others)),
        );
      return all;
    };
    return withBindings(bound, [], () => split(bound));
  }

  /** Where a symbol is neither false nor 0. */
  #ofSupport({ symbol, operands }: TermNode): ValueRange {
    const known = operands.map((one) => (one.isClosed ? this.#evaluator.evaluate(one) : undefined));
    const lines = operands.map((one) => this.#lineOf(one));
    const at = lines.findIndex((line) => line !== undefined && line.factor !== 0);
    const tuples = at < 0 ? undefined : this.#evaluator.supportOf(symbol!, known);
    if (tuples === undefined) return FULL_RANGE;
    if (operands[at] === this.#variable) return rangeOfDistinctValues(tuples.map((tuple) => tuple[at]!));
    const { factor, offset } = lines[at]!;
    return rangeOfDistinctValues(
      tuples.map((tuple) => ((tuple[at] as number) - offset) / factor).filter(Number.isInteger),
    );
  }

  #ofComparison({ operator, operands }: TermNode, wanted: boolean): ValueRange {
    const left = operands[0]!;
    const right = operands[1]!;
    if (left.term.sort !== "Int") {
      const other = left === this.#variable ? right : right === this.#variable ? left : undefined;
      return wanted && other?.isClosed ? [this.#evaluator.evaluate(other)] : FULL_RANGE;
    }
    const a = this.#lineOf(left);
    const b = this.#lineOf(right);
    if (a === undefined || b === undefined) {
      const one = this.#usualOf(left);
      const other = this.#usualOf(right);
      if (one === undefined || other === undefined) return FULL_RANGE;
      const holds = operator === "=" ? one.datum === other.datum : one.datum <= other.datum;
      return holds === wanted ? FULL_RANGE : rangeUnion(one.except, other.except);
    }
    const factor = a.factor - b.factor;
    const limit = b.offset - a.offset;
    if (factor === 0) return FULL_RANGE;
    if (operator === "=")
      return !wanted ? FULL_RANGE : limit % factor === 0 ? [limit / factor + 0] : EMPTY_RANGE;
    return wanted ? atMost(factor, limit) : atMost(-factor, -limit - 1);
  }

  #lineOf(node: TermNode): Line | undefined {
    if (node === this.#variable) return { factor: 1, offset: 0 };
    if (node.isClosed) return { factor: 0, offset: this.#evaluator.evaluate(node) as number };
    if (node.operator !== "sum") return undefined;
    const { operands, factors } = node;
    let factor = 0;
    let offset = node.offset;
    for (let i = 0; i < operands.length; i++) {
      const operand = operands[i]!;
      if (operand === this.#variable) factor += factors[i]!;
      else if (operand.isClosed) offset += factors[i]! * (this.#evaluator.evaluate(operand) as number);
      else return undefined;
    }
    return { factor, offset };
  }

  /** For the count of a bag, which is 0 but for a few elements. */
  #usualOf(node: TermNode): Usual | undefined {
    if (node.isClosed) return { datum: this.#evaluator.evaluate(node), except: EMPTY_RANGE };
    if (node.operator === "apply") return finite(0, this.#ofSupport(node));
    if (node.operator === "sum") {
      let datum = node.offset;
      let except = EMPTY_RANGE;
      for (const [i, operand] of node.operands.entries()) {
        const part = this.#usualOf(operand);
        if (part === undefined) return undefined;
        datum += node.factors[i]! * (part.datum as number);
        except = rangeUnion(except, part.except);
      }
      return { datum, except };
    }
    if (node.operator !== "ite") return undefined;
    const [condition, yes, no] = node.operands as [TermNode, TermNode, TermNode];
    const test = finite(false, this.of(condition, true)) ?? finite(true, this.of(condition, false));
    const side = test && this.#usualOf(test.datum ? yes : no);
    if (side !== undefined) return { datum: side.datum, except: rangeUnion(test!.except, side.except) };
    const [one, other] = [this.#usualOf(yes), this.#usualOf(no)];
    return one && one.datum === other?.datum
      ? finite(one.datum, rangeUnion(one.except, other.except))
      : undefined;
  }
}

const finite = (datum: ConcreteDatum, except: ValueRange): Usual | undefined =>
  rangeSize(except) < Infinity ? { datum, except } : undefined;

/** The solutions of `factor * x <= limit`. */
const atMost = (factor: number, limit: number): ValueRange =>
  factor > 0
    ? { low: -Infinity, high: Math.floor(limit / factor) + 0 }
    : { low: Math.ceil(limit / factor) + 0, high: Infinity };
