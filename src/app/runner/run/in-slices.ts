/** Runs the work for a model in hand in slices, so that the caller's event loop goes on: a test runner gives up on a silent thread. */

import { realNow, SLICE_MILLISECONDS } from "../../../search/explore/breadth-first/time-slices.ts";
import type { Interruptible } from "../../../search/explore/paths/interruptible.ts";
import type { CheckLimits } from "../plan/settings.ts";
import { yieldToEventLoop } from "../process/event-loop.ts";
import { runUntilOverdue } from "./overdue.ts";

/** @throws Overdue */
export async function finishInSlices<T>(
  work: Interruptible<T>,
  limits: Pick<CheckLimits, "maxSeconds">,
  spentSeconds: () => number,
): Promise<T> {
  for (;;) {
    const { done, value } = runUntilOverdue(limits, spentSeconds(), () => nextSlice(work));
    if (done) return value;
    await yieldToEventLoop();
  }
}

/** Does the work for one slice of time, or to its end. */
export function nextSlice<T>(work: Interruptible<T>): ReturnType<Interruptible<T>["next"]> {
  const end = realNow() + SLICE_MILLISECONDS;
  let next = work.next();
  while (!next.done && realNow() < end) next = work.next();
  return next;
}
