/** The syntax of inferred clauses. Each expression means what its JavaScript means; see `code.ts`. */

import type { Assignments } from "../../../modelling/model/assignments.ts";

export type Primitive = number | string | boolean | null | undefined;

export type ComparisonOperator = "===" | "!==" | "<" | "<=" | ">" | ">=";

/** Arithmetic on the bounds and on at most one operand, such as `($ + 1) % nodes`. */
export interface FormulaOverBounds {
  /** `$` stands for the operand, and the other names for bounds. */
  readonly text: string;
  at(bounds: Assignments, operand?: number): number | boolean;
}

/** The ids of some nodes, or a range. */
export interface VariableDomain {
  readonly kind: "domain";
  /** Its name in generated code. */
  readonly id: string;
  readonly isNode: boolean;
  readonly low: number;
  readonly high: FormulaOverBounds;
  /** The number of its values. */
  readonly count: FormulaOverBounds;
}

export const domainValues = ({ count, low }: VariableDomain, bounds: Assignments): number[] =>
  Array.from({ length: count.at(bounds) as number }, (_, i) => low + i);

export interface QuantifiedVariable {
  readonly kind: "variable";
  /** Its name in generated code. */
  readonly id: string;
  /** What a person would call it. */
  readonly noun: string;
}

/** A variable for each value of a domain, or for each element of a set or list. */
export interface VariableBinder {
  readonly variable: QuantifiedVariable;
  readonly over: VariableDomain | ClauseExpression;
  /** In a list, where the element is. */
  readonly position?: QuantifiedVariable | undefined;
  /** In a channel, only messages of this type count. */
  readonly tag?: string | undefined;
}

export type ClauseExpression =
  | QuantifiedVariable
  | { readonly kind: "constant"; readonly value: Primitive }
  | {
      readonly kind: "field";
      readonly of: ClauseExpression;
      readonly name: string;
      readonly isOptional: boolean;
    }
  | {
      readonly kind: "element";
      readonly of: ClauseExpression;
      readonly index: ClauseExpression;
      /** An array of places, an array of values, or a list. */
      readonly by: "[]" | "get" | "at";
      /** The first index; and in an array, the text of the last. */
      readonly low: number;
      readonly high?: string | undefined;
    }
  /** The elements of a part of the state, as an array. */
  | { readonly kind: "values"; readonly of: ClauseExpression }
  | { readonly kind: "size"; readonly of: ClauseExpression; readonly name: "size" | "length" }
  | { readonly kind: "default"; readonly of: ClauseExpression; readonly value: number }
  | {
      readonly kind: "formula";
      readonly formula: FormulaOverBounds;
      readonly of?: ClauseExpression;
      /** Whether it leads to another value of the same sort. */
      readonly isLink?: boolean;
    }
  | { readonly kind: "hint"; readonly name: string; readonly given: readonly ClauseExpression[] }
  /** Whether the content is the replay of the ADO's branch up to a position. */
  | {
      readonly kind: "matches";
      readonly given: readonly [round: ClauseExpression, index: ClauseExpression, content: ClauseExpression];
    }
  | {
      readonly kind: "compare";
      readonly by: ComparisonOperator;
      readonly left: ClauseExpression;
      readonly right: ClauseExpression;
    }
  | { readonly kind: "not"; readonly of: ClauseExpression }
  | { readonly kind: "and" | "or"; readonly parts: readonly ClauseExpression[] }
  | Quantifier;

export interface Quantifier {
  readonly kind: "every" | "some" | "count";
  readonly binder: VariableBinder;
  readonly body: ClauseExpression;
  /** Whether the body sets the whole element equal to some values. */
  readonly isDetermined?: boolean;
  /** Whether those are of its type too, so that `has` says the same. */
  readonly isLookup?: boolean;
}

export const STATE_VARIABLE: QuantifiedVariable = { kind: "variable", id: "s", noun: "s" };

export const constantExpression = (value: Primitive): ClauseExpression => ({ kind: "constant", value });

export const comparisonExpression = (
  left: ClauseExpression,
  by: ComparisonOperator,
  right: ClauseExpression,
): ClauseExpression => ({
  kind: "compare",
  by,
  left,
  right,
});

export const joinExpressions = (kind: "and" | "or", parts: readonly ClauseExpression[]): ClauseExpression =>
  parts.length === 1 ? parts[0]! : { kind, parts };

const OPPOSITES = { "===": "!==", "!==": "===", "<": ">=", ">=": "<", ">": "<=", "<=": ">" } as const;

export function negateExpression(test: ClauseExpression): ClauseExpression {
  if (test.kind === "compare") return { ...test, by: OPPOSITES[test.by] };
  return test.kind === "not" ? test.of : { kind: "not", of: test };
}

/** That `body` holds for all values of some binders. */
export const forAll = (binders: readonly VariableBinder[], body: ClauseExpression): ClauseExpression =>
  binders.reduceRight((inner, binder) => ({ kind: "every", binder, body: inner }), body);

export function operandsOf(expression: ClauseExpression): readonly ClauseExpression[] {
  switch (expression.kind) {
    case "variable":
    case "constant":
      return [];
    case "element":
      return [expression.of, expression.index];
    case "hint":
    case "matches":
      return expression.given;
    case "compare":
      return [expression.left, expression.right];
    case "and":
    case "or":
      return expression.parts;
    case "every":
    case "some":
    case "count": {
      const { over } = expression.binder;
      return over.kind === "domain" ? [expression.body] : [over, expression.body];
    }
    default:
      return expression.of === undefined ? [] : [expression.of];
  }
}

/** An expression and all within it, operands first. */
export const subexpressions = (expression: ClauseExpression): ClauseExpression[] => [
  ...operandsOf(expression).flatMap(subexpressions),
  expression,
];

export const mentionsVariable = (expression: ClauseExpression, variable: QuantifiedVariable): boolean =>
  expression === variable || operandsOf(expression).some((one) => mentionsVariable(one, variable));
