/** Type-checks the statements of methods and procedures. */

import { didYouMean } from "../../../base/suggestion.ts";
import type {
  Expression,
  IdentifierWithSpan,
  InvariantDeclaration,
  Procedure,
  Statement,
} from "../syntax/ast.ts";
import { assignedNames, expressionsIn, statementsIn } from "../syntax/visit.ts";
import type { TypeCheckerState } from "./checker-state.ts";
import { booleanConditionHint, expectExpressionType, inferElementType, inferType } from "./infer.ts";
import { type NameScope, resolveNameInScope } from "./scope.ts";
import type { CallSignature } from "./typed.ts";
import { boolType, intType, nothingType, type Type } from "./types.ts";

/** Checks the body of a method or procedure in the scope of its owner. Every name it assigns that is nothing else is a
 *  local, from beginning to end. */
export function typeCheckProcedureBody(
  checking: TypeCheckerState,
  outer: NameScope,
  procedure: Procedure,
  signature: CallSignature,
): void {
  const locals = new Map<string, Type>();
  procedure.parameters.forEach((parameter, i) => {
    if (locals.has(parameter.name.text)) {
      checking.error(parameter.name.span, `two parameters are called \`${parameter.name.text}\``);
    }
    if (parameter.isFresh && outer.place === "method")
      checking.error(
        parameter.name.span,
        "a method has no fresh parameters",
        "mark the procedure's parameter",
      );
    locals.set(parameter.name.text, signature.parameters[i]!);
  });
  for (const name of assignedNames(procedure.body)) {
    if (locals.has(name.text) || isTaken(checking, outer, name)) continue;
    locals.set(name.text, checking.unifier.fresh());
  }
  const body: Body = { checking, scope: { ...outer, locals }, result: signature.result };
  checkStatements(body, procedure.body, false);
  if (!returnsValue(procedure.body)) checking.unifier.unify(signature.result, nothingType);
  reportUnread(checking, outer, procedure);
}

interface Body {
  readonly checking: TypeCheckerState;
  readonly scope: NameScope;
  readonly result: Type;
}

function isTaken(checking: TypeCheckerState, outer: NameScope, name: IdentifierWithSpan): boolean {
  return (
    resolveNameInScope(checking, outer, { kind: "name", name: name.text, isOwn: false, span: name.span }) !==
    undefined
  );
}

function checkStatements(body: Body, statements: readonly Statement[], isInLoop: boolean): void {
  for (const statement of statements) checkStatement(body, statement, isInLoop);
}

function checkStatement(body: Body, statement: Statement, isInLoop: boolean): void {
  const { checking, scope } = body;
  switch (statement.kind) {
    case "assign":
      checkAssignment(body, statement);
      return;
    case "evaluate":
      checkEvaluation(body, statement.expression);
      return;
    case "if":
      for (const branch of statement.branches) {
        expectExpressionType(
          checking,
          scope,
          branch.condition,
          boolType,
          "a condition",
          booleanConditionHint,
        );
        checkStatements(body, branch.body, isInLoop);
      }
      checkStatements(body, statement.otherwise ?? [], isInLoop);
      return;
    case "while":
      expectExpressionType(
        checking,
        scope,
        statement.condition,
        boolType,
        "a condition",
        booleanConditionHint,
      );
      checkStatements(body, statement.body, true);
      return;
    case "for-range":
      expectExpressionType(checking, scope, statement.from, intType, "the beginning of a range");
      expectExpressionType(checking, scope, statement.to, intType, "the end of a range");
      checkLoopVariable(body, statement.variable, intType);
      checkStatements(body, statement.body, true);
      return;
    case "for-each":
      checkLoopVariable(body, statement.variable, inferElementType(checking, scope, statement.list));
      checkStatements(body, statement.body, true);
      return;
    case "block":
      checkStatements(body, statement.body, isInLoop);
      return;
    case "break":
    case "continue":
      if (!isInLoop) {
        checking.error(
          statement.span,
          `\`${statement.kind}\` stands outside of a loop`,
          "leave a body with `return;`",
        );
      }
      return;
    case "return":
      checkReturn(body, statement);
      return;
    case "abort":
      if (scope.place !== "procedure") {
        const hint = "answer a refusal, as in `return false;`, and let the procedure that calls it abort";
        checking.error(statement.span, "a method cannot abort", hint);
      }
      return;
    case "assert":
      checkAssertion(body, statement.condition);
      return;
    case "effect":
    case "invariant":
      checkHint(body, statement);
      return;
  }
}

function checkAssertion({ checking, scope }: Body, condition: Expression): void {
  const acting = expressionsIn(condition).find(
    (part) => part.kind === "call" || (part.kind === "apply" && scope.procedures.has(part.name.text)),
  );
  if (acting !== undefined)
    checking.error(acting.span, "an assertion makes no calls", "assign the answer to a local first");
  expectExpressionType(checking, scope, condition, boolType, "an assertion", booleanConditionHint);
}

function checkHint(
  { checking, scope, result }: Body,
  hint: Statement & { kind: "effect" | "invariant" },
): void {
  if (scope.place !== "procedure") {
    const instead = hint.kind === "effect" ? "a method takes effect as a whole" : "write `assert …;`";
    checking.error(hint.span, `\`${hint.kind}\` belongs in a procedure`, instead);
  } else if (hint.kind === "invariant")
    typeCheckInvariant(checking, { ...scope, clientVariables: scope.own }, hint, result);
}

/** @param result the type of the procedure's result, if the invariant stands in one */
export function typeCheckInvariant(
  checking: TypeCheckerState,
  outer: NameScope,
  { predicate }: InvariantDeclaration,
  result?: Type,
): void {
  const invariant = { invocations: new Map(), ...(result && { result }) };
  expectExpressionType(
    checking,
    { ...outer, place: "predicate", invariant },
    predicate,
    boolType,
    "an invariant",
    booleanConditionHint,
  );
}

function checkAssignment(body: Body, statement: Statement & { kind: "assign" }): void {
  const { checking, scope } = body;
  const { target, value } = statement;
  const isLocal = target.kind === "name" && scope.place === "procedure";
  const type = inferType(checking, scope, value, isLocal ? "fail" : "value");
  if (!checkPlace(checking, scope, target, target)) return;
  const place = inferType(checking, scope, target);
  checking.expect(value.span, type, place, "the value assigned");
}

/** Whether `target` is a variable, or a part of one; reported if not. */
function checkPlace(
  checking: TypeCheckerState,
  scope: NameScope,
  target: Expression,
  whole: Expression,
): boolean {
  switch (target.kind) {
    case "field":
    case "index":
      return checkPlace(checking, scope, target.of, whole);
    case "name": {
      const meaning = resolveNameInScope(checking, scope, target);
      if (meaning === undefined || meaning.kind === "local" || meaning.kind === "own") return true;
      const what = { object: "an object", constant: "a constant", member: "a member of an enumeration" };
      const hint =
        meaning.kind === "object" && whole !== target
          ? "only the object's own methods change its fields"
          : "choose another name for the local";
      checking.error(
        target.span,
        `\`${target.name}\` is ${what[meaning.kind]} and cannot be assigned to`,
        hint,
      );
      return false;
    }
    default:
      checking.error(
        target.span,
        "this cannot be assigned to",
        target.kind === "tuple"
          ? "assign the whole to a local, and take it apart: `pair := …; x := pair[0];`"
          : "the left of `:=` is a variable, a field `x.f`, or an entry `x[k]`",
      );
      return false;
  }
}

function checkEvaluation(body: Body, expression: Expression): void {
  inferType(body.checking, body.scope, expression);
  if (expression.kind === "call" || expression.kind === "apply") return;
  if (expression.kind === "binary" && expression.operator === "==") {
    body.checking.error(expression.span, "a comparison does nothing by itself", "assign with `:=`");
  } else {
    body.checking.error(expression.span, "this does nothing", "a statement calls, assigns, or steers");
  }
}

function checkLoopVariable(body: Body, variable: IdentifierWithSpan, type: Type): void {
  const { checking, scope } = body;
  const local = scope.locals.get(variable.text);
  if (local === undefined) {
    const hint = "choose another name for the variable of the loop";
    checking.error(variable.span, `\`${variable.text}\` is something else already`, hint);
  } else checking.expect(variable.span, type, local, `\`${variable.text}\``);
}

function checkReturn(body: Body, statement: Statement & { kind: "return" }): void {
  const { checking, scope } = body;
  if (statement.value === undefined) return;
  const type = inferType(checking, scope, statement.value, scope.place === "procedure" ? "fail" : "value");
  checking.expect(statement.value.span, type, body.result, "what is returned", "all returns answer one type");
}

/** A local that is never read and looks like a field was meant to be that field. */
function reportUnread(checking: TypeCheckerState, outer: NameScope, procedure: Procedure): void {
  const read = namesRead(procedure.body);
  for (const name of assignedNames(procedure.body)) {
    if (read.has(name.text) || isTaken(checking, outer, name)) continue;
    if (procedure.parameters.some((parameter) => parameter.name.text === name.text)) continue;
    const meant = didYouMean(name.text, outer.own.keys());
    if (meant !== undefined) checking.error(name.span, `\`${name.text}\` is assigned and never read`, meant);
  }
}

/** Whether a `return` with a value other than FAIL stands anywhere in the body. */
function returnsValue(statements: readonly Statement[]): boolean {
  return statementsIn(statements).some(
    (statement) =>
      statement.kind === "return" && statement.value !== undefined && statement.value.kind !== "fail",
  );
}

/** The names that a body reads. Assigning to a whole variable does not read it. */
function namesRead(statements: readonly Statement[]): Set<string> {
  const targets = new Set<Expression>(
    statementsIn(statements).flatMap((statement) => (statement.kind === "assign" ? [statement.target] : [])),
  );
  const read = expressionsIn(statements).filter((expression) => !targets.has(expression));
  return new Set(read.flatMap((expression) => (expression.kind === "name" ? [expression.name] : [])));
}
