/** Numbers that only the check of the translation evaluates. The solver knows nothing of them. */

import { FunctionSymbol, type Term } from "./term.ts";

export const evaluationOnlyTerm = (terms: readonly Term[], compute: (numbers: number[]) => number): Term =>
  new FunctionSymbol(
    "count",
    terms.map(() => "Int"),
    "Int",
    (_, ...given) => compute(given as number[]),
  ).of(...terms);

export const evaluationOnlyProduct = (factors: readonly Term[]): Term =>
  evaluationOnlyTerm(factors, (numbers) => numbers.reduce((a, b) => a * b, 1));
