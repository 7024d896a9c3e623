/** Changes the numbers that a theorem gives, as `--bound` and `--faults` do. */

import { type Assignments, assignmentsText } from "../../model/assignments.ts";
import { BoundsError } from "../../model/model.ts";
import type { Setting, Theorem } from "../syntax/ast.ts";
import { checkProgram } from "../types/check.ts";
import type { TypedProgram } from "../types/typed.ts";
import { EvaluationError } from "./evaluate.ts";

/**
 * Compiles `theorem` as if its `given` had these numbers. The program is checked again, since a client may now lack calls, or
 * a family a member that is named.  @throws BoundsError with the first error
 */
export function withNumbers<Compiled>(
  { program }: TypedProgram,
  theorem: Theorem,
  numbers: Assignments,
  compile: (typed: TypedProgram, theorem: Theorem) => Compiled,
): Compiled {
  const { span, text: name } = theorem.name;
  const settings = new Map(
    Object.entries(numbers).map(([text, value]): [string, Setting] => [
      text,
      { kind: "setting", name: { text, span }, value: { kind: "integer", value, span }, span },
    ]),
  );
  const replaced = theorem.given.map(
    (item) => (item.kind === "setting" && settings.get(item.name.text)) || item,
  );
  const changed = { ...theorem, given: [...new Set([...replaced, ...settings.values()])] };
  const declarations = program.declarations.map((one) => (one === theorem ? changed : one));
  const refusal = ({ message }: { readonly message: string }): BoundsError =>
    new BoundsError(`${name}: with ${assignmentsText(numbers)}, ${message}`);
  const { typed, errors } = checkProgram({ ...program, declarations });
  if (errors[0] !== undefined) throw refusal(errors[0]);
  try {
    return compile(typed, changed);
  } catch (error) {
    throw error instanceof EvaluationError ? refusal(error) : error;
  }
}
