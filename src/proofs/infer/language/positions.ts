/** Atoms about the records that stand for a position in the ADO's tree, such as `{ ballot, index, value }`. */

import { type ClauseExpression, compare, joinExpressions } from "./expression.ts";
import type { TypeForm } from "./forms.ts";
import { formulaOf } from "./formulas.ts";
import type { ModelSignature } from "./signature.ts";
import type { BooleanTerm, RecordTerm } from "./terms.ts";

interface Position {
  readonly round: ClauseExpression;
  readonly index: ClauseExpression;
  /** The fields that may hold what the branch gives. */
  readonly contents: readonly ClauseExpression[];
  readonly isFar: boolean | undefined;
}

/** The index in a protocol whose rounds have one method each. */
const ONLY_INDEX = formulaOf("Math.min($, 1)", []);

export function positionAtoms(signature: ModelSignature, records: readonly RecordTerm[]): BooleanTerm[] {
  const pairs = pairsIn(signature, records);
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
        a === b || (a.isFar && b.isFar) ? [] : { test: positionAtMost(a, b), isFar: a.isFar || b.isFar },
      ),
    ),
  ];
}

export const positionAtMost = (a: Position, b: Position): ClauseExpression =>
  joinExpressions("or", [
    compare(a.round, "<", b.round),
    joinExpressions("and", [compare(a.round, "===", b.round), compare(a.index, "<=", b.index)]),
  ]);

/** Where rounds have one method each, their order says all. */
export const pairsIn = (signature: ModelSignature, records: readonly RecordTerm[]): Position[] =>
  signature.hasIndices ? positionsIn(signature, records) : [];

function positionsIn(signature: ModelSignature, records: readonly RecordTerm[]): Position[] {
  const isContent = (form: TypeForm): boolean =>
    form.kind === "number"
      ? !signature.isNode(form) && !signature.isRound(form) && !signature.isIndex(form)
      : form.kind === "name" || form.kind === "option" || (form.kind === "list" && form.isValue);
  return records.flatMap(({ expression: of, form: { fields }, isFar }) => {
    const where = (test: (form: TypeForm) => boolean): ClauseExpression[] =>
      fields.flatMap(([name, form]) => (test(form) ? { kind: "field", of, name, isOptional: false } : []));
    return where((form) => signature.isRound(form)).flatMap((round) => {
      const indices: ClauseExpression[] = signature.hasIndices
        ? where((form) => signature.isIndex(form))
        : [{ kind: "formula", formula: ONLY_INDEX, of: round }];
      return indices.map((index) => ({ round, index, contents: where(isContent), isFar }));
    });
  });
}
