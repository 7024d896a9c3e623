/** Handles interrupts: the first stops the work and keeps its results, and the second ends the process. */

import { setImmediate } from "node:timers/promises";
import { EXIT_INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";
import { exitProcess } from "./exit.ts";
import { printRemark, reportNoAnswer } from "./notices.ts";
import { TERMINATION_SIGNALS } from "./supervisor.ts";

/** Runs `prepare`. An interrupt meanwhile ends the process at once, since there are no results yet. */
export async function runExitingOnInterrupt<T>(prepare: () => Promise<T>): Promise<T> {
  for (const signal of TERMINATION_SIGNALS) process.on(signal, endInterrupted);
  try {
    return await prepare();
  } finally {
    await deliverSignals();
    for (const signal of TERMINATION_SIGNALS) process.off(signal, endInterrupted);
  }
}

/** Lets pending signals reach their handlers. A pending signal is lost if its handler is removed first. */
export async function deliverSignals(): Promise<void> {
  // The first iteration of the event loop may have begun before the signal came.
  await setImmediate();
  await setImmediate();
}

/** Says that an interrupt has left no answer.  @returns the exit code */
export const reportInterrupt = (): number =>
  reportNoAnswer(EXIT_INTERRUPTED, "interrupted before there was an answer");

function endInterrupted(): never {
  exitProcess(reportInterrupt());
}

let isSignalled = false;

export function markSignalReceived(): void {
  isSignalled = true;
}

/** Whether this thread has got a signal. One may still be on its way. */
export const hasReceivedSignal = (): boolean => isSignalled;

const PATIENCE_MILLISECONDS = 2000;

let latest: AbortController | undefined;

/** A controller that Ctrl-C, other signals and {@link interrupt} abort. */
export function watchForInterrupts(): AbortController {
  const controller = new AbortController();
  const onSignal = (): void => {
    if (controller.signal.aborted) endInterrupted();
    markSignalReceived();
    controller.abort("interrupted");
    setTimeout(
      () => printRemark("waiting for the current step; a second interrupt ends at once"),
      PATIENCE_MILLISECONDS,
    ).unref();
  };
  for (const signal of TERMINATION_SIGNALS) process.on(signal, onSignal);
  latest = controller;
  return controller;
}

/** Interrupts the current work as a first Ctrl-C does. */
export function interrupt(): void {
  latest?.abort("interrupted");
}

/**
 * Removes the signal handlers, so that a signal ends the process at once. A blocked thread could not run them.
 * @returns a function that restores them
 */
export function suspendSignalHandlers(): () => void {
  const all = TERMINATION_SIGNALS.map((signal) => [signal, process.listeners(signal)] as const);
  for (const [signal] of all) process.removeAllListeners(signal);
  return () => {
    for (const [signal, listeners] of all) for (const listener of listeners) process.on(signal, listener);
  };
}
