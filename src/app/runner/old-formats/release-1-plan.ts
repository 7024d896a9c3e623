/** Rebuilds runs with the steps that the first release took, so that its checkpoints, certificates and counts stay valid. */

import { instantiate } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { restoreOmittedSteps } from "../../../systems/language/compile/compile-theorem.ts";
import {
  compileNamedTheorem,
  type TheoremLoadArguments,
} from "../../../systems/language/theorem/load-theorem.ts";
import { theoremModel } from "../../../systems/language/theorem/theorem-model.ts";
import { typeCheckProgram } from "../../../systems/language/types/check.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { isTheoremLoadArguments } from "../targets/model-digest.ts";
import { mayTheoremDifferFromRelease } from "./release-1-code.ts";
import { theoremWithDeadLocals } from "./release-1-loops.ts";

/** The run as the first release searched it, if its model now omits steps or locals that no client can observe. */
export function firstReleaseRunPlan(plan: PlannedRun): PlannedRun | undefined {
  const { model, bounds, budgets } = plan.instance;
  const { argument } = plan.reference;
  if (!isTheoremLoadArguments(argument) || argument.over !== undefined) return undefined;
  if (model.whole === undefined && !didReleaseKeepDeadLocals(argument)) return undefined;
  return {
    ...plan,
    instance: instantiate({ ...releasedModel(argument), name: model.name }, bounds, budgets),
    reference: { module: import.meta.url, export: "releasedModel", argument },
  };
}

/** Whether the release kept locals of this theorem's clients that are forgotten now. */
export const didReleaseKeepDeadLocals = ({ program, name }: TheoremLoadArguments): boolean =>
  theoremWithDeadLocals(compileNamedTheorem(typeCheckProgram(program).typed, name)) !== undefined;

/** The release took all steps, except that no pull skipped a time. Here pulls skip times only if a client can observe that. */
export function releasedModel({ program, name }: TheoremLoadArguments): Model {
  const theorem = compileNamedTheorem(typeCheckProgram(program).typed, name);
  return theoremModel({
    ...restoreOmittedSteps(theoremWithDeadLocals(theorem) ?? theorem),
    skipsTimes: theorem.skipsTimes,
  });
}

/** Why this version cannot repeat the search that the release made of this run. */
export function whyReleasedSearchDiffers({ origin: { argument }, instance }: PlannedRun): string | undefined {
  if (!isTheoremLoadArguments(argument)) return undefined;
  const { typed } = typeCheckProgram(argument.program);
  if (
    mayTheoremDifferFromRelease(typed, argument.name) ||
    (argument.over !== undefined && didReleaseKeepDeadLocals(argument))
  )
    return "an earlier version compiled the program differently";
  // A pull that skips needs a second time, and counts as a failure.
  const canSkip = instance.bounds.times !== 1 && instance.budgets.fails !== 0;
  return canSkip && compileNamedTheorem(typed, argument.name).skipsTimes
    ? "an earlier version missed the runs in which a pull skips a time"
    : undefined;
}
