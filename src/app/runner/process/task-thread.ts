/** Runs one task on a thread of its own, so that the calling thread can hear interrupts and notice endless code. */

import { parentPort, threadId, Worker, type WorkerOptions, workerData } from "node:worker_threads";
import { endlessCallText } from "../../../search/explore/calls/call-text.ts";
import { INTERRUPT_GRACE_SECONDS } from "../../../search/explore/calls/follow-call.ts";
import {
  findEndlessCallInThreads,
  labelThread,
  waitForNextInspection,
} from "../../../search/explore/calls/watch-threads.ts";
import { modelCallTimeoutSeconds } from "./call-limit.ts";
import { hasRunUserCode } from "./command-thread.ts";

interface TaskOptions<Reply> extends Pick<WorkerOptions, "env" | "resourceLimits" | "stdout" | "stderr"> {
  /** Gets each reply as it arrives. */
  readonly hear?: (reply: Reply) => void;
  /** After its abort the task should end by itself, and a call of model code may take only a few seconds. */
  readonly interrupt?: AbortSignal;
  /** Its abort ends the thread at once. */
  readonly cancel?: AbortSignal;
  /** How much longer than usual a call of model code may take, for a task that stops such calls by itself. */
  readonly spareSeconds?: number;
}

export interface TaskResult<Reply> {
  readonly replies: readonly Reply[];
  /** Why the task is unfinished: its thread ended, ran out of memory, or stayed too long in one call of model code. */
  readonly fault?: string;
}

/** Gives `task` to a new thread, whose `script` calls {@link serveThreadTask}.  @throws what the thread throws */
export function runTaskInThread<Reply>(
  script: URL,
  task: object,
  { hear, interrupt, cancel, spareSeconds = 0, ...options }: TaskOptions<Reply>,
): Promise<TaskResult<Reply>> {
  const worker = new Worker(script, { ...options, workerData: task });
  const label = `${worker.threadId}`;
  const ended = new AbortController();
  const { signal } = ended;
  const seconds = (): number =>
    Math.min(
      modelCallTimeoutSeconds() + spareSeconds,
      interrupt?.aborted ? INTERRUPT_GRACE_SECONDS : Infinity,
    );
  const replies: Reply[] = [];
  return new Promise<TaskResult<Reply>>((resolve, reject) => {
    const fail = (fault: string): void => resolve({ replies, fault });
    worker.on("message", (reply: Reply | null) => {
      if (reply === null) return resolve({ replies });
      replies.push(reply);
      hear?.(reply);
    });
    worker.once("exit", (code) => fail(`the thread ended with exit code ${code} before there was an answer`));
    worker.once("error", (error: NodeJS.ErrnoException) => {
      if (error.code === "ERR_WORKER_OUT_OF_MEMORY") fail("the thread ran out of memory");
      else reject(error);
    });
    cancel?.addEventListener("abort", () => {
      resolve({ replies });
      void worker.terminate();
    });
    // Programs and built-in models cannot loop, and a debugger would only slow them down.
    if (!hasRunUserCode()) return;
    waitForNextInspection({ seconds, signal })
      .then(() => findEndlessCallInThreads(label, { seconds, signal }))
      .then((call) => call && fail(endlessCallText(call)), reject);
  }).finally(() => ended.abort());
}

/** Does the task of this thread, and sends what `work` yields to {@link runTaskInThread}. */
export async function serveThreadTask<Task>(work: (task: Task) => AsyncIterable<object>): Promise<void> {
  labelThread(`${threadId}`);
  for await (const reply of work(workerData as Task)) parentPort!.postMessage(reply);
  parentPort!.postMessage(null);
}
