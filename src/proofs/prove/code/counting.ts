/** Recognizes loops like `for (let i = from; i < to; i++)`, which go through an interval. */

import type { AnyNode, Expression, ForStatement, Statement } from "acorn";
import { equals, not } from "../logic/formulas.ts";
import { plusConstant } from "../logic/sums.ts";
import { FALSE, Term, ZERO } from "../logic/term.ts";
import { noteUnwatchedOperations } from "../values/concrete.ts";
import { noteHazard, symbolicExecution } from "../values/execution.ts";
import { ALLOCATED_BEFORE_PROOF, MutableCell, runWithoutSideEffects } from "../values/journal.ts";
import { SymbolicArray } from "../values/list.ts";
import { floorNumber, negateNumber } from "../values/numbers.ts";
import { contiguousSpanOfSegment, integerSpanSegments } from "../values/segment.ts";
import { integerTermOf, type Value } from "../values/value.ts";
import { evaluateExpression } from "./expressions.ts";
import { assignedNamesIn, assignedPatternsIn, conjunctsIn } from "./measure.ts";
import { LexicalScope } from "./scope.ts";

/** A loop as the items that it goes through. */
export interface CountingLoop {
  readonly items: SymbolicArray;
  /** The further conjuncts of its test. */
  readonly conditions: readonly Expression[];
  /** Runs an iteration in a scope with the counter. `code` ends on the path that leads to the next iteration. */
  within(item: Value, code: (scope: LexicalScope) => void): void;
}

/** Loops with constant ends run step by step, up to this length. */
const MAX_UNROLLED = 256;

/** @param scope has the variables of the loop's `init`.  @returns `undefined` if the loop is to run step by step */
export function countingLoopOf(
  { init, test, update, body }: ForStatement,
  scope: LexicalScope,
): CountingLoop | undefined {
  const [first, ...conditions] = test ? conjunctsIn(test) : [];
  if (
    init?.type !== "VariableDeclaration" ||
    init.kind !== "let" ||
    init.declarations.length > 1 ||
    first?.type !== "BinaryExpression"
  )
    return undefined;
  const { id } = init.declarations[0]!;
  if (id.type !== "Identifier" || first.left.type !== "Identifier" || first.left.name !== id.name)
    return undefined;
  if ([test!, body].flatMap(assignedNamesIn).includes(id.name)) return undefined;
  const step = stepOf(update, id.name);
  if (step === undefined || !(step > 0 ? ["<", "<="] : [">", ">="]).includes(first.operator))
    return undefined;

  const limitIn = (inner: LexicalScope): Value =>
    runWithoutSideEffects(
      () => evaluateExpression(first.right, inner),
      "a proof needs an end of this loop that changes nothing",
    );
  /** The first value that fails the test. */
  const endAt = (limit: Value): Term => {
    const isUp = ["<", ">="].includes(first.operator);
    return plusConstant(
      integerTermOf(isUp ? negateNumber(floorNumber(negateNumber(limit))) : floorNumber(limit)),
      first.operator.length === 2 ? step : 0,
    );
  };
  const limit = limitIn(scope);
  if (!(floorNumber(limit) instanceof Term)) return undefined;
  const [start, end] = [integerTermOf(scope.find(id.name).value), endAt(limit)];
  if (Math.abs((end.literal as number) - (start.literal as number)) <= MAX_UNROLLED) return undefined;
  noteUnwatchedOperations([first, ...conjunctionsIn(test!)].map(scope.surroundings.placeOf));

  const at = (position: Value): LexicalScope => {
    const inner = new LexicalScope(scope);
    inner.declare(id.name, position, new MutableCell(position, ALLOCATED_BEFORE_PROOF));
    return inner;
  };
  const enter = (position: Value, code: (scope: LexicalScope) => void): void => {
    code(at(position));
    if (symbolicExecution.path === FALSE) return;
    const next = endAt(limitIn(at(plusConstant(position as Term, step))));
    noteHazard(
      "limit",
      not(equals(next, end)),
      "a proof needs the end of this loop to stay the same: use break",
      { mayBeEndless: true },
    );
  };
  const list =
    step > 0 && start === ZERO && first.operator === "<" ? sparseListIn(first.right, body, scope) : undefined;
  if (list === undefined) {
    const items =
      step > 0
        ? new SymbolicArray(integerSpanSegments({ low: start, high: end }))
        : new SymbolicArray(
            integerSpanSegments({ low: plusConstant(end, 1), high: plusConstant(start, 1) }),
          ).reversed();
    return { items, conditions, within: enter };
  }
  return {
    items: list.positioned((item, position) => SymbolicArray.of([position, item])).showing(list),
    conditions,
    within(pair, code) {
      const [position, item] = (pair as SymbolicArray).fixedItems();
      list.knowing(position as Term, item, () => enter(position, code));
    },
  };
}

const conjunctionsIn = (test: Expression): Expression[] =>
  test.type === "LogicalExpression" && test.operator === "&&"
    ? [test, ...[test.left, test.right].flatMap(conjunctionsIn)]
    : [];

function stepOf(update: Expression | null | undefined, name: string): number | undefined {
  const isCounter = (node: { type: string; name?: string }): boolean =>
    node.type === "Identifier" && node.name === name;
  if (update?.type === "UpdateExpression" && isCounter(update.argument))
    return update.operator === "++" ? 1 : -1;
  if (update?.type !== "AssignmentExpression" || !isCounter(update.left) || update.right.type !== "Literal")
    return undefined;
  return update.right.value === 1 ? { "+=": 1, "-=": -1 }[update.operator as string] : undefined;
}

/** The array in `i < array.length`, if its items are simpler than its positions, as with a quorum. */
function sparseListIn(limit: Expression, body: Statement, scope: LexicalScope): SymbolicArray | undefined {
  const isLength =
    limit.type === "MemberExpression" &&
    !limit.computed &&
    limit.property.type === "Identifier" &&
    limit.property.name === "length";
  const list =
    isLength && limit.object.type === "Identifier" && !assignsItemOf(limit.object.name, body)
      ? scope.find(limit.object.name).value
      : undefined;
  return list instanceof SymbolicArray &&
    list.segments.some((segment) => contiguousSpanOfSegment(segment) === undefined)
    ? list
    : undefined;
}

const assignsItemOf = (array: string, body: Statement): boolean =>
  assignedPatternsIn(body)
    .flatMap((target): (AnyNode | null)[] => (target.type === "ArrayPattern" ? target.elements : [target]))
    .some(
      (target) =>
        target?.type === "MemberExpression" &&
        target.object.type === "Identifier" &&
        target.object.name === array,
    );
