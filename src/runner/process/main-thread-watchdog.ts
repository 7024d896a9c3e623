/**
 * A watchdog for model code on the main thread, where an endless loop would keep timers and signal handlers from
 * running. A second thread watches from the first task of a model file until the process ends. It ends the process if a
 * task, or any later call of model code, takes too long.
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

/** Work that runs the code of a user's file, such as loading it. */
export interface Task {
  readonly path: string;
  /** The message if it does not end, such as "it was not loaded". */
  readonly lack: string;
  readonly seconds: number;
}

/** The state that both threads share. Each array has one element. */
export interface WatchdogState {
  /** How many seconds a task or a call of model code may take. The latest task sets it. */
  readonly limitSeconds: Float64Array;
  /** Not 0 while the main thread runs a task. */
  readonly hasTask: Int32Array;
  /** Changes whenever the main thread shows that it is not blocked. */
  readonly heartbeat: Int32Array;
  /** Not 0 while the main thread has handlers for `signals`. */
  readonly hasHandlers: Int32Array;
  /** Not 0 from when a signal comes until the main thread has had a chance to handle it. */
  readonly isUnheard: Int32Array;
  /** Not 0 once the watchdog has started and receives signals. */
  readonly isReady: Int32Array;
  /** Not 0 while the watchdog has a debugger attached to the main thread. */
  readonly isAttached: Int32Array;
  /** Not 0 once the process exits. The watchdog then detaches for good. */
  readonly isExiting: Int32Array;
  readonly signals: readonly NodeJS.Signals[];
  /** The event that a blocked main thread is made to emit, with a {@link Blockage}. Its handler ends the process. */
  readonly event: string;
}

/** Why the watchdog stops the main thread. */
export type Blockage =
  | { readonly kind: "task" }
  | { readonly kind: "call"; readonly call: EndlessCall }
  /** A signal waits for its handler; `call` is the model code that keeps it waiting, if it is a single call. */
  | { readonly kind: "signal"; readonly call?: EndlessCall };

const EVENT = "muchado:blocked";
const HEARTBEAT_MILLISECONDS = 100;
/** How long the main thread waits for the watchdog to start or to detach. */
const MOST_WAITING_MILLISECONDS = 5000;

let watchdog: (WatchdogState & { readonly thread: Worker }) | undefined;
let latestTask: Task | undefined;

/**
 * Runs code of a user's file that may never return. If it takes too long, the process reports where it was and exits
 * with a fault. A signal meanwhile ends the process at once.
 */
export function withWatchdog<T>(task: Task, code: () => T): T {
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

/** Starts the watchdog early if one of `targets` is a script, so that its first task need not wait. */
export function expectTargets(targets: readonly string[]): void {
  if (canInspect && targets.some((target) => /\.[cm]?[jt]s(:|$)/i.test(target))) watchdog ??= startThread();
}

/** Whether this process has run code of a user's file. */
export function hasRunUserCode(): boolean {
  return latestTask !== undefined;
}

/** Whether a signal waits for this thread. Only a process that has run code of a user's file can tell. */
export function hasUnheardSignal(): boolean {
  return watchdog !== undefined && Atomics.load(watchdog.isUnheard, 0) !== 0;
}

/** Marks the start of a task.  @returns a function that marks its end */
function enter(task: Task): () => void {
  watchdog ??= startThread();
  const state = watchdog;
  latestTask = task;
  state.thread.postMessage(`${task.path}: ${complaintOf(task)}`);
  state.limitSeconds[0] = task.seconds;
  Atomics.store(state.hasTask, 0, 1);
  beat(state);
  const restoreHandlers = suspendHandlers();
  return () => {
    untilReady(state);
    restoreHandlers();
    Atomics.store(state.hasTask, 0, 0);
    beat(state);
  };
}

function complaintOf({ lack, seconds }: Task): string {
  return `${lack} within ${seconds} s`;
}

function untilReady({ isReady }: WatchdogState): void {
  Atomics.wait(isReady, 0, 0, MOST_WAITING_MILLISECONDS);
}

function beat({ heartbeat }: WatchdogState): void {
  Atomics.add(heartbeat, 0, 1);
}

function startThread(): WatchdogState & { readonly thread: Worker } {
  const one = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));
  const state: WatchdogState = {
    ...{
      hasTask: one(),
      heartbeat: one(),
      hasHandlers: one(),
      isUnheard: one(),
      isReady: one(),
      isAttached: one(),
      isExiting: one(),
    },
    ...{
      signals: SIGNALS,
      limitSeconds: new Float64Array(new SharedArrayBuffer(8)).fill(callSeconds()),
      event: EVENT,
    },
  };
  setInterval(() => beat(state), HEARTBEAT_MILLISECONDS).unref();
  trackHandlers(state);
  process.once(EVENT, (blockage: Blockage) => {
    const exitCode = complain(blockage);
    // The watchdog terminates the blocked code first.
    setImmediate(() => end(exitCode));
  });
  // Node would say that it waits for a debugger, and Node 20 cannot end a thread that loads modules.
  process.on("exit", () => {
    Atomics.store(state.isExiting, 0, 1);
    untilReady(state);
    Atomics.wait(state.isAttached, 0, 1, MOST_WAITING_MILLISECONDS);
  });
  const options = { workerData: state, execArgv: ["--no-deprecation"] };
  const thread = new Worker(new URL("./main-thread-watchdog-worker.js", import.meta.url), options);
  thread.unref();
  return { ...state, thread };
}

/** Keeps `hasHandlers` up to date. All signals get and lose their handlers together. */
function trackHandlers({ hasHandlers, signals: [signal] }: WatchdogState): void {
  const note = (more: number) => (event: unknown) => {
    if (event === signal) Atomics.store(hasHandlers, 0, process.listenerCount(signal!) + more);
  };
  note(0)(signal);
  process.on("newListener", note(1)).on("removeListener", note(0));
}

/** Reports a blockage. It runs on top of the blocked code's stack.  @returns the exit code */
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
