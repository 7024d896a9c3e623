/** Atoms about the records that stand for a position in the ADO's tree, such as `{ ballot, index, value }`. */

import { compare, type Expression, joined } from "./expression.ts";
import type { Form } from "./forms.ts";
import { formulaOf } from "./formulas.ts";
import type { Signature } from "./signature.ts";
import type { RecordTerm, Test } from "./terms.ts";

interface Position {
  readonly round: Expression;
  readonly index: Expression;
  /** The fields that may hold what the branch gives. */
  readonly contents: readonly Expression[];
  readonly isFar: boolean | undefined;
}

/** The index in a protocol whose rounds have one method each. */
const ONLY_INDEX = formulaOf("Math.min($, 1)", []);

export function positionAtoms(signature: Signature, records: readonly RecordTerm[]): Test[] {
  const pairs = pairsIn(signature, records);
  return [
    ...positionsIn(signature, records).flatMap(({ round, index, contents, isFar }) =>
      isFar
        ? []
        : contents.map((content): Test => ({ test: { kind: "matches", given: [round, index, content] } })),
    ),
    ...pairs.flatMap((a) =>
      pairs.flatMap((b) =>
        a === b || (a.isFar && b.isFar) ? [] : { test: isUpTo(a, b), isFar: a.isFar || b.isFar },
      ),
    ),
  ];
}

export const isUpTo = (a: Position, b: Position): Expression =>
  joined("or", [
    compare(a.round, "<", b.round),
    joined("and", [compare(a.round, "===", b.round), compare(a.index, "<=", b.index)]),
  ]);

/** Where rounds have one method each, their order says all. */
export const pairsIn = (signature: Signature, records: readonly RecordTerm[]): Position[] =>
  signature.hasIndices ? positionsIn(signature, records) : [];

function positionsIn(signature: Signature, records: readonly RecordTerm[]): Position[] {
  const isContent = (form: Form): boolean =>
    form.kind === "number"
      ? !signature.isNode(form) && !signature.isRound(form) && !signature.isIndex(form)
      : form.kind === "name" || form.kind === "option" || (form.kind === "list" && form.isValue);
  return records.flatMap(({ expression: of, form: { fields }, isFar }) => {
    const where = (test: (form: Form) => boolean): Expression[] =>
      fields.flatMap(([name, form]) => (test(form) ? { kind: "field", of, name, isOptional: false } : []));
    return where((form) => signature.isRound(form)).flatMap((round) => {
      const indices: Expression[] = signature.hasIndices
        ? where((form) => signature.isIndex(form))
        : [{ kind: "formula", formula: ONLY_INDEX, of: round }];
      return indices.map((index) => ({ round, index, contents: where(isContent), isFar }));
    });
  });
}
