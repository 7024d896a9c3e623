/** Tells a worker that its search has been cut off by the time limit or an interrupt. */

import { unguardedNowMilliseconds } from "../../../modelling/model/audit/audit.ts";
import { SearchControlIndex, type SearchMemory, StopReason, stopSearch } from "../kernel/search-memory.ts";
import type { SearchOptions } from "./search-options.ts";

export function isOutOfTime({ control }: SearchMemory): boolean {
  const reason = control[SearchControlIndex.stop];
  return reason === StopReason.time || reason === StopReason.interrupted;
}

/** Returns the test of whether a search has had its time or its slice. The test gets the steps so far, where they are known. */
export function makeDeadlineTest({ until = Infinity, isSpent }: SearchOptions): (steps?: number) => boolean {
  return (steps) => (until < Infinity && unguardedNowMilliseconds() > until) || isSpent?.(steps) === true;
}

/**
 * Returns the test of whether calls of properties are to be broken off. A resumable search has none: it must check each state that it has
 * stored, since the search that resumes it does not.
 */
export function makePropertyAbortTest(options: SearchOptions): (() => boolean) | undefined {
  if (options.onPause !== undefined) return undefined;
  const { memory } = options;
  const isOverdue = makeDeadlineTest(options);
  return () => {
    if (isOverdue()) stopSearch(memory, StopReason.time);
    return isOutOfTime(memory);
  };
}
