/** Converts the states of checkpoint 3, which has all their words, to today's folded states. */

import type { StateLayoutConverter } from "../../../search/explore/checkpoints/snapshot.ts";
import { compressState } from "../../../search/explore/kernel/folding.ts";
import { type SearchMemory, STATES_PER_BLOCK } from "../../../search/explore/kernel/search-memory.ts";

type Words = Pick<Int32Array, "length" | "set">;

/** States that are too small to be folded need no conversion. */
export const convertFormat3States: StateLayoutConverter = (memory, states, makeRoom) =>
  memory.tuples.length > 0 ? new UnfoldedStates(memory, states, makeRoom) : states;

/** Receives the words piece by piece, as an array would, and folds each state into a memory whose blocks are known. */
class UnfoldedStates {
  readonly BYTES_PER_ELEMENT = 4;
  readonly length: number;
  readonly byteLength: number;
  readonly #memory: SearchMemory;
  readonly #folded: Words;
  readonly #makeRoom: () => boolean;
  /** The state that is being filled. */
  readonly #state: Int32Array;

  /** @param folded receives the two numbers of each state. @param makeRoom grows the memory, or throws. */
  constructor(memory: SearchMemory, folded: Words, makeRoom: () => boolean) {
    this.#memory = memory;
    this.#folded = folded;
    this.#makeRoom = makeRoom;
    this.#state = new Int32Array(memory.words);
    this.length = (folded.length / 2) * memory.words;
    this.byteLength = 4 * this.length;
  }

  /** Pieces have to come in order. */
  set(piece: ArrayLike<number>, offset = 0): void {
    const { words } = this.#memory;
    for (let i = 0, at = offset % words; i < piece.length; i++) {
      this.#state[at++] = piece[i]!;
      if (at < words) continue;
      this.#keep((offset + i + 1) / words - 1);
      at = 0;
    }
  }

  #keep(index: number): void {
    const { fill, tuples } = this.#memory;
    const isState = index % STATES_PER_BLOCK < fill[Math.floor(index / STATES_PER_BLOCK)]!;
    // A file must have whole blocks.
    this.#folded.set(isState ? compressState(tuples, this.#state, this.#makeRoom)! : [0, 0], 2 * index);
  }
}
