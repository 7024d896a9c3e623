/** Stops the code of a model in hand that runs far beyond the time limit. No other thread watches such a model. */

import { runWithPatchedBuiltIns } from "../../../modelling/model/audit/built-ins/guards.ts";
import { TimedOut, withinTime } from "../../../search/explore/steps/within-time.ts";
import type { CheckLimits } from "../plan/settings.ts";

/** How long a check may go on after `maxSeconds`, to end its step and to rebuild traces. */
const MIN_GRACE_SECONDS = 10;

export class Overdue extends Error {
  override readonly name = "Overdue";

  constructor() {
    super(
      "the model's code did not stop at maxSeconds; does it loop for ever? Check the model by the URL of its file to learn where",
    );
  }
}

/** Calls `code`, and breaks it off wherever it is once the grace is over.  @throws Overdue in that case */
export function runWithHardTimeout<T>(
  { maxSeconds }: Pick<CheckLimits, "maxSeconds">,
  spentSeconds: number,
  code: () => T,
): T {
  if (maxSeconds === undefined) return code();
  const seconds = maxSeconds + Math.max(MIN_GRACE_SECONDS, maxSeconds) - spentSeconds;
  try {
    return runWithPatchedBuiltIns(() => withinTime(Math.max(1, 1000 * seconds), code));
  } catch (error) {
    throw error instanceof TimedOut ? new Overdue() : error;
  }
}
