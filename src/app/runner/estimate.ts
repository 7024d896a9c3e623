/** Estimates the cost of a check in a thread, so that the main one can be interrupted. */

import { waitForAbort } from "../../search/explore/paths/interruptible.ts";
import type { EstimateReply, EstimateTask } from "./estimate-worker.ts";
import { runTaskInThread } from "./process/task-thread.ts";

/** Runs the task in a worker thread; `undefined` after an interrupt. */
export function estimateInThread(
  task: EstimateTask,
  signal: AbortSignal,
): Promise<EstimateReply | undefined> {
  const script = new URL("./estimate-worker.js", import.meta.url);
  const reply = runTaskInThread<EstimateReply>(script, task, { interrupt: signal }).then(
    ({ replies, fault }) =>
      fault === undefined ? replies[0] : ({ kind: "faulty", message: fault } as const),
  );
  // The thread is left running: Node 20 cannot end one that is loading modules.
  return Promise.race([waitForAbort(signal).then(() => undefined), reply]);
}
