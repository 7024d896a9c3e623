import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { Circuit, notWire } from "../solver/circuit.ts";
import { CircuitQuery } from "../solver/circuit-query.ts";
import { SatSolver } from "../solver/sat.ts";

const VARIABLES = 10;

const literals = (length: { minLength: number; maxLength: number }) =>
  fc.uniqueArray(fc.nat(2 * VARIABLES - 1), { ...length, selector: (literal) => literal >> 1 });

function isSatisfiable(clauses: readonly (readonly number[])[]): boolean {
  const isTrue = (bits: number, literal: number): boolean => ((bits >> (literal >> 1)) & 1) !== (literal & 1);
  for (let bits = 0; bits < 2 ** VARIABLES; bits++)
    if (clauses.every((clause) => clause.some((literal) => isTrue(bits, literal)))) return true;
  return false;
}

function solverFor(variables: number): SatSolver {
  const solver = new SatSolver();
  for (let i = 0; i < variables; i++) solver.newLiteral();
  return solver;
}

describe("the SAT solver", () => {
  test("agrees with enumeration while clauses are added, and its solutions and cores are right", async () => {
    const clauses = fc.array(literals({ minLength: 2, maxLength: 4 }), { minLength: 5, maxLength: 20 });
    const rounds = fc.array(fc.tuple(clauses, literals({ minLength: 0, maxLength: 4 })), { minLength: 4 });
    await fc.assert(
      fc.property(rounds, (all) => {
        const solver = solverFor(VARIABLES);
        const added = [] as number[][];
        for (const [more, assumptions] of all) {
          for (const clause of more) solver.add(clause);
          added.push(...more);
          const answer = solver.solve(assumptions, Infinity);
          const units = (answer === "sat" ? assumptions : [...solver.core]).map((literal) => [literal]);
          expect(assumptions).toEqual(expect.arrayContaining(units.flat()));
          if (answer === "unsat") expect(isSatisfiable([...added, ...units])).toBe(false);
          else
            expect([...added, ...units].every((clause) => clause.some((one) => solver.isTrue(one)))).toBe(
              true,
            );
        }
      }),
    );
  });

  test("gives up at its limit of conflicts, and with a higher one refutes seven pigeons in six holes", () => {
    const pigeons = [0, 1, 2, 3, 4, 5, 6];
    const holes = [0, 1, 2, 3, 4, 5];
    const solver = solverFor(pigeons.length * holes.length);
    const sits = (pigeon: number, hole: number): number => 2 * (pigeon * holes.length + hole);
    for (const pigeon of pigeons) {
      solver.add(holes.map((hole) => sits(pigeon, hole)));
      for (const other of pigeons.slice(0, pigeon))
        for (const hole of holes) solver.add([sits(pigeon, hole) ^ 1, sits(other, hole) ^ 1]);
    }
    expect([solver.solve([], 10), solver.solve([], Infinity)]).toEqual(["unknown", "unsat"]);
  });
});

describe("a question about a circuit", () => {
  test.for([5, 40])(
    "defaults to the first of %i values, counts true inputs, and gives an unsat core",
    (length) => {
      const circuit = new Circuit();
      const values = Array.from({ length }, (_, i) => i);
      const [free, counted] = [circuit.choice(values), circuit.choice(values)];
      const inputs = values.slice(0, 4).map(() => circuit.input());
      const question = new CircuitQuery(
        circuit,
        circuit.related(counted, circuit.count(inputs), (a, b) => a === b),
        [],
      );
      expect(question.ask([counted.get(3)!], Infinity)).toBe("sat");
      expect([free.get(0)!, ...inputs].map((wire) => question.isOn(wire))).toEqual([
        true,
        false,
        true,
        true,
        true,
      ]);
      expect(question.ask([free.get(1)!, counted.get(4)!, notWire(inputs[0]!)], Infinity)).toBe("unsat");
      expect([free.get(1)!, counted.get(4)!].map((wire) => question.isInCore(wire))).toEqual([false, true]);
    },
  );
});
