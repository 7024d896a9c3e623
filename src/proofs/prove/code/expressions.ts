/** Evaluates the expressions of JavaScript on symbolic values. */

import type {
  ArrayExpression,
  AssignmentExpression,
  CallExpression,
  Expression,
  Identifier,
  MemberExpression,
  NewExpression,
  Node,
  ObjectExpression,
  Pattern,
} from "acorn";
import { literal, ONE, Term } from "../logic/term.ts";
import { callSymbolicWithThis } from "../values/callable.ts";
import { noteOperandsWatchpoint } from "../values/concrete.ts";
import {
  type CodeLocation,
  noteBooleanValueBranches,
  noteConditionBranches,
  refuseToProve,
  symbolicExecution,
} from "../values/execution.ts";
import type { MutableCell } from "../values/journal.ts";
import { SymbolicArray } from "../values/list.ts";
import { numberValue } from "../values/numbers.ts";
import { templateLiteralValue } from "../values/printed.ts";
import { SymbolicRecord } from "../values/record.ts";
import { singleItemSegment } from "../values/segment.ts";
import { requirePrintable } from "../values/texts.ts";
import {
  GuardedUnion,
  integerTermOf,
  isNullish,
  isTruthy,
  mapUnionCases,
  narrowToPathCondition,
  OpaqueValue,
  runBothBranches,
  SymbolicObject,
  unionCasesOf,
  type Value,
  valueKindOf,
  withoutNullish,
} from "../values/value.ts";
import { evaluateNewExpression, refuseNewExpression } from "./globals.ts";
import { symbolicItemsOf } from "./lists.ts";
import { readMember, writeMember } from "./members.ts";
import { applyBinaryOperator, applyUnaryOperator } from "./operators.ts";
import { destructure, evaluatePropertyKey } from "./patterns.ts";
import type { LexicalScope } from "./scope.ts";
import { recordNumericThresholds } from "./thresholds.ts";

export function evaluateExpression(node: Expression, scope: LexicalScope): Value {
  scope.visit(node);
  const part = (inner: Expression): Value => {
    const value = evaluateExpression(inner, scope);
    scope.visit(node);
    return value;
  };
  const operand = (inner: Expression): Value => noteAsData(part(inner), inner, scope);
  switch (node.type) {
    case "Literal":
      if (typeof node.value === "number") return numberValue(node.value);
      if (typeof node.value === "string" || typeof node.value === "boolean") return literal(node.value);
      return node.raw === "null" ? null : refuseToProve(`a proof cannot follow ${node.raw}`);
    case "Identifier":
      return narrowToPathCondition(scope.find(node.name).value);
    case "ThisExpression":
      // The engine may call a function as a method of its own objects, and outside strict mode there is always a `this`.
      return (
        scope.find("this").value ??
        refuseToProve("a proof can follow `this` only in a method that the model calls")
      );
    case "TemplateLiteral":
      return templateLiteralValue(
        node.quasis.flatMap(({ value }, i) => [
          ...(value.cooked ? [literal(value.cooked)] : []),
          ...node.expressions.slice(i, i + 1).map((inner) => printable(part(inner))),
        ]),
      );
    case "ArrayExpression":
      return listOf(node, scope).noted();
    case "ObjectExpression":
      return objectOf(node, scope);
    case "ArrowFunctionExpression":
    case "FunctionExpression":
      return scope.surroundings.close(node, scope);
    case "UnaryExpression":
      return applyUnaryOperator(node.operator, (node.operator === "!" ? part : operand)(node.argument));
    case "BinaryExpression": {
      const [left, right] = [operand(node.left as Expression), operand(node.right)];
      noteOperandsWatchpoint([left, right].map(withoutObjects));
      return operate(node.operator, left, right);
    }
    case "LogicalExpression":
      return evaluateLogical(node.operator, evaluateBranchCondition(node, node.left, scope), {
        place: scope.surroundings.placeOf(node.right),
        value: () => part(node.right),
      });
    case "ConditionalExpression":
      return runBothBranches(
        noteConditionBranches(isTruthy(evaluateBranchCondition(node, node.test, scope))),
        () => part(node.consequent),
        () => part(node.alternate),
      );
    case "SequenceExpression":
      return node.expressions.map(part).at(-1);
    case "UpdateExpression": {
      const { get, set } = reference(node.argument as Identifier, scope);
      const old = integerTermOf(get());
      const next = set(applyBinaryOperator(node.operator[0]!, old, ONE));
      return node.prefix ? next : old;
    }
    case "AssignmentExpression":
      return assign(node, scope);
    case "ChainExpression":
      return evaluateChain(node.expression, scope, (value) => value);
    case "MemberExpression":
    case "CallExpression":
      return evaluateChain(node, scope, (value) => value);
    case "NewExpression": {
      const name = node.callee.type === "Identifier" ? node.callee.name : "…";
      const callee = ["Array", "Map", "Set"].includes(name) ? part(node.callee) : refuseNewExpression(name);
      return evaluateNewExpression(callee, listOf(node, scope));
    }
    default:
      return refuseToProve(`a proof cannot follow this ${syntaxTypeInWords(node.type)}`);
  }
}

/** Evaluates what decides on a branch or an item: a test, the left side of `&&`, or an index. */
export function evaluateBranchCondition(owner: Node, test: Expression, scope: LexicalScope): Value {
  const value = evaluateExpression(test, scope);
  scope.visit(owner);
  noteOperandsWatchpoint([withoutObjects(value)]);
  return value;
}

/** A template prints each part at once, and a later part may change it. */
function printable(value: Value): Value {
  requirePrintable(value);
  return value;
}

function operate(operator: string, left: Value, right: Value): Value {
  const result = applyBinaryOperator(operator, left, right);
  // The term of a remainder does not show its divisor.
  if (operator === "%") recordNumericThresholds(applyBinaryOperator(">=", left, right));
  return recordNumericThresholds(result);
}

/** Notes a value that is stored, passed on or computed with.  @returns the value */
function noteAsData(value: Value, node: Expression, scope: LexicalScope): Value {
  if (value instanceof Term && value.sort === "Bool" && value.literal === undefined)
    noteBooleanValueBranches(value, scope.surroundings.placeOf(node));
  return recordNumericThresholds(value);
}

const evaluateAsData = (node: Expression, scope: LexicalScope): Value =>
  noteAsData(evaluateExpression(node, scope), node, scope);

/** The contents of an object may still change. */
const withoutObjects = (value: Value): Value =>
  new GuardedUnion(
    unionCasesOf(value).map(({ when, value: one }) => ({
      when,
      value: one instanceof SymbolicObject ? ANY_THING : one,
    })),
  );

const ANY_THING = new OpaqueValue("an operand");

/** `try statement` for `TryStatement`. */
export const syntaxTypeInWords = (type: string): string => type.replaceAll(/\B[A-Z]/g, " $&").toLowerCase();

/** The right side of `&&`, `||` or `??`. */
interface Operand {
  readonly place: CodeLocation;
  value(): Value;
}

function evaluateLogical(operator: string, left: Value, { place, value: right }: Operand): Value {
  if (operator === "??")
    return runBothBranches(
      noteConditionBranches(isNullish(left), "the need for a default", place),
      right,
      () => withoutNullish(left),
    );
  const isAnd = operator === "&&";
  const holds = noteConditionBranches(isTruthy(left), `the left side of ${operator}`, place);
  const kept = (): Value =>
    mapUnionCases(left, (one) => (valueKindOf(one) === "Bool" ? literal(!isAnd) : one));
  return isAnd ? runBothBranches(holds, right, kept) : runBothBranches(holds, kept, right);
}

/** The items of an array, or the arguments of a call. */
function listOf(node: ArrayExpression | CallExpression | NewExpression, scope: LexicalScope): SymbolicArray {
  const parts = (node.type === "ArrayExpression" ? node.elements : node.arguments).map((part) => {
    if (part === null) return refuseToProve("a proof cannot follow an array with holes");
    if (part.type === "SpreadElement")
      return {
        operand: ANY_THING,
        segments: symbolicItemsOf(evaluateExpression(part.argument, scope)).segments,
      };
    const value = evaluateAsData(part, scope);
    return { operand: withoutObjects(value), segments: [singleItemSegment(value)] };
  });
  scope.visit(node);
  noteOperandsWatchpoint(parts.map(({ operand }) => operand));
  return new SymbolicArray(parts.flatMap(({ segments }) => segments));
}

function objectOf({ properties }: ObjectExpression, scope: LexicalScope): Value {
  let object: Value = new SymbolicRecord([]);
  const extended = (old: Value, more: Iterable<readonly [string, Value]>): Value =>
    mapUnionCases(old, (one) => new SymbolicRecord([...(one as SymbolicRecord).entries(), ...more]));
  for (const property of properties) {
    const old: Value = object;
    if (property.type === "SpreadElement") {
      object = mapUnionCases(evaluateExpression(property.argument, scope), (one) =>
        valueKindOf(one) === "Name"
          ? refuseToProve("a proof cannot spread a string")
          : extended(old, one instanceof SymbolicObject ? one.entries() : []),
      );
    } else if (property.kind === "init") {
      const name = evaluatePropertyKey(property, (key) => evaluateExpression(key, scope));
      if (name === "__proto__") refuseToProve("a proof cannot follow an object with a prototype of its own");
      object = extended(old, [[name, evaluateAsData(property.value, scope)]]);
    } else {
      scope.visit(property);
      refuseToProve("a proof cannot follow a getter or a setter: write a function");
    }
  }
  return object;
}

/** Evaluates members and calls, and hands the result to `rest`, unless a `?.` on the way skips that. */
function evaluateChain(
  node: Expression,
  scope: LexicalScope,
  rest: (value: Value, self?: Value) => Value,
): Value {
  if (node.type !== "MemberExpression" && node.type !== "CallExpression")
    return rest(evaluateExpression(node, scope));
  const inner = (node.type === "MemberExpression" ? node.object : node.callee) as Expression;
  return evaluateChain(inner, scope, (value, self) => {
    const next = (found: Value): Value =>
      node.type === "MemberExpression"
        ? rest(recordNumericThresholds(readMember(found, keyIn(node, scope))), found)
        : rest(recordNumericThresholds(evaluateCall(node, found, self, scope)));
    return node.optional
      ? runBothBranches(
          noteConditionBranches(isNullish(value), "the absence before ?.", scope.surroundings.placeOf(node)),
          () => undefined,
          () => next(withoutNullish(value)),
        )
      : next(value);
  });
}

function keyIn(node: MemberExpression, scope: LexicalScope): Value {
  const { property, computed } = node;
  const key =
    property.type === "Identifier" && !computed
      ? literal(property.name)
      : evaluateBranchCondition(node, property as Expression, scope);
  scope.visit(property);
  return key;
}

function evaluateCall(node: CallExpression, callee: Value, self: Value, scope: LexicalScope): Value {
  if (node.callee.type === "ChainExpression") refuseToProve("a proof cannot follow (a?.b)(…): write a?.b(…)");
  const given = listOf(node, scope);
  scope.visit(node.callee.type === "MemberExpression" ? node.callee.property : node);
  return callSymbolicWithThis(callee, self, given);
}

/** A variable or a field. Its object and its key are evaluated once. */
function reference(
  target: Identifier | MemberExpression,
  scope: LexicalScope,
): { get(): Value; set(value: Value): Value } {
  const [object, key] =
    target.type === "Identifier"
      ? []
      : [evaluateExpression(target.object as Expression, scope), keyIn(target, scope)];
  return {
    get: () => (target.type === "Identifier" ? scope.find(target.name).value : readMember(object, key)),
    set(value) {
      scope.visit(target);
      if (target.type === "Identifier") assignVariable(scope.find(target.name), value);
      else writeMember(object, key, value);
      return value;
    },
  };
}

function assignVariable(cell: MutableCell, value: Value): void {
  if (cell.value instanceof SymbolicObject && cell.value.isWholeState)
    symbolicExecution.doubts.add("next state");
  cell.assign(value);
}

function assign({ operator, left, right }: AssignmentExpression, scope: LexicalScope): Value {
  if (left.type !== "Identifier" && left.type !== "MemberExpression") {
    const value = evaluateExpression(right, scope);
    destructure(left, () => value, {
      evaluate: (inner) => evaluateExpression(inner, scope),
      target: (node) => reference(node, scope).set,
    });
    return value;
  }
  const { get, set } = reference(left, scope);
  const combining = operator.slice(0, -1);
  if (combining === "") return set(evaluateAsData(right, scope));
  if (["&&", "||", "??"].includes(combining))
    return evaluateLogical(combining, get(), {
      place: scope.surroundings.placeOf(right),
      value: () => set(evaluateAsData(right, scope)),
    });
  return set(operate(combining, get(), evaluateAsData(right, scope)));
}

/** Declares the variables of a pattern in `scope`. */
export function declarePatternVariables(pattern: Pattern, value: Value, scope: LexicalScope): void {
  scope.visit(pattern);
  destructure(pattern, () => value, {
    evaluate: (inner) => evaluateExpression(inner, scope),
    target: (node) => (part) => scope.declare((node as Identifier).name, part),
  });
}
