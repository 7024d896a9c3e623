/** Atoms about the records that stand for a position in the ADO's tree, such as `{ ballot, index, value }`. */

import { type ClauseExpression, comparisonExpression, joinExpressions } from "./expression.ts";
import type { ParametricType } from "./forms.ts";
import { compileFormulaOverBounds } from "./formulas.ts";
import type { InferenceVocabulary } from "./signature.ts";
import type { BooleanTerm, RecordTerm } from "./terms.ts";

interface Position {
  readonly round: ClauseExpression;
  readonly index: ClauseExpression;
  /** The fields that may hold what the branch gives. */
  readonly contents: readonly ClauseExpression[];
  readonly isFar: boolean | undefined;
}

/** The index in a protocol whose rounds have one method each. */
const ONLY_INDEX = compileFormulaOverBounds("Math.min($, 1)", []);

export function adoPositionAtoms(
  signature: InferenceVocabulary,
  records: readonly RecordTerm[],
): BooleanTerm[] {
  const pairs = indexedAdoPositionsIn(signature, records);
  return [
    ...positionsIn(signature, records).flatMap(({ round, index, contents, isFar }) =>
      isFar
        ? []
        : contents.map(
            (content): BooleanTerm => ({ test: { kind: "matches", given: [round, index, content] } }),
          ),
    ),
    ...pairs.flatMap((a) =>
      pairs.flatMap((b) =>
        a === b || (a.isFar && b.isFar) ? [] : { test: adoPositionAtMost(a, b), isFar: a.isFar || b.isFar },
      ),
    ),
  ];
}

export const adoPositionAtMost = (a: Position, b: Position): ClauseExpression =>
  joinExpressions("or", [
    comparisonExpression(a.round, "<", b.round),
    joinExpressions("and", [
      comparisonExpression(a.round, "===", b.round),
      comparisonExpression(a.index, "<=", b.index),
    ]),
  ]);

/** Where rounds have one method each, their order says all. */
export const indexedAdoPositionsIn = (
  signature: InferenceVocabulary,
  records: readonly RecordTerm[],
): Position[] => (signature.hasIndices ? positionsIn(signature, records) : []);

function positionsIn(signature: InferenceVocabulary, records: readonly RecordTerm[]): Position[] {
  const isContent = (form: ParametricType): boolean =>
    form.kind === "number"
      ? !signature.isNode(form) && !signature.isRound(form) && !signature.isIndex(form)
      : form.kind === "name" || form.kind === "option" || (form.kind === "list" && form.isValue);
  return records.flatMap(({ expression: of, form: { fields }, isFar }) => {
    const where = (test: (form: ParametricType) => boolean): ClauseExpression[] =>
      fields.flatMap(([name, form]) => (test(form) ? { kind: "field", of, name, isOptional: false } : []));
    return where((form) => signature.isRound(form)).flatMap((round) => {
      const indices: ClauseExpression[] = signature.hasIndices
        ? where((form) => signature.isIndex(form))
        : [{ kind: "formula", formula: ONLY_INDEX, of: round }];
      return indices.map((index) => ({ round, index, contents: where(isContent), isFar }));
    });
  });
}
