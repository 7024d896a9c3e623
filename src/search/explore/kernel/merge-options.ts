/** The reductions that merge states: each state is replaced with its representative before it is looked up. */

import type { Instance } from "../../../modelling/model/instance.ts";
import type { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import { idFieldPathOfValue, idFieldPathsOfSort } from "../../../modelling/schema/moved-ids.ts";
import { compileDeadValueRules } from "../dead/applied-rules.ts";
import { compileDeadValueReset } from "../dead/reset.ts";
import type { DeadValues } from "../dead/rules.ts";
import { stateBitLayoutOf } from "../dead/state-map.ts";
import {
  Canonicalizer,
  type IdGroup,
  idPermutationEffectOf,
  instanceStateLeaves,
} from "../reduce/symmetry.ts";

export interface StateReductionOptions {
  /** Interchangeable ids, for symmetry reduction. */
  readonly groups: readonly IdGroup[];
  /** The rules for dead values, which are reset before ids are exchanged. */
  readonly dead?: DeadValues | undefined;
}

/** Returns a function that resets the dead values of the state in `words`; `undefined` if there are none. */
export function deadValueResetter(
  instance: Instance,
  words: Int32Array,
  { groups, dead }: StateReductionOptions,
): (() => void) | undefined {
  if (!dead?.rules.length) return undefined;
  const map = stateBitLayoutOf(instance);
  return compileDeadValueReset(map, compileDeadValueRules(map, dead.rules, groups), words).reset;
}

/** The content of an option that is always reset names no id, so exchanges leave it is. */
export function canonicalizerOf(
  instance: Instance,
  words: Int32Array,
  { groups, dead }: StateReductionOptions,
): Canonicalizer {
  const leaves = instanceStateLeaves(instance);
  const rules = dead?.rules.filter(({ part }) => part.kind === "content") ?? [];
  const applied = rules.length > 0 ? compileDeadValueRules(stateBitLayoutOf(instance), rules, groups) : [];
  const reset = applied.map(({ part }) => leaves[part.leaf]!);
  // A site is all leaves of a pattern, and rules may cover only some of them.
  const fixed = reset
    .filter(({ pattern }) => leaves.every((leaf) => leaf.pattern !== pattern || reset.includes(leaf)))
    .map(idFieldPathOfValue);
  const withoutFixed = (group: IdGroup): IdGroup => {
    const sites = group.sites ?? idFieldPathsOfSort(leaves, idPermutationEffectOf(instance, group).sort);
    return { ...group, sites: sites.filter((site) => !fixed.includes(site)) };
  };
  return new Canonicalizer(instance, words, fixed.length > 0 ? groups.map(withoutFixed) : groups);
}

/** Generates calls that replace the state in `words` with its representative; empty if no states are merged. */
export function canonicalizeSource(
  unit: GeneratedCodeUnit,
  instance: Instance,
  words: Int32Array,
  merging: StateReductionOptions,
): string {
  const { groups } = merging;
  const canonicalize = groups.length > 0 ? canonicalizerOf(instance, words, merging).canonicalize : undefined;
  return [deadValueResetter(instance, words, merging), canonicalize]
    .map((call) => (call === undefined ? "" : `${unit.bind(call, "canonicalize")}();`))
    .join("");
}
