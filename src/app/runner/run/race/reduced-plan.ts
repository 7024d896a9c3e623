/** Prepares the reductions of `--reduce all` on a thread of its own, so that a search can be watched meanwhile, and can end it. */

import { type Instance, instantiate } from "../../../../modelling/model/instance.ts";
import {
  type ModelRebuildRecipe,
  modelRebuildRecipeOf,
} from "../../../../search/explore/threads/model-task.ts";
import { reductionsOf } from "../../../../verdicts/judge/reductions.ts";
import type { RunPlan } from "../../plan/plan-model.ts";
import type { ReductionSetup } from "../../plan/reductions.ts";
import { runTaskInThread } from "../../process/task-thread.ts";

export interface ReductionPreparationTask extends ModelRebuildRecipe, Pick<RunPlan, "properties"> {}

export type ReductionPreparationReply =
  | { readonly kind: "loaded" }
  | ({ readonly kind: "prepared"; readonly reducers: ReductionSetup } & Pick<Instance, "accessPatterns">);

const WORKER = new URL("./preparation-worker.js", import.meta.url);

/**
 * `plan` with the reductions that pay, which may be none; `undefined` if `signal` ends the preparation.
 * @throws Error if the model's code ends the thread, or never returns
 */
export async function planWithReductions(plan: RunPlan, signal: AbortSignal): Promise<RunPlan | undefined> {
  const { model, bounds, budgets } = plan.instance;
  // A search notes in its instance what it learns, so two searches cannot share one.
  const instance = instantiate(model, bounds, budgets);
  const task = { ...modelRebuildRecipeOf(instance, plan.reference!), properties: plan.properties };
  const prepared = await prepare(task, signal);
  if (prepared?.kind !== "prepared" || signal.aborted) return undefined;
  Object.assign(instance.accessPatterns, prepared.accessPatterns);
  return { ...plan, instance, ...prepared.reducers, reductions: reductionsOf(prepared.reducers) };
}

/** @returns the last reply of the thread */
async function prepare(
  task: ReductionPreparationTask,
  signal: AbortSignal,
): Promise<ReductionPreparationReply | undefined> {
  const cancelled = new AbortController();
  let hasLoaded = false;
  // Node 20 cannot end a thread that loads modules without ending the process.
  const cancelIfDue = (): void => {
    if (hasLoaded && signal.aborted) cancelled.abort();
  };
  signal.addEventListener("abort", cancelIfDue);
  try {
    const { replies, fault } = await runTaskInThread<ReductionPreparationReply>(WORKER, task, {
      // The model has printed once already.
      stdout: true,
      stderr: true,
      interrupt: signal,
      cancel: cancelled.signal,
      hear() {
        hasLoaded = true;
        cancelIfDue();
      },
    });
    if (fault !== undefined && !signal.aborted) throw new Error(fault);
    return replies.at(-1);
  } finally {
    signal.removeEventListener("abort", cancelIfDue);
    cancelled.abort();
  }
}
