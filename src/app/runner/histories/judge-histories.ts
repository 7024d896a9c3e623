/** Judges histories in a thread, so that the main one can be interrupted. */

import { runTaskInThread } from "../process/task-thread.ts";
import type { ProgressDisplay } from "../run/progress.ts";
import type { HistoryCheckReply, HistoryCheckTask } from "./history-worker.ts";

const MILLISECONDS_BETWEEN_PROGRESS = 500;

/**
 * Runs the task in a worker thread, and passes each reply to `hear` as it arrives.
 * @returns one reply for each history, or fewer after an interrupt or a fault of the specification
 */
export async function judgeHistories(
  task: HistoryCheckTask,
  signal: AbortSignal,
  display: ProgressDisplay,
  hear: (reply: HistoryCheckReply) => void,
): Promise<readonly HistoryCheckReply[]> {
  const start = performance.now();
  const line = display.begin(task.histories.length === 1 ? task.histories[0]!.file : "histories");
  const timer = setInterval(() => {
    line.showCount(Atomics.load(task.shared, 1), "configuration", (performance.now() - start) / 1000);
  }, MILLISECONDS_BETWEEN_PROGRESS);
  try {
    const { replies, fault } = await runTaskInThread(new URL("./history-worker.js", import.meta.url), task, {
      hear,
      interrupt: signal,
      // Most parsed data stays alive. Copying it in a small young generation is a fifth of the work on a long history.
      resourceLimits: { maxYoungGenerationSizeMb: 192 },
    });
    if (fault === undefined || signal.aborted) return replies;
    return [...replies, { kind: "failed", isAboutHistory: false, message: fault }];
  } finally {
    clearInterval(timer);
    line.end();
  }
}
