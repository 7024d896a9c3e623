/** Runs with the steps that the first release took, so that its checkpoints, certificates and counts stand. */

import { withAllSteps } from "../../language/theorem/compile-theorem.ts";
import { compileNamed, type TheoremSource } from "../../language/theorem/load-theorem.ts";
import { theoremModel } from "../../language/theorem/theorem-model.ts";
import { checkProgram } from "../../language/types/check.ts";
import { instantiate } from "../../model/instance.ts";
import type { Model } from "../../model/model.ts";
import type { PlannedRun } from "./plan.ts";

/** The run as the first release searched it, if its model now omits steps that no client can observe. */
export function wholePlan(plan: PlannedRun): PlannedRun | undefined {
  const { model, bounds, budgets } = plan.instance;
  if (model.whole === undefined) return undefined;
  const argument = plan.reference.argument as TheoremSource;
  return {
    ...plan,
    instance: instantiate({ ...releasedModel(argument), name: model.name }, bounds, budgets),
    reference: { module: import.meta.url, export: "releasedModel", argument },
  };
}

/** The release took all steps, except that no pull skipped a time. Here pulls skip times only if a client can observe that. */
export function releasedModel({ program, name }: TheoremSource): Model {
  const theorem = compileNamed(checkProgram(program).typed, name);
  return theoremModel({ ...withAllSteps(theorem), skipsTimes: theorem.skipsTimes });
}
