/** The plain atoms of some terms: comparisons, flags, and whether a set has an element. */

import { cartesianProduct } from "../../../base/cartesian-product.ts";
import {
  type ClauseExpression,
  comparisonExpression,
  constantExpression,
  type FormulaOverBounds,
  joinExpressions,
  type QuantifiedVariable,
} from "./expression.ts";
import type { ParametricNumberType } from "./forms.ts";
import { adoPositionAtoms } from "./positions.ts";
import type { InferenceVocabulary } from "./signature.ts";
import {
  type BooleanTerm,
  binderOver,
  type CollectionTerm,
  type ScalarTerm,
  type TermsByKind,
  termFitsType,
  termsOfBinders,
} from "./terms.ts";

export interface Atom extends BooleanTerm {
  /** Whether it compares two numbers, for which a stricter comparison may hold too. */
  readonly isOrdered?: boolean;
}

/** The variable of a quantifier over the elements of a set. */
export const ELEMENT_VARIABLE: QuantifiedVariable = { kind: "variable", id: "element", noun: "x" };

/** A fixed range is compared with so many of its values. */
const MAX_CONSTANTS = 6;
const MAX_LOOKUPS = 30;

export const formulaExpression = (formula: FormulaOverBounds): ClauseExpression => ({
  kind: "formula",
  formula,
});

export function atomsOf(
  signature: InferenceVocabulary,
  { terms, tests, collections, records }: TermsByKind,
): Atom[] {
  // In a refinement, that a message was sent is a last resort; see `quantified.ts`.
  const sets = collections.filter(
    ({ form, item }) => form.kind === "set" && !(signature.refinement && item.kind === "record"),
  );
  return [
    ...adoPositionAtoms(signature, records),
    ...tests,
    ...terms.flatMap((term, i) => [
      ...comparisonsWithConstants(signature, term),
      ...terms.slice(0, i).flatMap((other) => comparisonsOf(signature, other, term)),
    ]),
    ...sets.flatMap((set) => [...sizeAtoms(signature, set, terms), ...lookupsIn(set, terms)]),
  ];
}

const areComparable = ({ form: a }: ScalarTerm, { form: b }: ScalarTerm): boolean =>
  a.sort === b.sort ||
  (a.kind === "name" &&
    b.kind === "name" &&
    (a.names?.filter((name) => b.names?.includes(name)).length ?? 0) > 1);

/** Two values have no order worth asking for. */
export const isOrderedTerm = (signature: InferenceVocabulary, { form }: ScalarTerm): boolean =>
  form.kind === "number" &&
  signature.isOrdered(form) &&
  (form.bounds.length > 0 || form.highs[0]! - form.low > 1);

/** A number, in which `null` counts as less than all others. */
const numberOf = ({ expression, form, isNullable }: ScalarTerm): ClauseExpression =>
  isNullable
    ? { kind: "default", of: expression, value: (form as ParametricNumberType).low - 1 }
    : expression;

function equality(a: ScalarTerm, b: ScalarTerm): ClauseExpression {
  const mayMeet = (none: ScalarTerm, other: ScalarTerm): boolean =>
    none.isNullable === true &&
    (other.isNullable === true ||
      (other.form as ParametricNumberType).low < (none.form as ParametricNumberType).low);
  const isNumeric =
    a.form.kind === "number" && a.form.prefix === undefined && (mayMeet(a, b) || mayMeet(b, a));
  return isNumeric
    ? comparisonExpression(numberOf(a), "===", numberOf(b))
    : comparisonExpression(a.expression, "===", b.expression);
}

/** The names of a term, or the numbers of a small fixed range. */
function constantsOf({ form }: ScalarTerm): (string | number)[] {
  if (form.kind === "name") return [...(form.names ?? [])];
  const count = form.bounds.length > 0 || form.prefix !== undefined ? 0 : form.highs[0]! - form.low + 1;
  return Array.from({ length: Math.min(count, MAX_CONSTANTS) }, (_, i) => form.low + i);
}

function comparisonsWithConstants(signature: InferenceVocabulary, term: ScalarTerm): Atom[] {
  const { expression, form, name, isFar, isNullable } = term;
  const equals = (value: string | number): Atom => ({
    test: comparisonExpression(expression, "===", constantExpression(value)),
    isFar,
  });
  const all = constantsOf(term);
  const atoms = all.slice(all.length === 2 && !isNullable ? 1 : 0).map(equals);
  if (form.kind === "name") return atoms;
  if (signature.isNode(form)) return [...atoms, { ...equals(0), isFar: true }];
  if (form.bounds.length > 0 && form.low <= 0) atoms.push(...[...new Set([form.low, 0])].map(equals));
  // A clause about the last ballot is seldom of use, but one about the last vote is.
  const isCount = signature.domains.some(({ quorums, counts }) => quorums && form.sort === counts);
  for (const limit of signature.limitsOf(form, name))
    atoms.push({
      test: comparisonExpression(numberOf(term), ">=", formulaExpression(limit)),
      isFar: isFar || !isCount,
    });
  for (const limit of signature.ceilingsOf(form, name))
    atoms.push({ test: comparisonExpression(numberOf(term), "<=", formulaExpression(limit)), isFar: true });
  return atoms;
}

function comparisonsOf(signature: InferenceVocabulary, a: ScalarTerm, b: ScalarTerm): Atom[] {
  if (!areComparable(a, b)) return [];
  const isFar = a.isFar || b.isFar;
  if (!isOrderedTerm(signature, a) && !isOrderedTerm(signature, b)) return [{ test: equality(a, b), isFar }];
  const [left, right] = [numberOf(a), numberOf(b)];
  const near = [
    { test: equality(a, b), isFar, isOrdered: !a.isNullable && !b.isNullable },
    ...(["<", ">"] as const).map((by) => ({
      test: comparisonExpression(left, by, right),
      isFar,
      isOrdered: true,
    })),
  ];
  const apart = (one: ClauseExpression, other: ClauseExpression): Atom[] =>
    signature.offsets.flatMap((formula) =>
      (["===", "<="] as const).map((by) => ({
        test: comparisonExpression(one, by, { kind: "formula", formula, of: other, isLink: true }),
        isFar: true,
      })),
    );
  const mayBeApart = !isFar && ![a, b].some(({ form }) => signature.isNode(form as ParametricNumberType));
  return mayBeApart ? [...near, ...apart(left, right), ...apart(right, left)] : near;
}

function sizeAtoms(
  signature: InferenceVocabulary,
  { expression, form, name, isFar }: CollectionTerm,
  terms: readonly ScalarTerm[],
): Atom[] {
  if (form.item.kind !== "number") return [];
  const size: ClauseExpression = { kind: "size", of: expression, name: form.isValue ? "length" : "size" };
  const own: ScalarTerm = { expression: size, name, form: form.size, isFar: isFar === true };
  return [
    { test: comparisonExpression(size, "===", constantExpression(0)), isFar: true },
    ...signature
      .limitsOf(form.size, name)
      .map((limit) => ({ test: comparisonExpression(size, ">=", formulaExpression(limit)), isFar })),
    ...terms.flatMap((term) => comparisonsOf(signature, own, term)).map((atom) => ({ ...atom, isFar: true })),
  ];
}

/** Whether a set has an element that is made of some terms. */
function lookupsIn(set: CollectionTerm, terms: readonly ScalarTerm[]): Atom[] {
  const fields = elementFieldTerms(set);
  const isWide = fields.length > 1;
  const choices = fields.map((field) =>
    comparableTerms(
      field,
      isWide ? terms.filter((term) => !term.isFar && termFitsType(term, field.form)) : terms,
    ),
  );
  if (isWide && choices.reduce((product, { length }) => product * length, 1) > MAX_LOOKUPS) return [];
  return cartesianProduct(choices).map((values) => ({
    test: someElementMatches(
      set,
      values.map((value, i) => ({ field: fields[i]!, by: "===", value })),
    ),
    isFar: set.isFar || values.some(({ isFar }) => isFar),
  }));
}

/** The numbers, names and flags in an element. */
export function elementFieldTerms(collection: CollectionTerm): ScalarTerm[] {
  const { terms, tests } = termsOfBinders([binderOver(collection, ELEMENT_VARIABLE, true)]);
  const flags = tests.filter(({ test }) => test.kind !== "compare");
  return [...terms, ...flags.map(({ test }): ScalarTerm => ({ expression: test, name: "", form: FLAG }))];
}

const FLAG = { kind: "name", sort: "flag", names: undefined } as const;

/** The terms and constants that a field of an element can be compared with. */
export function comparableTerms(field: ScalarTerm, terms: readonly ScalarTerm[]): ScalarTerm[] {
  const constants = field.form === FLAG ? [false, true] : constantsOf(field);
  return [
    ...terms.filter(({ form }) => form.sort === field.form.sort),
    ...constants.map((value) => ({ expression: constantExpression(value), name: "", form: field.form })),
  ];
}

/** What a pattern asks of one field. */
export interface FieldCondition {
  readonly field: ScalarTerm;
  readonly by: "===" | "<" | "<=" | ">" | ">=";
  readonly value: ScalarTerm;
}

export const fieldConditionExpression = ({ field, by, value }: FieldCondition): ClauseExpression =>
  by === "===" ? equality(field, value) : comparisonExpression(numberOf(field), by, numberOf(value));

/** Whether some element meets all conditions. */
export function someElementMatches(
  collection: CollectionTerm,
  conditions: readonly FieldCondition[],
): ClauseExpression {
  const { form, item } = collection;
  const parts = item.kind === "record" ? item.fields.map(([, field]) => field) : [item];
  const isDetermined =
    form.kind === "set" &&
    !form.isValue &&
    conditions.length === parts.length &&
    parts.every(({ kind }) => kind === "number" || kind === "name" || kind === "flag") &&
    conditions.every(({ by }) => by === "===");
  const isLookup = isDetermined && conditions.every(({ field, value }) => termFitsType(value, field.form));
  const body = joinExpressions("and", conditions.map(fieldConditionExpression));
  return {
    kind: "some",
    binder: binderOver(collection, ELEMENT_VARIABLE, true),
    body,
    isDetermined,
    isLookup,
  };
}
