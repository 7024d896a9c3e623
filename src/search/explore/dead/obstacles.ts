/** Finds the code that keeps values from being dead only by the way it is written. Reports name it; no verdict depends on it. */

import { userCodeLocation } from "../../../modelling/model/stack.ts";
import { bitsIntersect } from "../../../modelling/schema/drafts/bits.ts";
import { countValuesResetByRules, guessDeadMessageRules } from "./guess-rules.ts";
import type { DeadValueRule } from "./rules.ts";
import type { StateBitLayout } from "./state-map.ts";
import type { SampledAccessEvidence } from "./walks.ts";
import type { WholeSetReadCause } from "./whole-reads.ts";

/** Code that reads more than it may need. Its `place` is `file:line:column` in the user's own code. */
export type DeadValueObstacle =
  /** A query that reads every message of a set. */
  | {
      readonly kind: "query";
      readonly place: string;
      readonly set: string;
      readonly cause: WholeSetReadCause;
    }
  /** An action whose body runs again on plain data, where it may read anything. The place is that of its declaration. */
  | { readonly kind: "rerun"; readonly place: string; readonly action: string };

/** A query is an obstacle if more than so many times as many messages could be dead without it. */
const MIN_GAIN = 1.25;

/** The obstacles without which there might be more than these `rules`. It runs no code of the model. */
export function findDeadValueObstacles(
  map: StateBitLayout,
  evidence: SampledAccessEvidence,
  rules: readonly DeadValueRule[],
): DeadValueObstacle[] {
  const patternOf = (leaf: number): string => map.leaves[leaf]!.pattern;
  const ruleFor = (leaf: number) => rules.find(({ part }) => patternOf(part.leaf) === patternOf(leaf));
  const mightDie = (leaf: number): boolean =>
    map.canBeDead(leaf) && ruleFor(leaf) === undefined && escapesProperties(map, evidence, leaf);
  const { queries, rerunActions } = evidence.wholeReads;
  const obstacles: DeadValueObstacle[] = [];
  for (const action of rerunActions) {
    const { name, declaration } = map.instance.transitions[action]!;
    const place = userCodeLocation(declaration);
    if (place !== undefined && [...map.leaves.keys()].some(mightDie))
      obstacles.push({ kind: "rerun", place, action: name });
  }
  const narrowNeeds = evidence.needs.map((need) => ({ ...need, states: need.narrowStates }));
  for (const [leaf, { cause, stack }] of queries) {
    const place = userCodeLocation(stack);
    const set = patternOf(leaf);
    const rule = ruleFor(leaf);
    const isNamed = obstacles.some((other) => other.kind === "query" && other.set === set);
    if (place === undefined || isNamed || !map.canBeDead(leaf) || rule?.isDeclared) continue;
    const dropped = rule === undefined ? 0 : countDeadMessages(map, evidence, leaf);
    if (countDeadMessages(map, { ...evidence, needs: narrowNeeds }, leaf) > MIN_GAIN * dropped)
      obstacles.push({ kind: "query", place, set, cause });
  }
  return obstacles;
}

/** Whether a leaf has a value other than its first in some sampled state in which no property reads it. */
function escapesProperties(
  map: StateBitLayout,
  { states, looks }: SampledAccessEvidence,
  leaf: number,
): boolean {
  const bits = map.bits[leaf]!;
  const read = new Set(looks.flatMap((look) => (bitsIntersect(bits, look.touched) ? look.states : [])));
  return states.some((state, number) => !read.has(number) && bitsIntersect(bits, state));
}

/** How many messages of a set the best rules would drop from the sampled states. Their guards are not tested. */
function countDeadMessages(map: StateBitLayout, evidence: SampledAccessEvidence, leaf: number): number {
  const untested: SampledAccessEvidence = { ...evidence, neededIn: () => [], inTime: (work) => work() };
  return countValuesResetByRules(guessDeadMessageRules(map, untested, leaf, new Set()));
}
