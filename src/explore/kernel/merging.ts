/** The reductions that merge states: each state is replaced with its representative before it is looked up. */

import type { Instance } from "../../model/instance.ts";
import type { Unit } from "../../schema/drafts/unit.ts";
import { appliedRules } from "../dead/applied-rules.ts";
import { compileReset } from "../dead/reset.ts";
import type { DeadValues } from "../dead/rules.ts";
import { stateMapOf } from "../dead/state-map.ts";
import { Canonicalizer, type IdGroup } from "../reduce/symmetry.ts";

export interface Merging {
  /** Interchangeable ids, for symmetry reduction. */
  readonly groups: readonly IdGroup[];
  /** The rules for dead values, which are reset before ids are exchanged. */
  readonly dead?: DeadValues | undefined;
}

/** Returns a function that resets the dead values of the state in `words`; `undefined` if there are none. */
export function resetOf(
  instance: Instance,
  words: Int32Array,
  { groups, dead }: Merging,
): (() => void) | undefined {
  if (!dead?.rules.length) return undefined;
  const map = stateMapOf(instance);
  return compileReset(map, appliedRules(map, dead.rules, groups), words).reset;
}

/** Generates calls that replace the state in `words` with its representative; empty if no states are merged. */
export function canonicalizeSource(
  unit: Unit,
  instance: Instance,
  words: Int32Array,
  merging: Merging,
): string {
  const { groups } = merging;
  const canonicalize =
    groups.length > 0 ? new Canonicalizer(instance, words, groups).canonicalize : undefined;
  return [resetOf(instance, words, merging), canonicalize]
    .map((call) => (call === undefined ? "" : `${unit.bind(call, "canonicalize")}();`))
    .join("");
}
