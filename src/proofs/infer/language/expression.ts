/** The syntax of inferred clauses. Each expression means what its JavaScript means; see `code.ts`. */

import type { Assignments } from "../../../modelling/model/assignments.ts";

export type Primitive = number | string | boolean | null | undefined;

export type Comparison = "===" | "!==" | "<" | "<=" | ">" | ">=";

/** Arithmetic on the bounds and on at most one operand, such as `($ + 1) % nodes`. */
export interface Formula {
  /** `$` stands for the operand, and the other names for bounds. */
  readonly text: string;
  at(bounds: Assignments, operand?: number): number | boolean;
}

/** The ids of some nodes, or a range. */
export interface Domain {
  readonly kind: "domain";
  /** Its name in generated code. */
  readonly id: string;
  readonly isNode: boolean;
  readonly low: number;
  readonly high: Formula;
  /** The number of its values. */
  readonly count: Formula;
}

export const valuesOf = ({ count, low }: Domain, bounds: Assignments): number[] =>
  Array.from({ length: count.at(bounds) as number }, (_, i) => low + i);

export interface QuantifiedVariable {
  readonly kind: "variable";
  /** Its name in generated code. */
  readonly id: string;
  /** What a person would call it. */
  readonly noun: string;
}

/** A variable for each value of a domain, or for each element of a set or list. */
export interface Binder {
  readonly variable: QuantifiedVariable;
  readonly over: Domain | Expression;
  /** In a list, where the element is. */
  readonly position?: QuantifiedVariable | undefined;
  /** In a channel, only messages of this type count. */
  readonly tag?: string | undefined;
}

export type Expression =
  | QuantifiedVariable
  | { readonly kind: "constant"; readonly value: Primitive }
  | { readonly kind: "field"; readonly of: Expression; readonly name: string; readonly isOptional: boolean }
  | {
      readonly kind: "element";
      readonly of: Expression;
      readonly index: Expression;
      /** An array of places, an array of values, or a list. */
      readonly by: "[]" | "get" | "at";
      /** The first index; and in an array, the text of the last. */
      readonly low: number;
      readonly high?: string | undefined;
    }
  /** The elements of a part of the state, as an array. */
  | { readonly kind: "values"; readonly of: Expression }
  | { readonly kind: "size"; readonly of: Expression; readonly name: "size" | "length" }
  | { readonly kind: "default"; readonly of: Expression; readonly value: number }
  | {
      readonly kind: "formula";
      readonly formula: Formula;
      readonly of?: Expression;
      /** Whether it leads to another value of the same sort. */
      readonly isLink?: boolean;
    }
  | { readonly kind: "hint"; readonly name: string; readonly given: readonly Expression[] }
  /** Whether the content is the replay of the ADO's branch up to a position. */
  | {
      readonly kind: "matches";
      readonly given: readonly [round: Expression, index: Expression, content: Expression];
    }
  | {
      readonly kind: "compare";
      readonly by: Comparison;
      readonly left: Expression;
      readonly right: Expression;
    }
  | { readonly kind: "not"; readonly of: Expression }
  | { readonly kind: "and" | "or"; readonly parts: readonly Expression[] }
  | Quantifier;

export interface Quantifier {
  readonly kind: "every" | "some" | "count";
  readonly binder: Binder;
  readonly body: Expression;
  /** Whether the body sets the whole element equal to some values. */
  readonly isDetermined?: boolean;
  /** Whether those are of its type too, so that `has` says the same. */
  readonly isLookup?: boolean;
}

export const STATE: QuantifiedVariable = { kind: "variable", id: "s", noun: "s" };

export const constant = (value: Primitive): Expression => ({ kind: "constant", value });

export const compare = (left: Expression, by: Comparison, right: Expression): Expression => ({
  kind: "compare",
  by,
  left,
  right,
});

export const joined = (kind: "and" | "or", parts: readonly Expression[]): Expression =>
  parts.length === 1 ? parts[0]! : { kind, parts };

const OPPOSITES = { "===": "!==", "!==": "===", "<": ">=", ">=": "<", ">": "<=", "<=": ">" } as const;

export function negated(test: Expression): Expression {
  if (test.kind === "compare") return { ...test, by: OPPOSITES[test.by] };
  return test.kind === "not" ? test.of : { kind: "not", of: test };
}

/** That `body` holds for all values of some binders. */
export const forAll = (binders: readonly Binder[], body: Expression): Expression =>
  binders.reduceRight((inner, binder) => ({ kind: "every", binder, body: inner }), body);

export function operandsOf(expression: Expression): readonly Expression[] {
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
export const partsOf = (expression: Expression): Expression[] => [
  ...operandsOf(expression).flatMap(partsOf),
  expression,
];

export const mentions = (expression: Expression, variable: QuantifiedVariable): boolean =>
  expression === variable || operandsOf(expression).some((one) => mentions(one, variable));
