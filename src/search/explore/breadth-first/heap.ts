/** Keeps a worker from running out of JavaScript heap: it drops caches first, and then stops the search. */

import { getHeapStatistics } from "node:v8";
import { collectGarbage } from "./collect-garbage.ts";

/** The fraction of the heap at which to act. The rest is left to the current step and to the garbage collector. */
const FULL = 0.6;
/** The most calls of `hasRoom`, and the most calls of properties, between two measurements. */
const MAX_CALLS = 32;
const MAX_PROPERTY_CALLS = 64;

export class HeapExhaustionGuard {
  readonly #forget: () => void;
  #calls = 0;
  #propertyCalls = 0;

  /** @param forget drops the caches. */
  constructor(forget: () => void) {
    this.#forget = forget;
  }

  /**
   * Call this often. `propertyCalls` is the number of calls of properties so far, since their results fill the caches.
   * @returns whether there is room, perhaps after the caches were dropped.
   */
  hasRoom(propertyCalls: number): boolean {
    if (++this.#calls < MAX_CALLS && propertyCalls - this.#propertyCalls < MAX_PROPERTY_CALLS) return true;
    this.#calls = 0;
    this.#propertyCalls = propertyCalls;
    if (!isFull()) return true;
    // Most of the heap may be garbage.
    collectGarbage();
    if (!isFull()) return true;
    this.#forget();
    collectGarbage();
    return !isFull();
  }
}

function isFull(): boolean {
  const { used_heap_size, heap_size_limit } = getHeapStatistics();
  return used_heap_size > FULL * heap_size_limit;
}
