/** Gives the memory of a finished run back before the next one begins. */

import { installedMemoryBytes } from "../../../base/machine.ts";
import { collectGarbage } from "../../../search/explore/breadth-first/collect-garbage.ts";
import { yieldToEventLoop } from "./event-loop.ts";

/** Shared buffers do not count towards the heap, so the collector sees no reason to run until memory is full of them. */
export async function releaseMemory(): Promise<void> {
  // The first pass frees unreachable memory in the background.
  collectGarbage();
  await yieldToEventLoop();
  collectGarbage();
}

/**
 * Releases the memory if finished searches have reserved much, even if they have used little of it. Linux refuses to start a
 * program, such as a solver, for a process that has reserved more than the machine has.
 */
export async function releaseReservedMemory(): Promise<void> {
  if (process.memoryUsage().arrayBuffers > installedMemoryBytes() * MAX_RESERVED_PART) await releaseMemory();
}

const MAX_RESERVED_PART = 1 / 4;
