/** Lists the settings that are one step beyond those of a run. */

import type { Assignments } from "../../../modelling/model/assignments.ts";
import { unrequestedFaultNames } from "../../../modelling/model/generated-parts.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { isBoundName } from "../../../systems/language/types/check-theorem.ts";
import type { RaisedBound } from "../../../verdicts/gate/generated-mutants.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { isTheoremLoadArguments } from "../targets/model-digest.ts";

export interface LargerBounds {
  readonly bounds: Assignments;
  readonly faults: Assignments;
  readonly raised: RaisedBound;
}

/** Each bound, fault budget and given constant plus one, if the model allows that. A bound that ran out comes first, and is also doubled. */
export function largerBounds(plan: PlannedRun, { usedUp = [] }: Run): LargerBounds[] {
  const { model, bounds, budgets: faults } = plan.instance;
  const plusOne = (values: Assignments, isFault: boolean): RaisedBound[] =>
    Object.entries(values).map(([name, from]) => ({ name, isFault, from, to: from + 1 }));
  const ofBounds = plusOne({ ...constantsOf(plan), ...bounds }, false).filter(
    ({ name }) => !model.bounds[name]?.isCutOff || usedUp.includes(name),
  );
  const unnamed = Object.fromEntries(unrequestedFaultNames(plan.instance).map((name) => [name, 0]));
  const ofFaults = plusOne({ ...faults, ...unnamed }, true);
  const spent = ofBounds.filter(({ name }) => usedUp.includes(name));
  const doubled = spent.flatMap((one) => (one.from > 1 ? { ...one, to: 2 * one.from } : []));
  const kept = hasChosenTimes(plan) ? withoutTimes(bounds) : bounds;
  return [...new Set([...spent, ...ofFaults, ...ofBounds, ...doubled])].flatMap((raised) => {
    const change = { [raised.name]: raised.to };
    try {
      const larger = raised.isFault
        ? instantiate(model, kept, { ...faults, ...change })
        : instantiate(model, { ...kept, ...change }, faults);
      return { bounds: larger.bounds, faults: larger.budgets, raised };
    } catch {
      // The model refuses these bounds.
      return [];
    }
  });
}

const withoutTimes = ({ times: _, ...others }: Assignments): Assignments => others;

/** Whether the run has the times that its theorem takes unasked. If Muchado has chosen them, it chooses again for more calls. */
function hasChosenTimes({ reference, instance: { model, bounds, budgets } }: PlannedRun): boolean {
  if (!isTheoremLoadArguments(reference.argument) || bounds.times === undefined) return false;
  return instantiate(model, withoutTimes(bounds), budgets).bounds.times === bounds.times;
}

/** The constants that a theorem gives as numbers. */
function constantsOf({ reference: { argument } }: PlannedRun): Assignments {
  if (!isTheoremLoadArguments(argument)) return {};
  const given = argument.program.declarations.flatMap((one) =>
    one.kind === "theorem" && one.name.text === argument.name ? one.given : [],
  );
  const declared = new Set(
    argument.program.declarations.flatMap((one) => (one.kind === "constant" ? one.name.text : [])),
  );
  const constants = given.flatMap((item) =>
    item.kind === "setting" && item.value.kind === "integer" && !isBoundName(item.name.text, declared)
      ? [[item.name.text, item.value.value] as const]
      : [],
  );
  return Object.fromEntries(constants);
}
