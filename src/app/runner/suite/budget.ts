/** Tracks what is left of a suite's budget, and derives the limits of the next run from it. */

import { allowedMemoryBytes } from "../../../base/machine.ts";
import type { Budget } from "../../../verdicts/gate/config.ts";
import type { Run, SearchLimitKind } from "../../../verdicts/judge/run.ts";
import { parseByteCount } from "../plan/amounts.ts";
import type { CheckLimits } from "../plan/settings.ts";
import { defaultMemoryLimit, MIN_MEMORY_LIMIT_BYTES } from "../plan/settings.ts";

export class BudgetTracker {
  readonly #whole: Budget;
  readonly #start = performance.now();
  #states = 0;

  constructor(whole: Budget) {
    this.#whole = whole;
  }

  add({ states }: Run): void {
    this.#states += states;
  }

  /** The limit that is used up, if any. */
  get exhausted(): SearchLimitKind | undefined {
    if (this.#secondsLeft <= 0) return "time";
    return this.#statesLeft <= 0 ? "states" : undefined;
  }

  /** The limits of the next run, whose own budget is `budget`. */
  limits({ seconds = Infinity, states = Infinity, memory }: Budget): CheckLimits {
    const maxSeconds = Math.min(seconds, this.#secondsLeft);
    const maxStates = Math.min(states, this.#statesLeft);
    const maxBytes = Math.min(memoryBudgetBytes(memory), memoryBudgetBytes(this.#whole.memory));
    return {
      maxSeconds: Number.isFinite(maxSeconds) ? Math.max(0.001, maxSeconds) : undefined,
      maxStates: Number.isFinite(maxStates) ? maxStates : undefined,
      maxDepth: undefined,
      maxBytes: Number.isFinite(maxBytes) ? maxBytes : defaultMemoryLimit(),
      typed: [],
    };
  }

  get #secondsLeft(): number {
    return (this.#whole.seconds ?? Infinity) - (performance.now() - this.#start) / 1000;
  }

  get #statesLeft(): number {
    return (this.#whole.states ?? Infinity) - this.#states;
  }
}

/** The memory of a budget in bytes, capped at the memory of this machine or container.  @throws UsageError */
export function memoryBudgetBytes(memory: Budget["memory"]): number {
  if (memory === undefined) return Infinity;
  return Math.min(
    allowedMemoryBytes(),
    parseByteCount("memory", String(memory), { min: MIN_MEMORY_LIMIT_BYTES, max: Number.MAX_SAFE_INTEGER }),
  );
}
