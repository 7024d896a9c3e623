/** The terms that some variables give: their fields, and the parts of the state at those. */

import { cartesianProduct } from "../../../base/cartesian-product.ts";
import {
  type ClauseExpression,
  comparisonExpression,
  constantExpression,
  type QuantifiedVariable,
  STATE_VARIABLE,
  subexpressions,
  type VariableBinder,
} from "./expression.ts";
import {
  isNumberSubtype,
  type ParametricCollectionType,
  type ParametricEnumType,
  type ParametricNumberType,
  type ParametricRecordType,
  type ParametricType,
} from "./forms.ts";
import type { InferenceVocabulary } from "./signature.ts";

interface Reached {
  readonly expression: ClauseExpression;
  /** The name of the last field on the way to it. */
  readonly name: string;
  readonly isNullable?: boolean;
  /** Whether it is computed, or read at an index that is no variable. Such a term stands for one more variable. */
  readonly isFar?: boolean;
}

/** A number or a name. */
export interface ScalarTerm extends Reached {
  readonly form: ParametricNumberType | ParametricEnumType;
}

/** A test that is no comparison of terms. */
export interface BooleanTerm {
  readonly test: ClauseExpression;
  readonly isFar?: boolean | undefined;
}

/** A set or a list; of a channel, the messages of one type. */
export interface CollectionTerm extends Reached {
  readonly form: ParametricCollectionType;
  readonly item: ParametricType;
  /** What its elements are called. */
  readonly noun: string;
  readonly tag?: string | undefined;
}

export interface RecordTerm extends Reached {
  readonly form: ParametricRecordType;
}

export interface TermsByKind {
  readonly terms: ScalarTerm[];
  readonly tests: BooleanTerm[];
  readonly collections: CollectionTerm[];
  readonly records: RecordTerm[];
}

/** A binder with the form of its variable, and that of its position. */
export interface TypedBinder extends VariableBinder {
  readonly form: ParametricType;
  readonly positions?: ParametricNumberType | undefined;
}

const noTerms = (): TermsByKind => ({ terms: [], tests: [], collections: [], records: [] });

/** Whether a term is always a value of a form. */
export const termFitsType = ({ form, isNullable }: ScalarTerm, other: ParametricType): boolean =>
  !isNullable &&
  (form.kind === "number"
    ? other.kind === "number" && isNumberSubtype(form, other)
    : "sort" in other && form.sort === other.sort);

export function binderOver(
  { expression, form, item, tag }: CollectionTerm,
  variable: QuantifiedVariable,
  isInner = false,
): TypedBinder {
  const over: ClauseExpression =
    (form.kind === "list" && !form.isValue) || form.isBag ? { kind: "values", of: expression } : expression;
  if (form.kind === "set" || isInner) return { variable, over, tag, form: item };
  const positions = { ...form.size, highs: form.size.highs.map((most) => most! - 1) };
  return {
    variable,
    over,
    tag,
    form: item,
    position: { kind: "variable", id: `${variable.id}At`, noun: "i" },
    positions,
  };
}

/** The variables of some binders, and their fields. */
export function termsOfBinders(binders: readonly TypedBinder[]): TermsByKind {
  const found = noTerms();
  for (const { variable, form, position, positions } of binders) {
    collect(form, { expression: variable, name: "" }, [], found);
    if (position) found.terms.push({ expression: position, name: "", form: positions! });
  }
  return found;
}

/** The terms of some binders, of the state, and of the model's functions and hints. */
export function availableTerms(signature: InferenceVocabulary, binders: readonly TypedBinder[]): TermsByKind {
  const found = termsOfBinders(binders);
  const globals = collect(signature.state, { expression: STATE_VARIABLE, name: "" }, [], noTerms()).terms;
  const direct = [...found.terms, ...globals];
  const computed = direct.flatMap((term) => resultsFor(signature, term));
  const firsts = signature.domains.flatMap(({ form }): ScalarTerm[] =>
    signature.hasFirst && form.low === 0 ? [{ expression: constantExpression(0), name: "", form }] : [],
  );
  collect(
    signature.state,
    { expression: STATE_VARIABLE, name: "" },
    [...direct, ...computed, ...firsts],
    found,
  );
  found.terms.push(...computed);
  for (const { name, given, result } of signature.hints)
    for (const operands of cartesianProduct(
      given.map((form) => direct.filter((term) => isArgument(term, form))),
    )) {
      const expression: ClauseExpression = {
        kind: "hint",
        name,
        given: operands.map((term) => term.expression),
      };
      if (result.kind !== "set" && result.kind !== "list") collect(result, { expression, name }, [], found);
    }
  return found;
}

/** An optional parameter takes `null`, but not the `undefined` of a field that is missing. */
function isArgument(term: ScalarTerm, form: ParametricType): boolean {
  const mayBeMissing = subexpressions(term.expression).some(
    (part) => (part.kind === "field" && part.isOptional) || (part.kind === "element" && part.by === "at"),
  );
  return form.kind === "option"
    ? termFitsType({ ...term, isNullable: mayBeMissing }, form.some)
    : termFitsType(term, form);
}

function resultsFor(
  signature: InferenceVocabulary,
  { expression, form, isNullable }: ScalarTerm,
): ScalarTerm[] {
  if (form.kind !== "number" || isNullable) return [];
  return signature.functionsOn(form).map(({ formula, form: result }) => ({
    expression: { kind: "formula", formula, of: expression, isLink: result.sort === form.sort },
    name: "",
    form: result,
    isFar: true,
  }));
}

/** Adds what lies in a value to `found`. Arrays and lists are read at each of `indices` that suits them. */
function collect(
  form: ParametricType,
  from: Reached,
  indices: readonly ScalarTerm[],
  found: TermsByKind,
): TermsByKind {
  const { expression: of, isNullable = false, isFar } = from;
  const into = (inner: ParametricType, next: Partial<Reached>): void =>
    void collect(inner, { ...from, ...next }, indices, found);
  const fieldsOf = (record: ParametricRecordType): void => {
    if (!isNullable) found.records.push({ ...from, form: record });
    for (const [name, field] of record.fields)
      into(field, { expression: { kind: "field", of, name, isOptional: isNullable }, name });
  };
  if (form.kind === "number" || form.kind === "name") found.terms.push({ ...from, form });
  else if (form.kind === "flag")
    found.tests.push({
      test: isNullable ? comparisonExpression(of, "===", constantExpression(true)) : of,
      isFar,
    });
  else if (form.kind === "record") fieldsOf(form);
  else if (form.kind === "option") {
    if (!isNullable)
      found.tests.push({ test: comparisonExpression(of, "===", constantExpression(null)), isFar });
    into(form.some, { isNullable: true });
  } else if (form.kind === "array") {
    for (const { expression: index } of indices.filter((term) => termFitsType(term, form.index)))
      into(form.item, {
        expression: {
          kind: "element",
          of,
          index,
          by: form.hasCells ? "get" : "[]",
          low: form.index.low,
          high: form.index.high?.text,
        },
        isFar: isFar || index.kind !== "variable",
      });
  } else if ("item" in form && !isNullable) collectItems(form, from, indices, found);
  return found;
}

/** Collects the terms about the items of a set or a list. */
function collectItems(
  form: ParametricCollectionType,
  from: Reached,
  indices: readonly ScalarTerm[],
  found: TermsByKind,
): void {
  const { expression: of, isFar } = from;
  const items = form.item.kind === "variant" ? form.item.records : [form.item];
  for (const item of items) {
    const tag = item === form.item ? undefined : (item as ParametricRecordType).tag;
    const noun = tag ?? (form.kind === "list" && !from.name.endsWith("s") ? "item" : from.name);
    found.collections.push({ ...from, form, item, noun, tag: items.length > 1 ? tag : undefined });
  }
  if (form.kind === "set") return;
  found.terms.push({ ...from, expression: { kind: "size", of, name: "length" }, form: form.size });
  const list: ClauseExpression = form.isValue ? of : { kind: "values", of };
  for (const { expression: index, form: own, isNullable } of indices) {
    if (own.kind !== "number" || own.sort !== form.size.sort || own.low < 0 || isNullable) continue;
    const expression: ClauseExpression = { kind: "element", of: list, index, by: "at", low: 0 };
    const element = { ...from, expression, isNullable: true, isFar: isFar || index.kind !== "variable" };
    collect(form.item, element, indices, found);
  }
}
