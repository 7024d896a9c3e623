/**
 * Model code on the main thread, which can block it for ever: then neither timers nor handlers of signals run. From the first
 * task of a model file to the end of the process, another thread looks on. It ends the process if a task, or any later call of
 * model code, takes too long.
 */

import { Worker } from "node:worker_threads";
import { callText, placeOfCall } from "../../explore/calls/call-text.ts";
import type { EndlessCall } from "../../explore/calls/follow-call.ts";
import { canInspect } from "../../explore/calls/watch-threads.ts";
import { locate } from "../../model/stack.ts";
import { FAULT, INTERRUPTED } from "../../verdict/exit-codes.ts";
import { callSeconds } from "./call-limit.ts";
import { end } from "./exit.ts";
import { SIGNALS, suspendHandlers } from "./interrupts.ts";
import { noAnswer } from "./notices.ts";

/** What is about to be done with a file. */
export interface Task {
  readonly path: string;
  /** What has not happened if it does not end: "it was not loaded". */
  readonly lack: string;
  readonly seconds: number;
}

/** What the threads have in common. Each array has one element. */
export interface Attention {
  /** How many seconds a task or a call of model code may take. The latest task sets it. */
  readonly patience: Float64Array;
  /** Not 0 while the main thread is at a task. */
  readonly hasTask: Int32Array;
  /** Changes whenever the main thread shows that it is not blocked. */
  readonly pulse: Int32Array;
  /** Not 0 while the main thread has handlers for `signals`. */
  readonly hasHandlers: Int32Array;
  /** Not 0 once the other thread has started and hears signals. */
  readonly isReady: Int32Array;
  /** Not 0 while the other thread has a debugger attached to the main one. */
  readonly isAttached: Int32Array;
  /** Not 0 once the process ends. The other thread then detaches for good. */
  readonly isExiting: Int32Array;
  readonly signals: readonly NodeJS.Signals[];
  /** What the main thread is to emit where it is blocked, with a {@link Blockage}. Then it is to end the process. */
  readonly event: string;
}

/** Why the main thread is to give up. */
export type Blockage =
  | { readonly kind: "task" }
  | { readonly kind: "call"; readonly call: EndlessCall }
  /** A signal waits for its handler; `call` is the model code that keeps it waiting, if it is a single call. */
  | { readonly kind: "signal"; readonly call?: EndlessCall };

const EVENT = "muchado:blocked";
const PULSE_MILLISECONDS = 100;
/** How long the main thread waits for the other one to start or to detach. */
const MOST_WAITING_MILLISECONDS = 5000;

let onlooker: (Attention & { readonly thread: Worker }) | undefined;
let latestTask: Task | undefined;

/**
 * Runs code of a file that may never give this thread back. If it keeps it for too long, the process ends with the place where
 * it was and the exit code of a fault; if a signal comes meanwhile, the process ends at once.
 */
export function attend<T>(task: Task, code: () => T): T {
  if (!canInspect) return code();
  const leave = enter({ ...task, seconds: callSeconds(task.seconds) });
  let result: T;
  try {
    result = code();
  } catch (error) {
    leave();
    throw error;
  }
  if (result instanceof Promise) return result.finally(leave) as T;
  leave();
  return result;
}

/** Starts the other thread early if one of `targets` is a script, so that its first task need not wait. */
export function expectTargets(targets: readonly string[]): void {
  if (canInspect && targets.some((target) => /\.[cm]?[jt]s(:|$)/.test(target))) onlooker ??= startThread();
}

/** Whether this process has run code of a person's own file. */
export function hasAttended(): boolean {
  return latestTask !== undefined;
}

/** @returns what is to be called when the task is done */
function enter(task: Task): () => void {
  onlooker ??= startThread();
  const attention = onlooker;
  latestTask = task;
  attention.thread.postMessage(`${task.path}: ${complaintOf(task)}`);
  attention.patience[0] = task.seconds;
  Atomics.store(attention.hasTask, 0, 1);
  beat(attention);
  const restoreHandlers = suspendHandlers();
  return () => {
    untilReady(attention);
    restoreHandlers();
    Atomics.store(attention.hasTask, 0, 0);
    beat(attention);
  };
}

function complaintOf({ lack, seconds }: Task): string {
  return `${lack} within ${seconds} s`;
}

function untilReady({ isReady }: Attention): void {
  Atomics.wait(isReady, 0, 0, MOST_WAITING_MILLISECONDS);
}

function beat({ pulse }: Attention): void {
  Atomics.add(pulse, 0, 1);
}

function startThread(): Attention & { readonly thread: Worker } {
  const one = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));
  const attention: Attention = {
    ...{
      hasTask: one(),
      pulse: one(),
      hasHandlers: one(),
      isReady: one(),
      isAttached: one(),
      isExiting: one(),
    },
    ...{
      signals: SIGNALS,
      patience: new Float64Array(new SharedArrayBuffer(8)).fill(callSeconds()),
      event: EVENT,
    },
  };
  setInterval(() => beat(attention), PULSE_MILLISECONDS).unref();
  trackHandlers(attention);
  process.once(EVENT, (blockage: Blockage) => {
    const exitCode = complain(blockage);
    // The other thread breaks off the blocked code first.
    setImmediate(() => end(exitCode));
  });
  // Node would say that it waits for a debugger, and Node 20 cannot end a thread that loads modules.
  process.on("exit", () => {
    Atomics.store(attention.isExiting, 0, 1);
    untilReady(attention);
    Atomics.wait(attention.isAttached, 0, 1, MOST_WAITING_MILLISECONDS);
  });
  const options = { workerData: attention, execArgv: ["--no-deprecation"] };
  const thread = new Worker(new URL("./main-thread-watch-worker.js", import.meta.url), options);
  thread.unref();
  return { ...attention, thread };
}

/** Keeps `hasHandlers` up to date. All signals get and lose their handlers together. */
function trackHandlers({ hasHandlers, signals: [signal] }: Attention): void {
  const note = (more: number) => (event: unknown) => {
    if (event === signal) Atomics.store(hasHandlers, 0, process.listenerCount(signal!) + more);
  };
  note(0)(signal);
  process.on("newListener", note(1)).on("removeListener", note(0));
}

/** Runs on top of the blocked code.  @returns the exit code */
function complain(blockage: Blockage): number {
  switch (blockage.kind) {
    case "task": {
      const place = locate(new Error()) ?? latestTask!.path;
      return noAnswer(FAULT, `${place}: ${complaintOf(latestTask!)}; does it loop for ever?`);
    }
    case "call":
      return noAnswer(FAULT, callText(blockage.call));
    case "signal": {
      const place = blockage.call && placeOfCall(blockage.call);
      return noAnswer(INTERRUPTED, `interrupted${place ? ` at ${place}` : ""} before there was an answer`);
    }
  }
}
