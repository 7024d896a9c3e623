/** The `sweep()` function, which searches for a defect without being told its bounds, from a test or a program. */

import type { SweepOptions } from "../runner/plan/request.ts";
import { verifyModel } from "./check.ts";
import type { CheckResult } from "./check-result.ts";
import { isModelPathOrUrl, validateApiOptions } from "./require-options.ts";

export type { SweepOptions };

/**
 * Checks one choice of bounds after another, as `muchado sweep` does. It takes the URL of a model file, or a target. The result is
 * the check that is violated, or else an inconclusive one; `sweep.held` lists the largest bounds that hold, and
 * `sweep.unconfirmed` the checks of suspected violations that a limit has stopped.
 * @throws as `check` does
 */
export async function sweep(model: URL | string, options: SweepOptions = {}): Promise<CheckResult> {
  if (!isModelPathOrUrl(model))
    throw new TypeError("sweep takes the URL of a model file, since other threads load the model");
  validateApiOptions("sweep", options, model);
  const { bounds = {}, faults = {}, results: folder, seed, ...rest } = options;
  const { toCheckResult } = await import("./check-result.ts");
  return toCheckResult(await verifyModel(model, { ...rest, sweeping: { bounds, faults, folder, seed } }));
}
