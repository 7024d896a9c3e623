/** Checks a model in hand: an object of the caller's, which has no file that other threads could load. */

import { inspect } from "node:util";
import { markModelUninstrumented } from "../../modelling/model/audit/row-watch.ts";
import type { Model } from "../../modelling/model/model.ts";
import { DEFAULT_SEARCH_MEMORY_BYTES } from "../../search/explore/explore.ts";
import type { Run } from "../../verdicts/judge/run.ts";
import type { RunPlan, TimeoutGuard } from "./plan/plan-model.ts";
import { planModelRun } from "./plan/plan-model.ts";
import type { CheckOptions, ProofMode } from "./plan/request.ts";
import { checkSettingsOf } from "./plan/request.ts";
import { yieldToEventLoop } from "./process/event-loop.ts";
import { releaseReservedMemory } from "./process/release-memory.ts";
import { UsageError } from "./process/usage-error.ts";
import { executeRunPlan } from "./run/carry-out.ts";
import { runWithHardTimeout } from "./run/overdue.ts";
import { SILENT_PROGRESS_DISPLAY } from "./run/progress.ts";
import { wholeMachineResources } from "./run/run-context.ts";

/** Settles when the latest check has ended. Checks run one after another, since they share the thread and the caches of the engine. */
let latest: Promise<unknown> = Promise.resolve();

/** @throws BoundsError, RangeError, NoSymmetry or NoOrder for options that the model cannot have */
export function checkOnThisThread(model: Model, options: CheckOptions & ProofMode): Promise<Run> {
  const run = latest.then(yieldToEventLoop).then(() => checkNow(model, options));
  latest = run.then(
    () => {},
    () => {},
  );
  return run;
}

async function checkNow(model: Model, options: CheckOptions & ProofMode): Promise<Run> {
  // Planning a proof starts the solver. A check starts nothing, and a collection would take longer than many checks do.
  if (options.proving) await releaseReservedMemory();
  markModelUninstrumented(model);
  try {
    const { reduce = "none", maxBytes = DEFAULT_SEARCH_MEMORY_BYTES } = options;
    const settings = checkSettingsOf({
      ...options,
      target: model.name,
      reduce,
      maxBytes,
      ...(!options.proving && { workers: 1 }),
    });
    const guard: TimeoutGuard = (_, code) => runWithHardTimeout(settings.limits, 0, code);
    const planned = planModelRun({ name: model.name, model }, settings, guard);
    const plan = { ...planned, repeat: repeatCall(planned, options) };
    return await executeRunPlan(
      plan,
      settings,
      wholeMachineResources(new AbortController().signal, SILENT_PROGRESS_DISPLAY.begin("")),
    );
  } catch (error) {
    throw error instanceof UsageError ? (error.cause ?? error) : error;
  }
}

/** The call that repeats the run. It spells out bounds and budgets, so that it means the same when the defaults change. */
function repeatCall(
  { instance, proof }: Omit<RunPlan, "repeat">,
  { bounds: _, faults, proving, isFresh: __, ...others }: CheckOptions & ProofMode,
): string {
  const spelt = proof
    ? { bounds: proof.scope.fixed, faults, ...proving }
    : { bounds: instance.bounds, faults: instance.budgets };
  const all = Object.entries({ ...spelt, ...others });
  const given = all.filter(([, value]) => value !== undefined && inspect(value) !== "{}");
  const text = inspect(Object.fromEntries(given), { breakLength: Infinity, depth: Infinity });
  return `${proof ? "prove" : "check"}(model, ${text})`;
}
