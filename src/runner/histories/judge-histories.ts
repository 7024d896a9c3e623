/** Judges histories in a thread, so that the main one can be interrupted. */

import { Worker } from "node:worker_threads";
import { faultOfThread } from "../process/task-thread.ts";
import type { ProgressDisplay } from "../run/progress.ts";
import type { HistoryReply, HistoryTask } from "./history-worker.ts";

const MILLISECONDS_BETWEEN_PROGRESS = 500;

/**
 * Runs the task in a worker thread, and passes each reply to `hear` as it arrives.
 * @returns one reply for each history, or fewer after an interrupt or a fault of the specification
 */
export async function judgeHistories(
  task: HistoryTask,
  signal: AbortSignal,
  display: ProgressDisplay,
  hear: (reply: HistoryReply) => void,
): Promise<HistoryReply[]> {
  const replies: HistoryReply[] = [];
  const start = performance.now();
  const line = display.begin(task.histories.length === 1 ? task.histories[0]!.file : "histories");
  const timer = setInterval(() => {
    line.showCount(Atomics.load(task.shared, 1), "configuration", (performance.now() - start) / 1000);
  }, MILLISECONDS_BETWEEN_PROGRESS);
  try {
    await new Promise<void>((resolve, reject) => {
      const worker = new Worker(new URL("./history-worker.js", import.meta.url), {
        workerData: task,
        // Most parsed data stays alive. Copying it in a small young generation is a fifth of the work on a long
        // history.
        resourceLimits: { maxYoungGenerationSizeMb: 192 },
      });
      let isDone = false;
      worker.on("message", (reply: HistoryReply | "done") => {
        if (reply === "done") {
          isDone = true;
          resolve();
          return;
        }
        replies.push(reply);
        hear(reply);
      });
      faultOfThread(worker, signal).then((message) => {
        if (!isDone && !signal.aborted) replies.push({ kind: "failed", isAboutHistory: false, message });
        resolve();
      }, reject);
    });
    return replies;
  } finally {
    clearInterval(timer);
    line.end();
  }
}
