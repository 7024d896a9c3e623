/**
 * Lets a generated system take steps directly on packed states. Only the search does so; everything else runs the bodies of
 * its actions.
 */

import type { Instance } from "./instance.ts";

/** Takes all steps of one state, in any order. They must be exactly those of the system's actions and faults. */
export interface PackedSuccessorGenerator {
  /**
   * For each step, writes its changes to `after` and calls `take` with its transition and its notes. `after` equals `before`
   * at first, and again when `take` returns.
   */
  expand(
    before: Int32Array,
    after: Int32Array,
    take: (transition: number, told: readonly string[]) => void,
  ): void;
}

/** Called once for each search, when the numbers of interned values are settled. */
export type PackedSuccessorFactory = (instance: Instance) => PackedSuccessorGenerator;
