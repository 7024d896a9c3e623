/** A series of related questions about a circuit. The solver gets only the gates that they need. */

import type { Random } from "../../explore/steps/random.ts";
import { type Circuit, not, type Wire } from "./circuit.ts";
import { type Answer, SatSolver } from "./sat.ts";

/** The conflicts that may be spent on making a solution simple. */
const SIMPLIFYING = 300;
/** One in so many. */
const VARIED_INPUTS = 5;

export class Question {
  readonly #circuit: Circuit;
  readonly #solver = new SatSolver();
  readonly #literals = new Map<number, number>();
  /** The wires whose literals imply that they are on. */
  readonly #defined = new Set<Wire>();
  #facts = 0;
  #solution = new Map<number, boolean>();

  constructor(circuit: Circuit) {
    this.#circuit = circuit;
  }

  /** Makes a wire be on in all questions. */
  require(wire: Wire): void {
    const operands = this.#circuit.operands[wire >> 1];
    if (operands === undefined) this.#solver.add([this.#literal(wire)]);
    else if (wire % 2 === 0) for (const operand of operands) this.require(operand);
    else this.#solver.add(operands.map((operand) => this.#literal(not(operand))));
  }

  /** Whether some wires can be on together. A solution has as many inputs at their defaults as is easily possible. */
  ask(wires: readonly Wire[], conflicts: number): Answer {
    const { facts } = this.#circuit;
    while (this.#facts < facts.length) this.require(facts[this.#facts++]!);
    const answer = this.#solve(wires, conflicts);
    if (answer === "sat") this.#solve(wires, SIMPLIFYING, (wire) => wire);
    return answer;
  }

  /** After `sat`: looks for another solution, in which some inputs are not at their defaults.  @returns whether it has one */
  vary(wires: readonly Wire[], random: Random): boolean {
    return (
      this.#solve(wires, SIMPLIFYING, (wire) => (random.oneIn(VARIED_INPUTS) ? not(wire) : wire)) === "sat"
    );
  }

  /** @param wish gives the wire that should be on, for the default of an input */
  #solve(wires: readonly Wire[], conflicts: number, wish?: (wire: Wire) => Wire): Answer {
    const assumptions = wires.map((wire) => this.#literal(wire));
    const inputs = this.#circuit.defaults.filter((wire) => this.#literals.has(wire >> 1));
    const answer = this.#solver.solve(
      assumptions,
      conflicts,
      wish && inputs.map((wire) => this.#named(wish(wire))),
    );
    if (answer === "sat")
      this.#solution = new Map(inputs.map((wire) => [wire >> 1, !this.#solver.isTrue(this.#named(wire))]));
    return answer;
  }

  /** After `unsat`: whether this wire was needed for that. */
  isInCore(wire: Wire): boolean {
    return this.#solver.core.has(this.#literal(wire));
  }

  /** After `sat`: the value of any wire. */
  isOn(wire: Wire): boolean {
    const gate = wire >> 1;
    let value = this.#solution.get(gate);
    if (value === undefined) {
      value = this.#circuit.operands[gate]?.every((operand) => this.isOn(operand)) ?? false;
      this.#solution.set(gate, value);
    }
    return value === (wire % 2 === 0);
  }

  /** A literal that implies a wire. The converse is not needed, so a gate that is used one way only has half its clauses. */
  #literal(root: Wire): number {
    const open = [root];
    for (let wire = open.pop(); wire !== undefined; wire = open.pop()) {
      const operands = this.#circuit.operands[wire >> 1];
      if (operands === undefined || this.#defined.has(wire)) continue;
      this.#defined.add(wire);
      const parts = wire % 2 === 0 ? operands : operands.map(not);
      const [unless, literals] = [this.#named(wire) ^ 1, parts.map((part) => this.#named(part))];
      if (wire % 2 === 0) for (const literal of literals) this.#solver.add([unless, literal]);
      else this.#solver.add([unless, ...literals]);
      for (const part of parts) open.push(part);
    }
    return this.#named(root);
  }

  #named(wire: Wire): number {
    let literal = this.#literals.get(wire >> 1);
    if (literal === undefined) {
      literal = this.#solver.newLiteral();
      this.#literals.set(wire >> 1, literal);
    }
    return literal ^ (wire & 1);
  }
}
