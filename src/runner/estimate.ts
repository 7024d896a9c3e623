/** Estimates the cost of a check in a thread, so that the main one can be interrupted. */

import type { EstimateReply, EstimateTask } from "./estimate-worker.ts";
import { runTask } from "./process/task-thread.ts";

/** Runs the task in a worker thread; `undefined` after an interrupt. */
export async function estimateInThread(
  task: EstimateTask,
  signal: AbortSignal,
): Promise<EstimateReply | undefined> {
  if (signal.aborted) return undefined;
  const script = new URL("./estimate-worker.js", import.meta.url);
  const { replies, fault } = await runTask<EstimateReply>(script, task, { cancel: signal });
  return fault === undefined ? replies[0] : { kind: "faulty", message: fault };
}
