/** Turns the prover's terms and values at a small size into wires. */

import { cartesianProduct } from "../../../base/cartesian-product.ts";
import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Literal } from "../../prove/logic/data.ts";
import { instantiateForall } from "../../prove/logic/quantifiers.ts";
import { type FunctionSymbol, literal, type Term } from "../../prove/logic/term.ts";
import { refuseToProve } from "../../prove/values/execution.ts";
import { isIterableObject } from "../../prove/values/list.ts";
import { SymbolicRecord } from "../../prove/values/record.ts";
import { type NonUnionValue, SymbolicObject, unionCasesOf, type Value } from "../../prove/values/value.ts";
import type { Primitive } from "../language/expression.ts";
import {
  booleanWiresByValue,
  type Circuit,
  constantWiresByValue,
  FALSE_WIRE,
  notWire,
  TRUE_WIRE,
  type Wire,
  type WiresByValue,
} from "./circuit.ts";

/** Plain data, in which each part depends on wires. */
export type CircuitEncodedValue = WiresByValue<
  Primitive | CircuitEncodedItems | ReadonlyMap<string, CircuitEncodedValue>
>;

/** The elements of an array, a set or a list. */
export type CircuitEncodedItems = readonly { readonly when: Wire; readonly item: CircuitEncodedValue }[];

/** What stands for the values of a number that has too many to list, such as the place of a choice. */
const ANY_NUMBER = Array.from({ length: 128 }, (_, i) => i);
const MAX_INDICES = 8;

export class TermCircuitEncoder {
  readonly #circuit: Circuit;
  readonly #wires = new Map<Term, Wire>();
  readonly #cases = new Map<Term, WiresByValue<Literal>>();
  readonly #cells = new Map<FunctionSymbol, Map<string, WiresByValue<Literal>>>();

  constructor(circuit: Circuit) {
    this.#circuit = circuit;
  }

  /** @throws Unprovable if it is not written out, as the other methods do */
  wireOf(term: Term): Wire {
    return getOrCreate(this.#wires, term, () => this.#wire(term));
  }

  /** Must run within an execution.  @param value has no drafts */
  dataOf(value: Value): CircuitEncodedValue {
    const circuit = this.#circuit;
    const cases = circuit.merged(
      unionCasesOf(value).map(({ when, value }) => [value, this.wireOf(when)] as const),
    );
    return circuit.flatMap(cases, (single) => this.#dataOf(single));
  }

  #dataOf(single: NonUnionValue): CircuitEncodedValue {
    if (single instanceof SymbolicRecord)
      return constantWiresByValue(
        new Map(single.entries().map(([name, field]) => [name, this.dataOf(field)])),
      );
    if (!(single instanceof SymbolicObject))
      return single ? this.#casesOf(single) : constantWiresByValue(single);
    const segments = isIterableObject(single) ? single.items().segments : undefined;
    if (segments === undefined || segments.some(({ binders }) => binders.length > 0))
      return refuseToProve("this size is too large to be written out");
    // An array whose indices begin above 0 has gaps before them.
    const present = segments.filter(({ item }) => item !== undefined);
    return constantWiresByValue(
      present.map(({ when, item }) => ({ when: this.wireOf(when), item: this.dataOf(item) })),
    );
  }

  #casesOf(term: Term): WiresByValue<Literal> {
    return term.sort === "Bool"
      ? booleanWiresByValue(this.wireOf(term))
      : getOrCreate(this.#cases, term, () => this.#value(term));
  }

  #wire(term: Term): Wire {
    const circuit = this.#circuit;
    const { operator, operands } = term;
    const related = (test: (a: Literal, b: Literal) => boolean): Wire =>
      circuit.related(this.#casesOf(operands[0]!), this.#casesOf(operands[1]!), test);
    if (operator === "not") return notWire(this.wireOf(operands[0]!));
    if (operator === "and") return circuit.and(operands.map((operand) => this.wireOf(operand)));
    if (operator === "forall") return circuit.and(instancesOf(term).map((one) => this.wireOf(one)));
    if (operator === "=") return related((a, b) => a === b);
    if (operator === "<=") return related((a, b) => a <= b);
    return this.#value(term).get(true) ?? FALSE_WIRE;
  }

  #value({ operator, operands, details: { value, factors, symbol } }: Term): WiresByValue<Literal> {
    const circuit = this.#circuit;
    const all = operands.map((operand) => this.#casesOf(operand));
    const combined = (
      a: WiresByValue<Literal>,
      b: WiresByValue<Literal>,
      code: (x: number, y: number) => number,
    ): WiresByValue<Literal> =>
      circuit.flatMap(a, (x) => circuit.map(b, (y) => code(x as number, y as number)));
    switch (operator) {
      case "ite":
        return circuit.flatMap(all[0]!, (isFirst) => all[isFirst ? 1 : 2]!);
      case "sum":
        return all.reduce(
          (sum, part, i) => combined(sum, part, (x, y) => x + factors![i]! * y),
          constantWiresByValue(value!),
        );
      case "div":
        return combined(all[0]!, all[1]!, (x, y) => Math.floor(x / y));
      case "mod":
        return combined(all[0]!, all[1]!, (x, y) => ((x % y) + y) % y);
      case "apply": {
        const at = (keys: readonly Literal[]): WiresByValue<Literal> =>
          keys.length === all.length
            ? this.#cell(symbol!, keys)
            : circuit.flatMap(all[keys.length]!, (key) => at([...keys, key]));
        return at([]);
      }
      default:
        return constantWiresByValue(value!);
    }
  }

  #cell(symbol: FunctionSymbol, keys: readonly Literal[]): WiresByValue<Literal> {
    const circuit = this.#circuit;
    const isNew = !this.#cells.has(symbol);
    const cells = getOrCreate(this.#cells, symbol, () => new Map());
    const values =
      symbol.range === "Bool" ? [false, true] : (symbol.values?.map((one) => one.literal!) ?? ANY_NUMBER);
    const cell = getOrCreate(cells, JSON.stringify(keys), () => circuit.choice([...new Set(values)]));
    for (const { term, level } of isNew ? symbol.facts : []) {
      const fact = level === 0 ? this.wireOf(term) : TRUE_WIRE;
      if (fact !== TRUE_WIRE) circuit.facts.push(fact);
    }
    return cell;
  }
}

/**
 * At a small size, only a hazard has a quantifier: that some index of an array was written, say. Indices are small numbers. One
 * that is missed costs no more than a counterexample, which the prover then finds.
 */
function instancesOf(quantifier: Term): Term[] {
  const bound = quantifier.details.bound!;
  if (bound.length > 2 || bound.some(({ sort }) => sort !== "Int")) return [];
  const tuples = cartesianProduct(bound.map(() => ANY_NUMBER.slice(0, MAX_INDICES)));
  return tuples.map((tuple) => instantiateForall(quantifier, (_, i) => literal(tuple[i]!)).body);
}
