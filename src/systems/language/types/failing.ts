/** A fixed-point analysis of which variables and results may be FAIL. */

import type { DappDeclaration, Expression, Procedure } from "../syntax/ast.ts";
import { builtInOperations } from "../syntax/names.ts";
import { expressionsIn, statementsIn } from "../syntax/visit.ts";

/**
 * The names in an application that may be FAIL: `procedure.local`, `this.variable`, and `procedure` for its result. This
 * is a fixed point. FAIL comes from operations that may fail, from the word itself, and from `return;`.
 */
export function namesThatMayFail(dapp: DappDeclaration): Set<string> {
  const failing = new Set<string>();
  const byName = new Map(dapp.procedures.map((procedure) => [procedure.name.text, procedure]));
  // Forth and back, since FAIL goes from procedure to procedure along the calls, whichever stands first.
  const order = [...dapp.procedures, ...dapp.procedures.toReversed()];
  for (let size = -1; size !== failing.size;) {
    size = failing.size;
    for (const procedure of order) addFailing(dapp, byName, procedure, failing);
  }
  return failing;
}

/** Whether `expression`, inside `procedure`, may be FAIL. */
export function mayEvaluateToFail(
  expression: Expression,
  procedure: Procedure,
  dapp: DappDeclaration,
  failing: ReadonlySet<string>,
): boolean {
  switch (expression.kind) {
    case "fail":
      return true;
    case "name":
      return failing.has(placeName(expression, procedure, dapp));
    case "apply":
      return failing.has(expression.name.text);
    case "call":
      return (
        builtInOperations.includes(expression.operation.text) ||
        expression.form === "" ||
        expression.form === "?"
      );
    default:
      return false;
  }
}

function placeName(name: Expression & { kind: "name" }, procedure: Procedure, dapp: DappDeclaration): string {
  const isParameter = procedure.parameters.some((parameter) => parameter.name.text === name.name);
  const isVariable = dapp.variables.some((variable) => variable.name.text === name.name);
  return name.isOwn || (isVariable && !isParameter)
    ? `this.${name.name}`
    : `${procedure.name.text}.${name.name}`;
}

function addFailing(
  dapp: DappDeclaration,
  byName: ReadonlyMap<string, Procedure>,
  procedure: Procedure,
  failing: Set<string>,
): void {
  const mayBeFail = (value: Expression): boolean => mayEvaluateToFail(value, procedure, dapp, failing);
  for (const statement of statementsIn(procedure.body)) {
    if (statement.kind === "assign" && statement.target.kind === "name" && mayBeFail(statement.value))
      failing.add(placeName(statement.target, procedure, dapp));
    if (statement.kind === "return" && (statement.value === undefined || mayBeFail(statement.value)))
      failing.add(procedure.name.text);
  }
  for (const expression of expressionsIn(procedure.body)) {
    linkArguments(expression, procedure, dapp, byName, failing);
  }
}

/** A variable that is handed to a procedure is the procedure's parameter: what fails there fails here. */
function linkArguments(
  expression: Expression,
  procedure: Procedure,
  dapp: DappDeclaration,
  byName: ReadonlyMap<string, Procedure>,
  failing: Set<string>,
): void {
  if (expression.kind !== "apply") return;
  const callee = byName.get(expression.name.text);
  expression.arguments.forEach((argument, i) => {
    const parameter = callee?.parameters[i];
    if (callee === undefined || parameter === undefined) return;
    const inner = `${callee.name.text}.${parameter.name.text}`;
    if (mayEvaluateToFail(argument, procedure, dapp, failing)) failing.add(inner);
    if (argument.kind === "name" && failing.has(inner)) failing.add(placeName(argument, procedure, dapp));
  });
}
