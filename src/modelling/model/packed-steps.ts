/**
 * Lets a generated system take steps directly on packed states. Only the search does so; everything else runs the bodies of
 * its actions.
 */

import { blackBoxOf } from "./black-box.ts";
import { type Instance, systemOf } from "./instance.ts";
import type { System } from "./model.ts";

/** Takes all steps of one state, in any order. They must be exactly those of the system's actions and faults. */
export interface PackedSteps {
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
type MakePackedSteps = (instance: Instance) => PackedSteps;

/** The packed steps of each system that has them. A field would be copied to systems with other actions. */
export const packedSteps = new WeakMap<System<unknown>, MakePackedSteps>();

export function packedStepsOf({ transitions }: Instance): MakePackedSteps | undefined {
  const system = systemOf.get(transitions);
  return system && packedSteps.get(system);
}

/** Whether an instance is a program on the ADO: its steps are packed, and its types decide whether clients are interchangeable. */
export function isProgram(instance: Instance): boolean {
  return packedStepsOf(instance) !== undefined && blackBoxOf(instance) === undefined;
}
