/**
 * Distributes the blocks of a level among the workers, with work stealing.
 *
 * A worker first takes the blocks whose states it discovered. States that were discovered together have many successors
 * in common, and only the worker that recently sent a state knows that it need not be sent again. Then it steals the
 * blocks of others from the end of the level, since they work from the beginning.
 */

import { currentLevelBlockRange, SearchControlIndex, type SearchMemory } from "./search-memory.ts";

export class BlockQueue {
  readonly #memory: SearchMemory;
  readonly #worker: number;
  #depth = -1;
  /** The next candidate for a block of its own, going up, and for a block to steal, going down. */
  #own = 0;
  #other = -1;

  constructor(memory: SearchMemory, worker: number) {
    this.#memory = memory;
    this.#worker = worker;
  }

  /** Claims a block of the current level for this worker; −1 if none is left. */
  take(): number {
    const { control, origin } = this.#memory;
    const depth = control[SearchControlIndex.depth]!;
    const [start, end] = currentLevelBlockRange(this.#memory);
    if (depth !== this.#depth) {
      this.#depth = depth;
      this.#own = start;
      this.#other = end - 1;
    }
    while (this.#own < end) {
      const block = this.#own++;
      if (origin[block] === this.#worker + 1 && this.#claim(block)) return block;
    }
    while (this.#other >= start) {
      const block = this.#other--;
      if (origin[block] !== 0 && this.#claim(block)) return block;
    }
    return -1;
  }

  #claim(block: number): boolean {
    const { control, origin } = this.#memory;
    if (Atomics.exchange(origin, block, 0) === 0) return false;
    Atomics.add(control, SearchControlIndex.taken, 1);
    return true;
  }
}
