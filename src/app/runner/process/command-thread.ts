/** The side of a command that runs on a thread of its own: it tells the supervisor what it does, and obeys it. */

import { parentPort, workerData } from "node:worker_threads";
import { userCodeLocation } from "../../../modelling/model/stack.ts";
import { endlessCallLocation, endlessCallText } from "../../../search/explore/calls/call-text.ts";
import { labelThread } from "../../../search/explore/calls/watch-threads.ts";
import { EXIT_ERROR, EXIT_INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";
import { modelCallTimeoutSeconds } from "./call-limit.ts";
import { allowAnyExit } from "./exit.ts";
import {
  deliverSignals,
  hasReceivedSignal,
  markSignalReceived,
  suspendSignalHandlers,
} from "./interrupts.ts";
import { reportNoAnswer } from "./notices.ts";
import { openStandardStreams } from "./standard-streams.ts";
import {
  type BlockedThreadCause,
  COMMAND_THREAD,
  type CommandThreadHeartbeat,
  FLUSH_SIGNALS_REQUEST,
  type SupervisorNotification,
  TERMINATION_SIGNALS,
} from "./supervisor.ts";

/** Work that runs the code of a user's file, such as loading it. */
export interface UserCodeTask {
  readonly path: string;
  /** The message if it does not end, such as "it was not loaded". */
  readonly lack: string;
  readonly seconds: number;
}

const HEARTBEAT_MILLISECONDS = 100;

/** How many signals the supervisor has passed on that no handler has had yet; `undefined` without a supervisor. */
const unheardSignals: Int32Array | undefined = workerData?.[COMMAND_THREAD];
let latestTask: UserCodeTask | undefined;
let isInTask = false;
let hasHandlers = false;
/** Those who wait for the supervisor to pass on its signals, in the order of their requests. */
const flushing: (() => void)[] = [];

/** Gives this thread the streams and signals of the process, if it runs under a supervisor. Call it first. */
export function connectToSupervisor(): void {
  if (unheardSignals === undefined) return;
  labelThread(COMMAND_THREAD);
  openStandardStreams();
  process.once(COMMAND_THREAD, (blockage: BlockedThreadCause) => {
    allowAnyExit();
    // V8 may crash if the thread exits on top of blocked code. So the supervisor terminates it, which runs no handlers.
    process.emit("exit", complain(blockage));
  });
  trackHandlers();
  setInterval(beat, HEARTBEAT_MILLISECONDS).unref();
  parentPort!.on("message", obey).unref();
}

/**
 * Runs code of a user's file that may never return. If it takes too long, the process reports where it was and exits
 * with a fault. A signal meanwhile ends the process at once.
 */
export function withWatchdog<T>(task: UserCodeTask, code: () => T): T {
  latestTask = { ...task, seconds: modelCallTimeoutSeconds(task.seconds) };
  isInTask = true;
  const restoreHandlers = suspendSignalHandlers();
  beat();
  const leave = (): void => {
    isInTask = false;
    restoreHandlers();
    beat();
  };
  let result: T | undefined;
  try {
    result = code();
    return result instanceof Promise ? (result.finally(leave) as T) : result;
  } finally {
    if (!(result instanceof Promise)) leave();
  }
}

/** Whether this process has run code of a user's file. */
export function hasRunUserCode(): boolean {
  return latestTask !== undefined;
}

/** Whether a signal waits for this thread. Only a command under a supervisor can tell. */
export function hasPendingSignal(): boolean {
  return unheardSignals !== undefined && Atomics.load(unheardSignals, 0) > 0;
}

/**
 * Whether the process has got a signal by now. Ctrl-C in a terminal also ends child processes, such as a compiler or a solver, and this
 * thread may learn of their failure before it gets the signal itself.
 */
export async function wasSignalled(): Promise<boolean> {
  if (unheardSignals === undefined) await deliverSignals();
  else {
    parentPort!.ref();
    parentPort!.postMessage(FLUSH_SIGNALS_REQUEST);
    await new Promise<void>((resolve) => flushing.push(resolve));
    if (flushing.length === 0) parentPort!.unref();
  }
  return hasReceivedSignal();
}

function beat(): void {
  if (unheardSignals === undefined) return;
  const complaint = isInTask ? `${latestTask!.path}: ${complaintOf(latestTask!)}` : undefined;
  parentPort!.postMessage({
    hasHandlers,
    seconds: latestTask?.seconds,
    complaint,
  } satisfies CommandThreadHeartbeat);
}

/** Keeps `hasHandlers` up to date. All signals get and lose their handlers together. */
function trackHandlers(): void {
  const note = (more: number) => (event: unknown) => {
    if (event !== TERMINATION_SIGNALS[0]) return;
    hasHandlers = process.listenerCount(event) + more > 0;
    beat();
  };
  process.on("newListener", note(1)).on("removeListener", note(0));
}

function obey(notification: SupervisorNotification): void {
  if (notification.kind === "flushed") {
    flushing.shift()!();
    return;
  }
  if (notification.kind === "resize") {
    process.stderr.columns = notification.columns;
    return;
  }
  const { signal } = notification;
  Atomics.sub(unheardSignals!, 0, 1);
  markSignalReceived();
  // If the handlers have gone meanwhile, the supervisor knows that by now.
  if (!process.emit(signal, signal)) process.kill(process.pid, signal);
}

function complaintOf({ lack, seconds }: UserCodeTask): string {
  return `${lack} within ${seconds} s`;
}

/** Reports a blockage. It runs on top of the blocked code's stack.  @returns the exit code */
function complain(blockage: BlockedThreadCause): number {
  switch (blockage.kind) {
    case "task": {
      const place = userCodeLocation(new Error()) ?? latestTask!.path;
      return reportNoAnswer(EXIT_ERROR, `${place}: ${complaintOf(latestTask!)}; does it loop for ever?`);
    }
    case "call":
      return reportNoAnswer(EXIT_ERROR, endlessCallText(blockage.call));
    case "signal": {
      const place = blockage.call && endlessCallLocation(blockage.call);
      return reportNoAnswer(
        EXIT_INTERRUPTED,
        `interrupted${place ? ` at ${place}` : ""} before there was an answer`,
      );
    }
  }
}
