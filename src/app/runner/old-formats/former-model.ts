/** Rebuilds runs of a model that has more states than it had in the releases; see `Model.former`. */

import { instantiate } from "../../../modelling/model/instance.ts";
import { loadModel, type ModelReference } from "../../../modelling/model/load.ts";
import type { Model } from "../../../modelling/model/model.ts";
import type { PlannedRun } from "../plan/plan.ts";

/** The run of the former model, if that differs at these bounds. Its reductions must not depend on where fields lie. */
export function planWithFormerModel(plan: PlannedRun): PlannedRun | undefined {
  const { model, bounds, budgets, address } = plan.instance;
  if (model.former === undefined || (plan.dead ?? plan.order) !== undefined) return undefined;
  const instance = instantiate(model.former(), bounds, budgets);
  if (JSON.stringify(instance.address) === JSON.stringify(address)) return undefined;
  return {
    ...plan,
    instance,
    reference: { module: import.meta.url, export: "formerModel", argument: plan.reference },
  };
}

/** The former model, for worker threads. */
export async function formerModel(reference: ModelReference): Promise<Model> {
  return (await loadModel(reference)).former!();
}
