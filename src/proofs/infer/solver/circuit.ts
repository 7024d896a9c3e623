/** Boolean circuits of `and` and `not`. A *wire* is twice the number of a gate or an input, and one more for its negation. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { spendOneWorkStep } from "../../prove/logic/work.ts";

export type Wire = number;

export const TRUE_WIRE = 0;
export const FALSE_WIRE = 1;

export const notWire = (wire: Wire): Wire => wire ^ 1;

/** The values that something can have, each with the wire that says so. At most one wire is on. */
export type WiresByValue<T> = ReadonlyMap<T, Wire>;

export const constantWiresByValue = <T>(value: T): WiresByValue<T> => new Map([[value, TRUE_WIRE]]);

export const booleanWiresByValue = (wire: Wire): WiresByValue<boolean> =>
  new Map([[true, wire] as const, [false, notWire(wire)] as const].filter(([, when]) => when !== FALSE_WIRE));

export class Circuit {
  /** The operands of each gate; `undefined` for an input. */
  readonly operands: (readonly Wire[] | undefined)[] = [[]];
  /** What is true of all inputs. */
  readonly facts: Wire[] = [];
  /** The wires that are on where the inputs have their first values. */
  readonly defaults: Wire[] = [];
  readonly #gates = new Map<number | string, Wire>();

  /** A new input, which is off by default. */
  input(): Wire {
    const wire = this.#add(undefined);
    this.defaults.push(notWire(wire));
    return wire;
  }

  /** New inputs that choose one of some values, by default the first. */
  choice<T>(values: readonly T[]): WiresByValue<T> {
    if (values.length > MAX_FLAGS) return this.#binaryChoice(values);
    const others = values.slice(1).map(() => this.input());
    for (const [i, one] of others.entries())
      for (const other of others.slice(0, i)) this.facts.push(notWire(this.both(one, other)));
    const wires = [notWire(this.or(others)), ...others];
    return new Map(values.map((value, i) => [value, wires[i]!]));
  }

  #binaryChoice<T>(values: readonly T[]): WiresByValue<T> {
    let wires = [TRUE_WIRE];
    while (wires.length < values.length) {
      const bit = this.input();
      wires = wires.flatMap((wire) => [this.both(wire, notWire(bit)), this.both(wire, bit)]);
    }
    this.facts.push(notWire(this.or(wires.slice(values.length))));
    return new Map(values.map((value, i) => [value, wires[i]!]));
  }

  both(a: Wire, b: Wire): Wire {
    if (a > b) return this.both(b, a);
    if (a === TRUE_WIRE || a === b) return b;
    if (a === FALSE_WIRE || a === notWire(b)) return FALSE_WIRE;
    return getOrCreate(this.#gates, a * WIRES + b, () => this.#add([a, b]));
  }

  and(wires: readonly Wire[]): Wire {
    if (wires.includes(FALSE_WIRE)) return FALSE_WIRE;
    const open = [...new Set(wires)].filter((wire) => wire !== TRUE_WIRE).sort((a, b) => a - b);
    if (open.length <= 2) return this.both(open[0] ?? TRUE_WIRE, open[1] ?? TRUE_WIRE);
    if (open.some((wire, i) => open[i + 1] === notWire(wire))) return FALSE_WIRE;
    return getOrCreate(this.#gates, open.join(), () => this.#add(open));
  }

  or(wires: readonly Wire[]): Wire {
    return notWire(this.and(wires.map(notWire)));
  }

  /** One case for each value among some that exclude each other, and of which one applies. */
  merged<T>(cases: readonly (readonly [T, Wire])[]): WiresByValue<T> {
    const wires = new Map<T, Wire[]>();
    for (const [value, wire] of cases)
      if (wire !== FALSE_WIRE) getOrCreate(wires, value, () => []).push(wire);
    return new Map([...wires].map(([value, own]) => [value, wires.size === 1 ? TRUE_WIRE : this.or(own)]));
  }

  map<A, B>(cases: WiresByValue<A>, code: (value: A) => B): WiresByValue<B> {
    return this.merged([...cases].map(([value, wire]) => [code(value), wire]));
  }

  flatMap<A, B>(cases: WiresByValue<A>, code: (value: A) => WiresByValue<B>): WiresByValue<B> {
    const all: [B, Wire][] = [];
    for (const [value, wire] of cases)
      for (const [result, own] of code(value)) all.push([result, this.both(wire, own)]);
    return this.merged(all);
  }

  /** That the values of two things pass a test. */
  related<A, B>(some: WiresByValue<A>, others: WiresByValue<B>, test: (a: A, b: B) => boolean): Wire {
    const wires: Wire[] = [];
    for (const [a, wire] of some) {
      const passing = [...others].flatMap(([b, own]) => (test(a, b) ? own : []));
      wires.push(this.both(wire, passing.length === others.size ? TRUE_WIRE : this.or(passing)));
    }
    return this.or(wires);
  }

  /** How many of some wires are on. */
  count(wires: readonly Wire[]): WiresByValue<number> {
    let atLeast = [TRUE_WIRE];
    for (const wire of wires.filter((one) => one !== FALSE_WIRE)) {
      const before = atLeast;
      atLeast = [...before, FALSE_WIRE].map((own, i) =>
        i === 0 ? TRUE_WIRE : this.or([own, this.both(before[i - 1]!, wire)]),
      );
    }
    return this.merged(atLeast.map((own, i) => [i, this.both(own, notWire(atLeast[i + 1] ?? FALSE_WIRE))]));
  }

  #add(operands: readonly Wire[] | undefined): Wire {
    spendOneWorkStep();
    return 2 * (this.operands.push(operands) - 1);
  }
}

/** Up to so many values get an input each, which lets the solver infer more than bits do. */
const MAX_FLAGS = 16;
/** More than a circuit has. */
const WIRES = 2 ** 26;
