/** A series of related questions about a circuit. The solver gets only the gates that they need. */

import { type Circuit, notWire, type Wire } from "./circuit.ts";
import { type SatAnswer, SatSolver } from "./sat.ts";

/** The conflicts that may be spent on a better solution. */
const APPROACHING = 300;

export class CircuitQuery {
  readonly #circuit: Circuit;
  readonly #givens: readonly Wire[];
  readonly #solver = new SatSolver();
  readonly #literals = new Map<number, number>();
  /** The wires whose literals imply that they are on. */
  readonly #defined = new Set<Wire>();
  #facts = 0;
  #solution = new Map<number, boolean>();

  /** @param sought must be on in each solution.  @param givens must too, but the solver gets one only if it has to */
  constructor(circuit: Circuit, sought: Wire, givens: readonly Wire[]) {
    this.#circuit = circuit;
    this.#givens = givens;
    this.#require(sought);
  }

  /** Makes a wire be on in all questions. */
  #require(wire: Wire): void {
    const operands = this.#circuit.operands[wire >> 1];
    if (operands === undefined) this.#solver.add([this.#literal(wire)]);
    else if (wire % 2 === 0) for (const operand of operands) this.#require(operand);
    else this.#solver.add(operands.map((operand) => this.#literal(notWire(operand))));
  }

  /** Whether some wires can be on together. A solution has as many inputs at their defaults as is easily possible. */
  ask(wires: readonly Wire[], conflicts: number): SatAnswer {
    const { facts } = this.#circuit;
    while (this.#facts < facts.length) this.#require(facts[this.#facts++]!);
    const answer = this.#solve(wires, conflicts);
    if (answer !== "sat") return answer;
    this.approach(wires, []);
    const broken = this.#givens.find((wire) => !this.isOn(wire));
    if (broken === undefined) return answer;
    this.#require(broken);
    return this.ask(wires, conflicts);
  }

  /** After `sat`: looks for a solution in which many of the `wishes` are on, the first above all.  @returns whether it has one */
  approach(wires: readonly Wire[], wishes: readonly Wire[]): boolean {
    return this.#solve(wires, APPROACHING, wishes) === "sat";
  }

  /** @param wishes if they are given, the defaults of the inputs follow them */
  #solve(wires: readonly Wire[], conflicts: number, wishes?: readonly Wire[]): SatAnswer {
    const assumptions = wires.map((wire) => this.#literal(wire));
    const wished = wishes?.map((wire) => this.#literal(wire));
    const inputs = this.#circuit.defaults.filter((wire) => this.#literals.has(wire >> 1));
    const answer = this.#solver.solve(
      assumptions,
      conflicts,
      wished?.concat(inputs.map((wire) => this.#named(wire))),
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
      const parts = wire % 2 === 0 ? operands : operands.map(notWire);
      const unless = this.#named(wire) ^ 1;
      const literals = parts.map((part) => this.#named(part));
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
