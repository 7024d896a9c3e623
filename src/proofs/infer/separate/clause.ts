/** A clause: a disjunction of literals under the binders of a template. */

import { formulaExpression } from "../language/atoms.ts";
import {
  type ClauseExpression,
  comparisonExpression,
  forAll,
  joinExpressions,
  mentionsVariable,
  operandsOf,
  subexpressions,
} from "../language/expression.ts";
import type { InferenceVocabulary } from "../language/signature.ts";
import { type ClauseTemplate, hasRoomForAnotherBinder } from "../language/templates.ts";
import { availableTerms } from "../language/terms.ts";
import { type BinderValues, ClauseEvaluatorCompiler } from "./generated.ts";
import { type StateSample, sizeVariableNames } from "./sizes.ts";

export interface Clause {
  readonly template: ClauseTemplate;
  readonly literals: readonly ClauseExpression[];
  /** The whole clause. */
  readonly test: ClauseExpression;
  /** The same for clauses with the same binders and literals. */
  readonly key: string;
  readonly cost: number;
  readonly isDeep: boolean;
  /** Values of its variables for which it fails. */
  counterexampleIn(sample: StateSample): BinderValues | undefined;
}

export function buildClause(
  parts: Omit<Clause, "test" | "key" | "counterexampleIn">,
  generator: ClauseEvaluatorCompiler,
): Clause {
  const { template, literals } = parts;
  const counterexample = generator.counterexample(literals);
  return {
    ...parts,
    test: forAll(template.binders, joinExpressions("or", literals)),
    key: String(counterexample),
    counterexampleIn: ({ state, size }) => counterexample(state, size.names),
  };
}

export const clauseExcludesSample = (clause: Clause, sample: StateSample): boolean =>
  clause.counterexampleIn(sample) !== undefined;

/** Whether it asserts that something exists, which the prover has to find. An element with given fields is no such thing. */
export const hasInnerQuantifier = ({ literals }: Clause): boolean => literals.some(isExistential);

const isExistential = (part: ClauseExpression): boolean =>
  part.kind === "count" || (part.kind === "some" ? !part.isDetermined : operandsOf(part).some(isExistential));

/** Whether it speaks of a successor or the like. A chain of such links ends at each small size, but the prover cannot follow it. */
export const hasSuccessorArithmetic = ({ test }: Clause): boolean =>
  subexpressions(test).some((part) => part.kind === "formula" && part.isLink);

/** Whether it means something only where the view is defined, and its rounds form a tree. */
export const needsAdoTree = ({ test }: Clause): boolean =>
  subexpressions(test).some(({ kind }) => kind === "matches");

/** For each list that grows with a bound, that it stays within its type. A proof takes no such limit for granted, and a small size must. */
export function listLengthBoundClauses(
  signature: InferenceVocabulary,
  templates: readonly ClauseTemplate[],
): Clause[] {
  const clauses = new Map<unknown, Clause>();
  for (const template of templates.filter(hasRoomForAnotherBinder))
    for (const { expression, form, isFar } of availableTerms(signature, template.binders).terms) {
      const limit = form.kind === "number" && form.bounds.length > 0 ? form.high : undefined;
      const isOwn =
        !isFar && template.binders.every(({ variable }) => mentionsVariable(expression, variable));
      const indices = subexpressions(expression).filter(({ kind }) => kind === "element");
      if (
        expression.kind !== "size" ||
        !limit ||
        !isOwn ||
        indices.length > template.binders.length ||
        clauses.has(form)
      )
        continue;
      const parts = {
        template,
        literals: [comparisonExpression(expression, "<=", formulaExpression(limit))],
        cost: template.cost,
        isDeep: false,
      };
      clauses.set(
        form,
        buildClause(parts, new ClauseEvaluatorCompiler(template.binders, sizeVariableNames(signature))),
      );
    }
  return [...clauses.values()];
}
