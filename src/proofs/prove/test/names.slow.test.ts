import { expect, test } from "vitest";
import { and, equals, not, tuplesEqual } from "../logic/formulas.ts";
import { exists } from "../logic/quantifiers.ts";
import { freshConstant, freshVariable, literal, type Term } from "../logic/term.ts";
import { PLAIN_STRATEGY } from "../solver/strategies.ts";
import { executeSymbolically } from "../values/execution.ts";
import { concatenateAsString } from "../values/texts.ts";
import { withQueries } from "./fixtures/solver.ts";

const [ours, theirs] = ["a", "b"].map((name) => [freshConstant(name, "Int"), freshConstant(name, "Int")]) as [
  Term[],
  Term[],
];

const nameOf = ([first, second]: readonly Term[], between: string): Term =>
  executeSymbolically(false, () => concatenateAsString([literal("u("), first, literal(between), second]))
    .result as Term;

const isImpossible = (condition: Term): Promise<boolean> =>
  withQueries(async (queries) => (await queries.ask([condition], PLAIN_STRATEGY)).outcome === "unsat");

test.for([
  [".", true],
  ["-", true],
  ["", false],
  ["0", false],
] as const)(
  "two numbers with %j between them are known to make different names: %s",
  async ([between, isKnown]) => {
    const clash = and(equals(nameOf(ours, between), nameOf(theirs, between)), not(tuplesEqual(ours, theirs)));
    expect(await isImpossible(clash)).toBe(isKnown);
  },
);

test("the numbers in a constant name are known", async () => {
  const isNamed = equals(nameOf(ours, "."), literal("u(12.-3"));
  const isSame = tuplesEqual(ours, [12, -3].map(literal));
  expect(await isImpossible(and(isNamed, not(isSame)))).toBe(true);
  expect(await isImpossible(and(isNamed, isSame))).toBe(false);
});

test("a search for a name among all names needs no quantifier", () => {
  const any = [freshVariable("Int"), freshVariable("Int")];
  expect(exists(any, equals(nameOf(any, "."), freshConstant("sought", "Name"))).height).toBe(0);
});
