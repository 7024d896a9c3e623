/** Generates the code that recomputes a derived field after a step; see `Stages`. The result is memoized by the bits that it reads. */

import type { Instance, Transition } from "../../../modelling/model/instance.ts";
import type { DerivedField } from "../../../modelling/model/stages.ts";
import type { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import type { BitPosition } from "../../../modelling/schema/drafts/layout.ts";
import { fieldAddress } from "../../../modelling/schema/types/record.ts";
import { bodyCallSource, type PlainDataActionRerunner } from "./body-call.ts";
import { MemoizedStateFunction } from "./memo.ts";

/** Like `bodyCallSource`. It runs the stages of a body one by one, if it has any. */
export function stagedBodyCallSource(
  runs: PlainDataActionRerunner,
  transition: Transition,
  choice: string,
  before: string,
): string {
  const { stages } = transition.body;
  if (stages === undefined) return bodyCallSource(runs, transition, choice, before);
  const first = bodyCallSource(runs, { ...transition, body: stages.first }, choice, before);
  return `(given = ${first}, given !== false && ${deriveSource(runs.unit, runs.instance, stages.derived)}(), given)`;
}

/** The name of a function that updates the field in `w`. */
function deriveSource(unit: GeneratedCodeUnit, instance: Instance, derived: DerivedField): string {
  const { name, type, next } = derived;
  return unit.define(derived, "derive", (derive) => {
    const memo = new MemoizedStateFunction(instance, (draft) => type.encode(next(draft), name));
    const { word, shift } = fieldAddress(instance.address, name) as BitPosition;
    const mask = (2 ** type.bits - 1) << shift;
    return `function ${derive}() {
      w[${word}] = (w[${word}] & ${~mask}) | (${unit.bind(memo, "memo")}.answer(w) << ${shift});
      ${unit.markWrite}
    }`;
  });
}
