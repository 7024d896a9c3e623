/** Evaluates expressions in a state that depends on wires. The prover's interpreter could, but takes a hundred times as long. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import { quantifierBodyWithTagTest } from "../language/code.ts";
import {
  type ClauseExpression,
  type ComparisonOperator,
  domainValues,
  type Primitive,
  type Quantifier,
  STATE_VARIABLE,
  subexpressions,
} from "../language/expression.ts";
import {
  booleanWiresByValue,
  type Circuit,
  constantWiresByValue,
  FALSE_WIRE,
  notWire,
  TRUE_WIRE,
  type Wire,
} from "./circuit.ts";
import type { CircuitEncodedItems, CircuitEncodedValue } from "./term-wires.ts";

export interface CircuitEncodedState {
  readonly data: CircuitEncodedValue;
  hint(name: string, given: readonly Primitive[]): CircuitEncodedValue;
  /** The replay of the branch up to a position; `undefined` outside the tree. */
  replayTo(round: number, index: number): CircuitEncodedValue;
}

const COMPARISONS: { readonly [By in ComparisonOperator]: (a: unknown, b: unknown) => boolean } = {
  "===": (a, b) => a === b,
  "!==": (a, b) => a !== b,
  "<": (a, b) => (a as number) < (b as number),
  "<=": (a, b) => (a as number) <= (b as number),
  ">": (a, b) => (a as number) > (b as number),
  ">=": (a, b) => (a as number) >= (b as number),
};

const NOTHING: CircuitEncodedValue = constantWiresByValue(undefined);
const noMemo = (): Memo => ({});

/** The values of an expression. Each level of branches is for one of its variables. */
interface Memo {
  data?: CircuitEncodedValue;
  branches?: Map<unknown, Memo>;
}

export function wireOfClause(
  clause: ClauseExpression,
  circuit: Circuit,
  state: CircuitEncodedState,
  bounds: Assignments,
): Wire {
  return new Evaluation(circuit, state, bounds).wireOf(clause);
}

class Evaluation {
  readonly #circuit: Circuit;
  readonly #state: CircuitEncodedState;
  readonly #bounds: Assignments;
  /** For each variable, its value and what identifies that. */
  readonly #bindings = new Map<
    ClauseExpression,
    { readonly data: CircuitEncodedValue; readonly key: unknown }
  >();
  readonly #known = new Map<
    ClauseExpression,
    { readonly variables: ClauseExpression[]; readonly root: Memo }
  >();

  constructor(circuit: Circuit, state: CircuitEncodedState, bounds: Assignments) {
    this.#circuit = circuit;
    this.#state = state;
    this.#bounds = bounds;
  }

  wireOf(test: ClauseExpression): Wire {
    if (test.kind === "not") return notWire(this.wireOf(test.of));
    if (test.kind !== "and" && test.kind !== "or") return this.#dataOf(test).get(true) ?? FALSE_WIRE;
    const wires = [] as Wire[];
    const decisive = test.kind === "and" ? FALSE_WIRE : TRUE_WIRE;
    for (const part of test.parts) {
      wires.push(this.wireOf(part));
      if (wires.at(-1) === decisive) return decisive;
    }
    return this.#circuit[test.kind](wires);
  }

  #dataOf(expression: ClauseExpression): CircuitEncodedValue {
    const { variables, root } = getOrCreate(this.#known, expression, () => ({
      variables: [...new Set(subexpressions(expression))].filter((part) => this.#bindings.has(part)),
      root: {},
    }));
    let memo: Memo = root;
    for (const variable of variables) {
      memo.branches ??= new Map();
      memo = getOrCreate(memo.branches, this.#bindings.get(variable)!.key, noMemo);
    }
    memo.data ??= this.#compute(expression);
    return memo.data;
  }

  #compute(expression: ClauseExpression): CircuitEncodedValue {
    const circuit = this.#circuit;
    switch (expression.kind) {
      case "variable":
        return expression === STATE_VARIABLE ? this.#state.data : this.#bindings.get(expression)!.data;
      case "constant":
        return constantWiresByValue(expression.value);
      case "field":
        return circuit.flatMap(
          this.#dataOf(expression.of),
          (of) => (of instanceof Map && of.get(expression.name)) || NOTHING,
        );
      case "element":
        return circuit.flatMap(this.#dataOf(expression.index), (index) =>
          this.#itemAt(this.#itemsOf(expression.of), (index as number) - expression.low),
        );
      case "values":
        return this.#dataOf(expression.of);
      case "size":
        return circuit.count(this.#itemsOf(expression.of).map(({ when }) => when));
      case "default":
        return circuit.map(this.#dataOf(expression.of), (value) => value ?? expression.value);
      case "formula":
        return circuit.map(expression.of ? this.#dataOf(expression.of) : NOTHING, (value) =>
          expression.formula.at(this.#bounds, value as number),
        );
      case "hint":
        return this.#hint(expression, []);
      case "matches": {
        const [rounds, indices, content] = expression.given.map((part) => this.#dataOf(part));
        return circuit.flatMap(rounds!, (round) =>
          circuit.flatMap(indices!, (index) =>
            booleanWiresByValue(
              this.#areSame(content!, this.#state.replayTo(round as number, index as number)),
            ),
          ),
        );
      }
      case "compare":
        return booleanWiresByValue(
          circuit.related(
            this.#dataOf(expression.left),
            this.#dataOf(expression.right),
            COMPARISONS[expression.by],
          ),
        );
      case "not":
      case "and":
      case "or":
        return booleanWiresByValue(this.wireOf(expression));
      default:
        return this.#quantified(expression);
    }
  }

  #areSame(some: CircuitEncodedValue, others: CircuitEncodedValue): Wire {
    const circuit = this.#circuit;
    const areSame = (a: unknown, b: unknown): Wire => {
      if (a instanceof Map && b instanceof Map && a.size === b.size)
        return circuit.and([...a].map(([name, field]) => this.#areSame(field, b.get(name) ?? NOTHING)));
      if (!Array.isArray(a) || !Array.isArray(b)) return a === b ? TRUE_WIRE : FALSE_WIRE;
      const longer = a.length > b.length ? a : b;
      return circuit.and(longer.map((_, i) => this.#areSame(this.#itemAt(a, i), this.#itemAt(b, i))));
    };
    return circuit.or(
      [...some].flatMap(([a, one]) =>
        [...others].map(([b, other]) => circuit.both(one, circuit.both(other, areSame(a, b)))),
      ),
    );
  }

  #hint(call: ClauseExpression & { kind: "hint" }, given: readonly Primitive[]): CircuitEncodedValue {
    const next = call.given[given.length];
    if (next === undefined) return this.#state.hint(call.name, given);
    return this.#circuit.flatMap(this.#dataOf(next), (value) =>
      this.#hint(call, [...given, value as Primitive]),
    );
  }

  #quantified(quantifier: Quantifier): CircuitEncodedValue {
    const circuit = this.#circuit;
    const { kind, binder } = quantifier;
    const body = quantifierBodyWithTagTest(quantifier);
    const { variable, over, position } = binder;
    const items =
      over.kind === "domain"
        ? domainValues(over, this.#bounds).map((value) => ({
            when: TRUE_WIRE,
            item: constantWiresByValue(value),
          }))
        : this.#itemsOf(over);
    const wires = items.map(({ when, item }, i) => {
      this.#bind(variable, item);
      if (position) this.#bind(position, this.#positionOf(items, i));
      const passes = this.wireOf(body);
      return circuit.both(when, kind === "every" ? notWire(passes) : passes);
    });
    this.#bindings.delete(variable);
    if (kind === "count") return circuit.count(wires);
    return booleanWiresByValue(kind === "every" ? notWire(circuit.or(wires)) : circuit.or(wires));
  }

  #bind(variable: ClauseExpression, data: CircuitEncodedValue): void {
    this.#bindings.set(variable, { data, key: data.size === 1 ? data.keys().next().value : data });
  }

  #itemsOf(expression: ClauseExpression): CircuitEncodedItems {
    return [...this.#dataOf(expression)].flatMap(([items, wire]) =>
      Array.isArray(items)
        ? (items as CircuitEncodedItems).map(({ when, item }) => ({
            when: this.#circuit.both(wire, when),
            item,
          }))
        : [],
    );
  }

  #positionOf(items: CircuitEncodedItems, at: number): CircuitEncodedValue {
    return this.#circuit.count(items.slice(0, at).map(({ when }) => when));
  }

  #itemAt(items: CircuitEncodedItems, position: number): CircuitEncodedValue {
    if (items.every(({ when }) => when === TRUE_WIRE)) return items[position]?.item ?? NOTHING;
    const circuit = this.#circuit;
    const cases = items.map(
      ({ when, item }, i) =>
        [item, circuit.both(when, this.#positionOf(items, i).get(position) ?? FALSE_WIRE)] as const,
    );
    const none = notWire(circuit.or(cases.map(([, wire]) => wire)));
    return circuit.flatMap(circuit.merged([...cases, [NOTHING, none]]), (item) => item);
  }
}
