/**
 * The watchdog thread: polls the heartbeat of the main thread, and stops that thread through the inspector if it is
 * blocked.
 */

import { writeSync } from "node:fs";
import { Session } from "node:inspector";
import { constants } from "node:os";
import { setTimeout as wait } from "node:timers/promises";
import { parentPort, receiveMessageOnPort, workerData } from "node:worker_threads";
import {
  followCall,
  INTERRUPTED_SECONDS,
  type Inspector,
  postSafely,
  quietSeconds,
  watchMemory,
} from "../../explore/calls/follow-call.ts";
import type { Blockage, WatchdogState } from "./main-thread-watchdog.ts";

const POLL_MILLISECONDS = 50;
/** How late a heartbeat may be. */
const SPARE_MILLISECONDS = 500;
/** How long the main thread has to stop before the process is killed. It may be blocked outside of JavaScript. */
const GRACE_MILLISECONDS = 5000;
/** For how long a signal may wait while the main thread runs many calls, or the engine's own code. */
const MOST_DEAF_MILLISECONDS = 15_000;

const {
  limitSeconds,
  hasTask,
  heartbeat,
  hasHandlers,
  isUnheard,
  isReady,
  isAttached,
  isExiting,
  signals,
  event,
} = workerData as WatchdogState;
let isSignalled = false;

listenForSignals();
Atomics.store(isReady, 0, 1);
Atomics.notify(isReady, 0);
void look();

async function look(): Promise<void> {
  let blockage: Blockage | undefined;
  while (blockage === undefined) blockage = await untilHeartbeat();
  const timer = setTimeout(kill, GRACE_MILLISECONDS, blockage);
  await attached((inspector) => interrupt(inspector, blockage));
  clearTimeout(timer);
}

/** Waits for the next heartbeat.  @returns what blocks the main thread, if the heartbeat does not come in time */
async function untilHeartbeat(): Promise<Blockage | undefined> {
  const last = Atomics.load(heartbeat, 0);
  const over = new AbortController();
  // Time is counted in polls, so that a suspension of the whole process does not count.
  let [blocked, deaf, quiet] = [0, 0, 0];
  let hasMemoryGrown = watchMemory();
  let following: Promise<void> | undefined;
  let found: Blockage | undefined;
  const follow = async (): Promise<void> => {
    const limit = (): number => Math.min(limitSeconds[0]!, isSignalled ? INTERRUPTED_SECONDS : Infinity);
    const call = await attached((inspector) =>
      followCall(inspector, { seconds: limit, signal: over.signal }),
    );
    if (call !== undefined) found = { kind: isSignalled ? "signal" : "call", call };
    [following, quiet, hasMemoryGrown] = [undefined, 0, watchMemory()];
  };
  try {
    while (found === undefined) {
      await wait(POLL_MILLISECONDS);
      if (Atomics.load(heartbeat, 0) !== last || Atomics.load(isExiting, 0) !== 0) {
        Atomics.store(isUnheard, 0, 0);
        return undefined;
      }
      blocked += POLL_MILLISECONDS;
      quiet += POLL_MILLISECONDS;
      if (Atomics.load(isUnheard, 0) !== 0) deaf += POLL_MILLISECONDS;
      if (deaf > MOST_DEAF_MILLISECONDS) return { kind: "signal" };
      const [isTask, seconds] = [Atomics.load(hasTask, 0) !== 0, limitSeconds[0]!];
      if (isTask && blocked > 1000 * seconds + SPARE_MILLISECONDS) return { kind: "task" };
      const isLate = !isTask && quiet > Math.max(SPARE_MILLISECONDS, 1000 * quietSeconds(seconds));
      if (isLate || hasMemoryGrown()) following ??= follow();
    }
    return found;
  } finally {
    over.abort();
    await following;
  }
}

/** Calls `use` with an inspector session on the main thread. */
async function attached<T>(use: (inspector: Inspector) => Promise<T>): Promise<T> {
  const session = new Session();
  Atomics.store(isAttached, 0, 1);
  session.connectToMainThread();
  try {
    return await use({
      post: (method, params) =>
        new Promise((resolve) => session.post(method, params, (_, result) => resolve(result))),
      listen(listener) {
        session.removeAllListeners("inspectorNotification");
        session.on("inspectorNotification", ({ method, params }) => listener(method, params));
      },
    });
  } finally {
    session.disconnect();
    // The main thread notices the disconnection between two instructions.
    await wait(POLL_MILLISECONDS);
    Atomics.store(isAttached, 0, 0);
    Atomics.notify(isAttached, 0);
  }
}

/** Makes the main thread emit the event where it is blocked, and then terminates the blocked code. */
async function interrupt({ post, listen }: Inspector, blockage: Blockage): Promise<void> {
  const paused = new Promise<void>((resolve) =>
    listen((method) => {
      if (method === "Debugger.paused") resolve();
    }),
  );
  void post("Debugger.enable");
  void postSafely({ post }, "Debugger.pause");
  await paused;
  const expression = `process.emit(${JSON.stringify(event)}, ${JSON.stringify(blockage)})`;
  await post("Runtime.evaluate", { expression });
  void post("Runtime.terminateExecution");
  await post("Debugger.disable");
}

function kill({ kind }: Blockage): void {
  let complaint: unknown = "the model's code does not end";
  for (let next = receiveMessageOnPort(parentPort!); next; next = receiveMessageOnPort(parentPort!))
    if (kind === "task") complaint = next.message;
  if (kind === "signal") complaint = "the command was interrupted";
  writeSync(2, `muchado: ${complaint}, and cannot be stopped: the process is killed\n`);
  process.kill(process.pid, "SIGKILL");
}

/** The handle behind `process.on("SIGINT")`. */
interface SignalHandle {
  onsignal: () => void;
  start(signal: number): void;
  stop(): void;
}

/**
 * Receives signals on this thread too. Node has no public API for that in a worker. If the private one is missing,
 * endless code still ends at its time limit.
 */
function listenForSignals(): void {
  try {
    const internals = process as unknown as { binding(name: string): { Signal: new () => SignalHandle } };
    const { Signal } = internals.binding("signal_wrap");
    for (const signal of signals) {
      const handle = new Signal();
      handle.onsignal = () => {
        isSignalled = true;
        Atomics.store(isUnheard, 0, 1);
        if (Atomics.load(hasHandlers, 0) !== 0) return;
        // Without this listener, the system would have ended the process.
        handle.stop();
        process.kill(process.pid, signal);
      };
      handle.start(constants.signals[signal]);
    }
  } catch {
    // Signals then wait until the main thread gets to them.
  }
}
