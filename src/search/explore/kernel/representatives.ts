/**
 * Recomputes the representatives in a snapshot of a search under symmetry. The version that took the snapshot may have
 * chosen another state of an orbit than this one does. The search would not recognize that state, and would count the
 * orbit twice.
 */

import type { Instance } from "../../../modelling/model/instance.ts";
import { Canonicalizer, type IdGroup } from "../reduce/symmetry.ts";
import { compressState, decompressState } from "./folding.ts";
import { SearchControlIndex, type SearchMemory, STATES_PER_BLOCK } from "./search-memory.ts";
import type { FileBackedWordArray } from "./state-file.ts";

/** The states of a finding. */
interface StateOrStep {
  readonly state: Int32Array;
  readonly step: { readonly after: Int32Array } | undefined;
}

/** Replaces what a snapshot holds with the representatives that this version chooses. */
export class SnapshotCanonicalizer {
  readonly #words: Int32Array;
  readonly #canonicalizer: Canonicalizer;

  constructor(instance: Instance, groups: readonly IdGroup[]) {
    this.#words = new Int32Array(instance.words);
    this.#canonicalizer = new Canonicalizer(instance, this.#words, groups);
  }

  /** Rewrites the `states` of a memory whose table is still empty. @param makeRoom grows the dictionaries, or throws. */
  replaceStates(
    memory: SearchMemory,
    states: Int32Array | FileBackedWordArray,
    makeRoom: () => boolean,
  ): void {
    const { control, fill, kept, tuples, stateMask } = memory;
    const words = this.#words;
    const old = words.slice();
    for (let block = 0; block < control[SearchControlIndex.blocks]!; block++) {
      const start = block * STATES_PER_BLOCK * kept;
      const piece = states.slice(start, start + fill[block]! * kept);
      let isChanged = false;
      for (let at = 0; at < piece.length; at += kept) {
        if (tuples.length > 0) decompressState(tuples, [piece[at]!, piece[at + 1]!], old);
        else old.set(piece.subarray(at, at + kept));
        words.set(old);
        this.#canonicalizer.canonicalize();
        if (words.every((word, i) => word === old[i])) continue;
        piece.set(tuples.length > 0 ? compressState(tuples, words, makeRoom)! : words, at);
        isChanged = true;
      }
      if (!isChanged) continue;
      states.set(piece, start);
      // Properties may read other bits of the new states than they read of the old ones.
      stateMask.fill(-1);
    }
  }

  /** The finding at the representative of its state. The state after its step gets the same renaming. */
  of<F extends StateOrStep>(finding: F): F {
    const canonicalizer = this.#canonicalizer;
    const words = this.#words;
    words.set(finding.state);
    canonicalizer.trail = [];
    canonicalizer.canonicalize();
    const state = words.slice();
    if (finding.step === undefined) return { ...finding, state };
    if (state.every((word, i) => word === finding.state[i])) return finding;
    words.set(finding.step.after);
    for (const exchange of canonicalizer.trail) canonicalizer.exchanges[exchange]!();
    return { ...finding, state, step: { ...finding.step, after: words.slice() } };
  }
}
