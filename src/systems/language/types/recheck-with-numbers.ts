/** Changes the numbers that a theorem gives, as `--bound` and `--faults` do. */

import type { Assignments } from "../../../modelling/model/assignments.ts";
import type { BoundOrConstantSetting, Theorem } from "../syntax/ast.ts";
import { type TypeCheckResult, typeCheckProgram } from "./check.ts";
import type { TypedProgram } from "./typed.ts";

/**
 * The theorem as if its `given` had these numbers. The program is checked again, since a client may now lack calls, or a
 * family a member that is named.
 */
export function typeCheckAtBounds(
  { program }: TypedProgram,
  theorem: Theorem,
  numbers: Assignments,
): TypeCheckResult & { readonly theorem: Theorem } {
  const { span } = theorem.name;
  const settings = new Map(
    Object.entries(numbers).map(([text, value]): [string, BoundOrConstantSetting] => [
      text,
      { kind: "setting", name: { text, span }, value: { kind: "integer", value, span }, span },
    ]),
  );
  const replaced = theorem.given.map(
    (item) => (item.kind === "setting" && settings.get(item.name.text)) || item,
  );
  const changed = { ...theorem, given: [...new Set([...replaced, ...settings.values()])] };
  const declarations = program.declarations.map((one) => (one === theorem ? changed : one));
  return { ...typeCheckProgram({ ...program, declarations }), theorem: changed };
}
