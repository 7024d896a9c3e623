/**
 * Proves the rules of dead values in the images that the test of symmetry visits. Code that tells ids apart only by reading
 * a dead value, or by failing to overwrite one, would pass that test: a reset value looks the same in every image.
 */

import type { PermutedDeadValueProof } from "../reduce/subjects.ts";
import type { DeadValueProof } from "./proof.ts";

/** @param trials for each action, a function that runs it in the proof's state */
export function permutedDeadValueProofOf(
  proof: DeadValueProof,
  trials: readonly (() => void)[],
): PermutedDeadValueProof {
  const { before, after, guards } = proof;
  const loaded = before.slice();
  return {
    guards,
    ofAction(action, state) {
      loaded.set(before);
      before.set(state);
      after.set(state);
      proof.holdsDuring(trials[action]!);
      // The kernel unfolds only what differs from the state that it has loaded last.
      before.set(loaded);
      after.set(loaded);
    },
    ofProperty: (view) => proof.afterProperty(view),
  };
}
