/**
 * Interruptible work as generators. Long work outside the worker threads yields often, so that limits and signals take
 * effect.
 */

import { once } from "node:events";
import { setImmediate } from "node:timers/promises";

/** A generator that yields wherever it may be interrupted. To interrupt it, {@link Interrupted} is thrown into it. */
export type Interruptible<T> = Generator<void, T, void>;

/** Thrown into work that must end, because of the time limit or an interrupt. */
export class Interrupted extends Error {
  override readonly name = "Interrupted";
  readonly limit: "time" | "interrupted";

  /** @param reason of a signal: `"time"` is the time limit, anything else an interrupt. */
  constructor(reason: unknown) {
    super("it was broken off");
    this.limit = reason === "time" ? "time" : "interrupted";
  }
}

/** How long the work may block the event loop. */
const SLICE_MILLISECONDS = 30;

/** Runs the work to its end without interruption. */
export function runToCompletion<T>(work: Interruptible<T>): T {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value as T;
  }
}

/**
 * Runs the work, and lets the event loop run in between. Once `signal` is aborted, {@link Interrupted} is thrown into the
 * work at each yield. The work may catch it and return a partial result.
 * @throws Interrupted if it does not
 */
export async function runUntilAborted<T>(work: Interruptible<T>, signal: AbortSignal): Promise<T> {
  let since = performance.now();
  let next = work.next();
  while (!next.done) {
    if (performance.now() - since > SLICE_MILLISECONDS) {
      await setImmediate();
      since = performance.now();
    }
    next = signal.aborted ? work.throw(new Interrupted(signal.reason)) : work.next();
  }
  return next.value;
}

/** Like {@link runUntilAborted}, for work without partial results: `undefined` if it was interrupted. */
export async function resultUnlessAborted<T>(
  work: Interruptible<T>,
  signal: AbortSignal,
): Promise<T | undefined> {
  try {
    return await runUntilAborted(work, signal);
  } catch (error) {
    if (error instanceof Interrupted) return undefined;
    throw error;
  }
}

/** Resolves once a signal is aborted. */
export async function waitForAbort(signal: AbortSignal): Promise<void> {
  if (!signal.aborted) await once(signal, "abort");
}
