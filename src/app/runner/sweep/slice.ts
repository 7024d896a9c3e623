/** Counts the work of a scout's turn. The same turns count alike on every machine, which times would not. */

import { foreignCodeCallHooks } from "../../../modelling/model/foreign-code.ts";
import type { Interruptible } from "../../../search/explore/paths/interruptible.ts";
import type { SearchMethod, SweepSearchTask } from "../../../verdicts/sweep/turn.ts";

/** In seconds on an ordinary machine: a real call of a node, each input that it replays, and a look for a shared outcome. */
const OF_CALL = { real: 500e-6, input: 10e-6, shared: 20e-6 };
/** The same for a step of each method, and for a piece of the sorting of violations. */
export const STEP_COST_SECONDS_BY_METHOD: { readonly [method in SearchMethod]: number } = {
  exhaustive: 1e-6,
  symmetric: 5e-6,
  novelty: 8e-6,
  random: 30e-6,
};
const OF_SORTING = 1e-3;
/** A test of recovery may go past the end of a slice, since the failing ones take longest. After so much more work it counts as hung. */
const MAX_OVERRUN = 10;

export interface WorkMeterOptions extends Pick<SweepSearchTask, "method" | "work"> {
  /** Its one word changes as long as the turn makes progress. Another thread can watch it. */
  readonly pulse?: Int32Array;
}

/** The latest slice of a thread counts all its calls of nodes. */
export class SweepWorkMeter {
  readonly #stepWork: number;
  readonly #pulse: Int32Array;
  #limit: number;
  #steps = 0;
  #otherWork = 0;

  constructor({ method, work, pulse = new Int32Array(1) }: WorkMeterOptions) {
    this.#limit = work;
    this.#stepWork = STEP_COST_SECONDS_BY_METHOD[method];
    this.#pulse = pulse;
    foreignCodeCallHooks.onCall = (inputs) => {
      this.#otherWork += inputs === 0 ? OF_CALL.shared : OF_CALL.real + inputs * OF_CALL.input;
      if (this.work < this.#limit + MAX_OVERRUN) pulse[0]!++;
    };
  }

  get work(): number {
    return this.#otherWork + this.#stepWork * this.#steps;
  }

  /** @param steps how many the turn has taken so far, if that is known */
  readonly isSpent = (steps = this.#steps): boolean => {
    this.#steps = steps;
    this.#pulse[0]!++;
    return this.work > this.#limit;
  };

  /** Gives the turn as much work again as it has taken. */
  renew(): void {
    this.#limit += this.work;
  }

  /** Does the work unless the slice ends first. */
  finish<T>(work: Interruptible<T>): { readonly value: T } | undefined {
    do {
      const { done, value } = work.next();
      if (done) return { value };
      this.#otherWork += OF_SORTING;
    } while (!this.isSpent());
    return undefined;
  }

  /** Does the work even if the slice ends first. */
  overrun<T>(work: Interruptible<T>): T {
    for (;;) {
      const result = this.finish(work);
      if (result !== undefined) return result.value;
    }
  }
}
