/** A worker thread that estimates one check, so that the main one can be interrupted. */

import type { Instance } from "../../modelling/model/instance.ts";
import { type ModelRebuildRecipe, rebuildModelInstance } from "../../search/explore/threads/model-task.ts";
import { type CostEstimate, estimateCost, FaultyModel } from "../../verdicts/estimate/estimate.ts";
import type { Reduction } from "../../verdicts/judge/run.ts";
import type { ReductionSetup } from "./plan/reductions.ts";
import { allowedReductionSetup } from "./plan/reductions.ts";
import { serveThreadTask } from "./process/task-thread.ts";

export interface EstimateTask extends ModelRebuildRecipe {
  readonly properties: readonly string[];
  readonly reductions: readonly Reduction[];
  readonly maxSeconds: number;
}

/** The result of a task: an estimate, or a fault of the model. */
export type EstimateReply =
  | { readonly kind: "estimated"; readonly cost: CostEstimate }
  | { readonly kind: "faulty"; readonly message: string };

async function* work(task: EstimateTask): AsyncGenerator<EstimateReply> {
  const { properties, reductions, maxSeconds } = task;
  // Smaller bounds may refuse a reduction: with no two nodes left, for instance.
  const reductionAt = (instance: Instance): ReductionSetup =>
    allowedReductionSetup(instance, properties, reductions);
  try {
    const cost = estimateCost(await rebuildModelInstance(task), { properties, maxSeconds, reductionAt });
    yield { kind: "estimated", cost };
  } catch (error) {
    if (!(error instanceof FaultyModel)) throw error;
    yield { kind: "faulty", message: error.message };
  }
}

void serveThreadTask(work);
