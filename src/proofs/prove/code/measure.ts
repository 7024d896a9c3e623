/**
 * Guesses from the test of a loop a number that each iteration lowers, and that is positive as long as the loop goes on. A wrong
 * guess is a hazard, so nothing rests on it.
 */

import type { AnyNode, DoWhileStatement, Expression, ForStatement, WhileStatement } from "acorn";
import { getOrCreate } from "../../../base/get-or-create.ts";
import {
  allSyntaxNodesIn,
  assignedPatternOf,
  isFunction,
  namesBoundByPattern,
} from "../../../base/javascript/syntax-tree.ts";
import { atMost, ite, maxTerm } from "../logic/formulas.ts";
import { linearForm, minus, plus, plusConstant, times } from "../logic/sums.ts";
import { type Term, ZERO } from "../logic/term.ts";
import { captureHazardsAndWatchpoints } from "../values/execution.ts";
import { runWithoutSideEffects } from "../values/journal.ts";
import { isNullish, unionCasesOf, type Value, valueKindOf } from "../values/value.ts";
import { evaluateExpression } from "./expressions.ts";
import type { LexicalScope } from "./scope.ts";

export type LoopStatement = ForStatement | WhileStatement | DoWhileStatement;
export type LoopMeasure = (scope: LexicalScope) => Term;

export const conjunctsIn = (test: Expression): Expression[] =>
  test.type === "LogicalExpression" && test.operator === "&&"
    ? [...conjunctsIn(test.left), ...conjunctsIn(test.right)]
    : [test];

/** What some code assigns or updates. */
export const assignedPatternsIn = (code: AnyNode): AnyNode[] =>
  allSyntaxNodesIn(code).flatMap((node) => assignedPatternOf(node) ?? []);

/** The variables, and the names of the fields, that some code assigns. */
export const assignedNamesIn = (code: AnyNode): string[] =>
  assignedPatternsIn(code).flatMap((target) =>
    target.type === "ArrayPattern" || target.type === "ObjectPattern"
      ? namesBoundByPattern(target)
      : summandsIn(target),
  );

function summandsIn(node: AnyNode): string[] {
  if (node.type === "BinaryExpression") return [node.left, node.right].flatMap(summandsIn);
  if (node.type === "MemberExpression" && !node.computed)
    return summandsIn(node.property).map((name) => `.${name}`);
  return node.type === "Identifier" ? [node.name] : [];
}

const candidates = new WeakMap<LoopStatement, readonly Expression[]>();

/** @returns `undefined` if the test compares no whole numbers */
export function loopMeasureOf(loop: LoopStatement, scope: LexicalScope): LoopMeasure | undefined {
  const found = getOrCreate(candidates, loop, () => candidatesIn(loop)).find(
    (test) => gapIn(test, scope) !== undefined,
  );
  return found && ((own) => gapIn(found, own) ?? ZERO);
}

/** The conjuncts of its test. Those come first that compare what the loop assigns. */
function candidatesIn(loop: LoopStatement): Expression[] {
  const update = loop.type === "ForStatement" ? loop.update : undefined;
  // A function from the update would share its variables with the next iteration.
  if (!loop.test || (update && allSyntaxNodesIn(update).some(isFunction))) return [];
  const assigned = [update, loop.body].flatMap((code) => (code ? assignedNamesIn(code) : []));
  const rankOf = (test: Expression): number => {
    const at = assigned.findIndex((name) => sidesOf(test).flatMap(summandsIn).includes(name));
    return at < 0 ? assigned.length : at;
  };
  return conjunctsIn(loop.test)
    .filter((test) => sidesOf(test).flatMap(assignedNamesIn).length === 0)
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** In `--i > 0`, they are `i` and `0`. */
const sidesOf = (test: Expression): AnyNode[] =>
  test.type === "BinaryExpression"
    ? [test.left, test.right].map((side) => (side.type === "UpdateExpression" ? side.argument : side))
    : [test];

const numberIn = (value: Value): Term | undefined =>
  unionCasesOf(value).find((one) => valueKindOf(one.value) === "Int")?.value as Term | undefined;

/** How far a comparison is from failing. */
function gapIn(test: Expression, scope: LexicalScope): Term | undefined {
  const peek = (node: AnyNode): Value =>
    captureHazardsAndWatchpoints(() =>
      runWithoutSideEffects(
        () => evaluateExpression(node as Expression, scope),
        "a proof needs a test of this loop that changes nothing",
      ),
    ).result;
  if (test.type === "Identifier" || test.type === "MemberExpression") return numberIn(peek(test));
  if (test.type !== "BinaryExpression" || !/^([<>]=?|!==?)$/.test(test.operator)) return undefined;
  const sides = sidesOf(test).map(peek);
  const [left, right] = sides.map(numberIn);
  // A walk up a tree meets ever smaller numbers, and then none.
  if (left && test.operator[0] === "!" && (sides[1] === null || sides[1] === undefined))
    return ite(isNullish(sides[0]), ZERO, plusConstant(left, 1));
  if (left === undefined || right === undefined) return undefined;
  if (test.operator[0] === "!") return maxTerm(minus(left, right), minus(right, left));
  return plusConstant(
    test.operator[0] === "<" ? minus(right, left) : minus(left, right),
    test.operator.length - 1,
  );
}

/** Whether a change of a measure fails to lower it. Its cases are told apart, so that a loop can see under which of its own conditions it ends. */
export function isNonNegative(change: Term, depth = 4): Term {
  const [choice, factor] = [...linearForm(change).parts].find(([part]) => part.operator === "ite") ?? [];
  if (choice === undefined || depth === 0) return atMost(ZERO, change);
  const [condition, ...sides] = choice.operands;
  const [yes, no] = sides.map((side) =>
    isNonNegative(plus(change, times(minus(side, choice), factor!)), depth - 1),
  );
  return ite(condition!, yes!, no!);
}
