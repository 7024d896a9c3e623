/** Estimates the cost of a check in a thread, so that the main one can be interrupted. */

import { Worker } from "node:worker_threads";
import { aborted } from "../explore/paths/interruptible.ts";
import type { EstimateReply, EstimateTask } from "./estimate-worker.ts";
import { faultOfThread } from "./process/task-thread.ts";

/** Runs the task in a worker thread; `undefined` after an interrupt. */
export function estimateInThread(
  task: EstimateTask,
  signal: AbortSignal,
): Promise<EstimateReply | undefined> {
  const worker = new Worker(new URL("./estimate-worker.js", import.meta.url), { workerData: task });
  const reply = new Promise<EstimateReply>((resolve) => worker.once("message", resolve));
  const fault = faultOfThread(worker, signal).then((message) => ({ kind: "faulty", message }) as const);
  return Promise.race([aborted(signal).then(() => undefined), reply, fault]);
}
