/** Runs the synchronous work of a proof so that a limit or an interrupt can stop it. */

import { setImmediate, setTimeout } from "node:timers/promises";
import { runWithPolling } from "../logic/work.ts";

class Stopped extends Error {}

export class InterruptibleRunner {
  readonly #signal: AbortSignal;
  readonly #isEnding: () => boolean;

  /** @param isEnding whether `signal` will be aborted as soon as this thread is free */
  constructor(signal: AbortSignal, isEnding: () => boolean = () => false) {
    this.#signal = signal;
    this.#isEnding = isEnding;
  }

  /** Lets timers, signals and the solver's answers in, and then does the work.  @throws the reason of the signal */
  async run<T>(work: () => T): Promise<T> {
    await setImmediate();
    this.#signal.throwIfAborted();
    const poll = (): void => {
      if (this.#isEnding()) throw new Stopped();
    };
    try {
      return runWithPolling(poll, work);
    } catch (error) {
      if (!(error instanceof Stopped)) throw error;
      // Waiting for the event alone would let an idle thread end before an interrupt arrives.
      while (!this.#signal.aborted) await setTimeout(1);
      throw this.#signal.reason;
    }
  }
}
