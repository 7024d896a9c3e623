/** Runs the work for a model in hand in slices, so that the caller's event loop goes on: a test runner gives up on a silent thread. */

import {
  monotonicMilliseconds,
  SEARCH_SLICE_MILLISECONDS,
} from "../../../search/explore/breadth-first/time-slices.ts";
import type { Interruptible } from "../../../search/explore/paths/interruptible.ts";
import type { CheckLimits } from "../plan/settings.ts";
import { yieldToEventLoop } from "../process/event-loop.ts";
import { runWithHardTimeout } from "./overdue.ts";

/** @throws Overdue */
export async function finishInTimeSlices<T>(
  work: Interruptible<T>,
  limits: Pick<CheckLimits, "maxSeconds">,
  spentSeconds: () => number,
): Promise<T> {
  for (;;) {
    const { done, value } = runWithHardTimeout(limits, spentSeconds(), () => runOneTimeSlice(work));
    if (done) return value;
    await yieldToEventLoop();
  }
}

/** Does the work for one slice of time, or to its end. */
export function runOneTimeSlice<T>(work: Interruptible<T>): ReturnType<Interruptible<T>["next"]> {
  const end = monotonicMilliseconds() + SEARCH_SLICE_MILLISECONDS;
  let next = work.next();
  while (!next.done && monotonicMilliseconds() < end) next = work.next();
  return next;
}
