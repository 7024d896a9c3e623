/**
 * The main thread of a command that may run a user's code. Node delivers signals only to the event loop of this thread, so
 * the command runs on another one. This thread passes signals on, and stops the command if it stays blocked.
 *
 * It is loaded before the engine, and imports only the debugger from it.
 */

import { writeSync } from "node:fs";
import { isatty } from "node:tty";
import { SHARE_ENV, Worker } from "node:worker_threads";
import {
  type EndlessCall,
  INTERRUPT_GRACE_SECONDS,
  makeMemoryGrowthTest,
  secondsBeforeInspection,
} from "../../../search/explore/calls/follow-call.ts";
import { findEndlessCallInThreads, interruptThread } from "../../../search/explore/calls/watch-threads.ts";
import { EXIT_ERROR, EXIT_INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";

export { canInspect } from "../../../search/explore/calls/watch-threads.ts";

export const TERMINATION_SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
/** The label of the command's thread, and the event that makes it report a {@link BlockedThreadCause} and clean up. */
export const COMMAND_THREAD = "muchado:command";

/** What the command's thread sends whenever it changes, and regularly while the thread is not blocked. */
export interface CommandThreadHeartbeat {
  readonly hasHandlers: boolean;
  /** How long a task or a call of model code may take; `undefined` until code of a user's file has run. */
  readonly seconds: number | undefined;
  /** During a task: what to say if it cannot be stopped. */
  readonly complaint: string | undefined;
}

/** Asks for all signals that the process has got so far. The notification `flushed` follows them. */
export const FLUSH_SIGNALS_REQUEST = "flush";

/** What the command's thread is told. */
export type SupervisorNotification =
  | { readonly kind: "signal"; readonly signal: NodeJS.Signals }
  | { readonly kind: "flushed" }
  | { readonly kind: "resize"; readonly columns: number };

/** Why the command is stopped. */
export type BlockedThreadCause =
  | { readonly kind: "task" }
  | { readonly kind: "call"; readonly call: EndlessCall }
  /** A signal waits for its handler; `call` is the model code that keeps it waiting, if it is a single call. */
  | { readonly kind: "signal"; readonly call?: EndlessCall };

const POLL_MILLISECONDS = 100;
/** How late a heartbeat may be. */
const SPARE_MILLISECONDS = 500;
/** How long the command has to stop before the process is killed. It may be blocked outside of JavaScript. */
const GRACE_MILLISECONDS = 5000;
/** For how long a signal may wait while the command runs many calls, or the engine's own code. */
const MAX_DEAF_MILLISECONDS = 15_000;

/** Runs `script` with the arguments of this process on the command's thread, and exits with its code. */
export async function runScriptSupervised(script: string): Promise<void> {
  const unheardSignals = new Int32Array(new SharedArrayBuffer(4));
  const thread = new Worker(script, {
    argv: process.argv.slice(2),
    env: SHARE_ENV,
    workerData: { [COMMAND_THREAD]: unheardSignals },
    // It opens the standard streams itself.
    stdout: true,
    stderr: true,
  });
  const notify = (notification: SupervisorNotification): void => thread.postMessage(notification);
  const watch = new CommandWatch(() => Atomics.load(unheardSignals, 0) > 0);
  thread.on("message", (message: CommandThreadHeartbeat | typeof FLUSH_SIGNALS_REQUEST) => {
    if (message !== FLUSH_SIGNALS_REQUEST) watch.hear(message);
    // This iteration of the event loop may have begun before a signal came.
    else setImmediate(() => setImmediate(() => notify({ kind: "flushed" })));
  });
  thread.on("exit", (code) => process.exit(process.exitCode ?? code));
  thread.on("error", (error) => {
    console.error(error);
    process.exitCode = EXIT_ERROR;
  });
  for (const signal of TERMINATION_SIGNALS)
    process.on(signal, () => {
      if (!watch.latest.hasHandlers) return kill(signal);
      Atomics.add(unheardSignals, 0, 1);
      notify({ kind: "signal", signal });
    });
  if (isatty(2))
    process.stderr.on("resize", () => notify({ kind: "resize", columns: process.stderr.columns }));

  const blockage = await watch.blockage;
  const complaint = blockage.kind === "signal" ? "the command was interrupted" : watch.latest.complaint;
  setTimeout(() => {
    const what = complaint ?? "the model's code does not end";
    writeSync(2, `muchado: ${what}, and cannot be stopped: the process is killed\n`);
    kill("SIGKILL");
  }, GRACE_MILLISECONDS);
  await interruptThread(COMMAND_THREAD, `process.emit("${COMMAND_THREAD}", ${JSON.stringify(blockage)})`);
  process.exitCode = blockage.kind === "signal" ? EXIT_INTERRUPTED : EXIT_ERROR;
  await thread.terminate();
}

/** Ends the process as a signal without a handler does. */
function kill(signal: NodeJS.Signals): void {
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}

/** Notices that heartbeats stay out. Time is counted in polls, so that a suspension of the whole process does not count. */
class CommandWatch {
  readonly blockage: Promise<BlockedThreadCause>;
  latest: CommandThreadHeartbeat = { hasHandlers: false, seconds: undefined, complaint: undefined };
  #blockedMilliseconds = 0;
  #deafMilliseconds = 0;
  #hasMemoryGrown = makeMemoryGrowthTest();
  /** Ends the debugger's watch, while there is one. */
  #following: AbortController | undefined;

  constructor(hasUnheardSignal: () => boolean) {
    let timer: NodeJS.Timeout;
    this.blockage = new Promise<BlockedThreadCause>((stop) => {
      timer = setInterval(() => {
        this.#blockedMilliseconds += POLL_MILLISECONDS;
        this.#deafMilliseconds = hasUnheardSignal() ? this.#deafMilliseconds + POLL_MILLISECONDS : 0;
        this.#look(stop);
      }, POLL_MILLISECONDS);
    }).finally(() => {
      clearInterval(timer);
      this.#following?.abort();
    });
  }

  hear(heartbeat: CommandThreadHeartbeat): void {
    this.latest = heartbeat;
    this.#blockedMilliseconds = 0;
    this.#hasMemoryGrown = makeMemoryGrowthTest();
    this.#following?.abort();
    this.#following = undefined;
  }

  #look(stop: (blockage: BlockedThreadCause) => void): void {
    const { seconds, complaint } = this.latest;
    if (seconds === undefined) return;
    const isTask = complaint !== undefined;
    const limit = isTask
      ? 1000 * seconds + SPARE_MILLISECONDS
      : Math.max(SPARE_MILLISECONDS, 1000 * secondsBeforeInspection(seconds));
    const isLate = this.#blockedMilliseconds > limit;
    if (this.#deafMilliseconds > MAX_DEAF_MILLISECONDS) stop({ kind: "signal" });
    else if (isLate && isTask) stop({ kind: "task" });
    else if (isLate || this.#hasMemoryGrown()) this.#following ??= this.#follow(seconds, stop);
  }

  #follow(limit: number, stop: (blockage: BlockedThreadCause) => void): AbortController {
    const following = new AbortController();
    const isSignalled = (): boolean => this.#deafMilliseconds > 0;
    const seconds = (): number => Math.min(limit, isSignalled() ? INTERRUPT_GRACE_SECONDS : Infinity);
    void findEndlessCallInThreads(COMMAND_THREAD, { seconds, signal: following.signal }).then(
      (call) => call && stop({ kind: isSignalled() ? "signal" : "call", call }),
    );
    return following;
  }
}
