/** Tells a worker that its search has been cut off by the time limit or an interrupt. */

import { now } from "../../../modelling/model/audit/audit.ts";
import { Control, type Memory, Stop, stop } from "../kernel/memory.ts";
import type { SearchOptions } from "./search-options.ts";

export function isOutOfTime({ control }: Memory): boolean {
  const reason = control[Control.stop];
  return reason === Stop.time || reason === Stop.interrupted;
}

/** Returns the test of whether a search has had its time or its slice. The test gets the steps so far, where they are known. */
export function overdueOf({ until = Infinity, isSpent }: SearchOptions): (steps?: number) => boolean {
  return (steps) => (until < Infinity && now() > until) || isSpent?.(steps) === true;
}

/**
 * Returns the test of whether calls of properties are to be broken off. A resumable search has none: it must check each state that it has
 * stored, since the search that resumes it does not.
 */
export function abandonmentOf(options: SearchOptions): (() => boolean) | undefined {
  if (options.onPause !== undefined) return undefined;
  const [{ memory }, isOverdue] = [options, overdueOf(options)];
  return () => {
    if (isOverdue()) stop(memory, Stop.time);
    return isOutOfTime(memory);
  };
}
