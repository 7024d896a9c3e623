/** Work that can be broken off: what may take long without the engine's threads is done in steps, so that limits and signals are heard. */

import { once } from "node:events";
import { setImmediate } from "node:timers/promises";

/** Yields wherever it may be broken off; there, {@link BrokenOff} is thrown into it. */
export type Breakable<T> = Generator<void, T, void>;

/** Thrown into work that is to end: its time is up, or there was an interrupt. */
export class BrokenOff extends Error {
  override readonly name = "BrokenOff";
  readonly limit: "time" | "interrupted";

  /** @param reason of a signal: `"time"` is the time limit, anything else an interrupt. */
  constructor(reason: unknown) {
    super("it was broken off");
    this.limit = reason === "time" ? "time" : "interrupted";
  }
}

/** How long events wait. */
const SLICE_MILLISECONDS = 30;

/** Does all of the work at once. */
export function finish<T>(work: Breakable<T>): T {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value as T;
  }
}

/**
 * Does the work while events are heard. From the abort of `signal` on, the work is broken off wherever it yields: it may
 * answer with what it has.
 * @throws BrokenOff if it does not
 */
export async function finishUnless<T>(work: Breakable<T>, signal: AbortSignal): Promise<T> {
  let since = performance.now();
  let next = work.next();
  while (!next.done) {
    if (performance.now() - since > SLICE_MILLISECONDS) {
      await setImmediate();
      since = performance.now();
    }
    next = signal.aborted ? work.throw(new BrokenOff(signal.reason)) : work.next();
  }
  return next.value;
}

/** Likewise, for work that answers all or nothing: `undefined` where it was broken off. */
export async function unlessBrokenOff<T>(work: Breakable<T>, signal: AbortSignal): Promise<T | undefined> {
  try {
    return await finishUnless(work, signal);
  } catch (error) {
    if (error instanceof BrokenOff) return undefined;
    throw error;
  }
}

/** Resolves once a signal is aborted. */
export async function aborted(signal: AbortSignal): Promise<void> {
  if (!signal.aborted) await once(signal, "abort");
}
