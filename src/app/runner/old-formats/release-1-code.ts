/** Finds theorems that the first release compiled to other code. States name positions in that code, so its checkpoints do not fit. */

import type { Expression, Statement } from "../../../systems/language/syntax/ast.ts";
import { builtInFunctionNames } from "../../../systems/language/syntax/names.ts";
import { expressionsIn, statementsIn } from "../../../systems/language/syntax/visit.ts";
import { isBoundName } from "../../../systems/language/types/check-theorem.ts";
import { transitiveConstantsOf } from "../../../systems/language/types/constants.ts";
import type { TypedProgram } from "../../../systems/language/types/typed.ts";

/** Whether the procedures or the constants of a theorem may differ from those that the release made of it. */
export function mayTheoremDifferFromRelease({ names }: TypedProgram, name: string): boolean {
  const { claim, given } = names.theorems.get(name)!;
  const settings = given.filter((item) => item.kind === "setting");
  const isGiven = (text: string) =>
    !isBoundName(text, names.constants) && settings.some((setting) => setting.name.text === text);
  const used = settings.flatMap(({ value }) => [...transitiveConstantsOf(value, names.constants)]);
  const bodies = names.dapps.get(claim.subject.text)?.procedures.flatMap(({ body }) => body) ?? [];
  return (
    used.some((constant) => isGiven(constant.name.text)) ||
    statementsIn(bodies).some(keepsMore) ||
    expressionsIn(bodies).some(keepsLess)
  );
}

const isProcedure = (one: Expression): boolean =>
  one.kind === "apply" && (one.isOwn || !(builtInFunctionNames as readonly string[]).includes(one.name.text));

const runsProcedure = (expressions: readonly Expression[]): boolean =>
  expressionsIn(expressions).some(isProcedure);

/** `the(x);` and `m[i] := next() + 1;` have a hidden local that they did not have. */
function keepsMore(statement: Statement): boolean {
  if (statement.kind === "evaluate")
    return statement.expression.kind === "apply" && !isProcedure(statement.expression);
  if (statement.kind !== "assign" || statement.value.kind === "apply") return false;
  const { target, value } = statement;
  return expressionsIn(target).some(({ kind }) => kind === "index") && runsProcedure([target, value]);
}

/** `add(x, next())` had a hidden copy of `x`. */
function keepsLess(one: Expression): boolean {
  if (one.kind !== "apply") return false;
  return one.arguments.some(({ kind }, i) => kind === "name" && runsProcedure(one.arguments.slice(i + 1)));
}
