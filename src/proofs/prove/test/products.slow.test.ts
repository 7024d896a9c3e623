import { expect, test } from "vitest";
import { atMost, lessThan } from "../logic/formulas.ts";
import { plus } from "../logic/sums.ts";
import { freshConstant, type Term, ZERO } from "../logic/term.ts";
import { PLAIN_STRATEGY } from "../solver/strategies.ts";
import { executeSymbolically } from "../values/execution.ts";
import { multiplyTerms } from "../values/numbers.ts";
import { withQueries } from "./fixtures/solver.ts";

test("the solver knows that a product grows with either factor, unless the other is negative", () =>
  withQueries(async (queries) => {
    const [less, more, factor] = ["less", "more", "factor"].map((name) => freshConstant(name, "Int")) as [
      Term,
      Term,
      Term,
    ];
    for (const of of [(one: Term) => multiplyTerms(one, factor), (one: Term) => multiplyTerms(factor, one)]) {
      const { result: fallsShort } = executeSymbolically(false, () =>
        lessThan(of(more), plus(of(less), factor)),
      );
      const outcomeWith = async (sign: Term) =>
        (await queries.ask([lessThan(less, more), sign, fallsShort], PLAIN_STRATEGY)).outcome;
      expect(await outcomeWith(atMost(ZERO, factor))).toBe("unsat");
      expect(await outcomeWith(lessThan(factor, ZERO))).not.toBe("unsat");
    }
  }));
