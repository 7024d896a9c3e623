/** Supervises the worker threads that do a command's work while the main thread waits for interrupts. */

import { threadId, type Worker } from "node:worker_threads";
import { callText } from "../../explore/calls/call-text.ts";
import { INTERRUPTED_SECONDS } from "../../explore/calls/follow-call.ts";
import { labelThread, rest, watchThreads } from "../../explore/calls/watch-threads.ts";
import { callSeconds } from "./call-limit.ts";
import { hasRunUserCode } from "./command-thread.ts";

/** Such a thread calls this first, so that {@link faultOfThread} finds it. */
export function labelOwnThread(): void {
  labelThread(`${threadId}`);
}

/**
 * Resolves to a sentence when `worker` ends, runs out of memory, or stays too long in one call of model code. After the abort
 * of `interrupt`, a few seconds are too long.
 * @throws what the thread throws
 */
export function faultOfThread(worker: Worker, interrupt: AbortSignal): Promise<string> {
  const label = `${worker.threadId}`;
  const ended = new AbortController();
  const { signal } = ended;
  const seconds = (): number => Math.min(callSeconds(), interrupt.aborted ? INTERRUPTED_SECONDS : Infinity);
  return new Promise<string>((resolve, reject) => {
    worker.once("exit", (code) =>
      resolve(`the thread ended with exit code ${code} before there was an answer`),
    );
    worker.once("error", (error: NodeJS.ErrnoException) => {
      if (error.code === "ERR_WORKER_OUT_OF_MEMORY") resolve("the thread ran out of memory");
      else reject(error);
    });
    // Programs and built-in models cannot loop, and a debugger would only slow them down.
    if (!hasRunUserCode()) return;
    rest({ seconds, signal })
      .then(() => watchThreads(label, { seconds, signal }))
      .then((call) => call && resolve(callText(call)), reject);
  }).finally(() => ended.abort());
}
