/** Removes redundant tests of the counter after a counted loop, so that fewer slots stay live. */

import type { Instruction, Term } from "./control-flow-graph.ts";
import type { Value } from "./values.ts";

/** A loop over numbers that are known: at its end the counter is at the limit, unless the body assigns to it. */
export interface CountedLoop {
  /** Where the branch stands that ends it; the body follows. */
  readonly end: number;
  /** The counter. */
  readonly slot: number;
  readonly limit: Value;
}

/**
 * Skips the test whether a loop has ended where it just has, as in `for i in 0..n { … } if (i == n)`. Variables that only
 * the other branch reads are then dead.
 */
export function skipKnownLoopTests(
  instructions: readonly Instruction[],
  loops: readonly CountedLoop[],
): readonly Instruction[] {
  const all = [...instructions];
  for (const { end, slot, limit } of loops) {
    const branch = all[end]!;
    if (branch.kind !== "branch" || !isCounter(all.slice(end, branch.otherwise), slot)) continue;
    const after = all[branch.otherwise];
    const isAtLimit = after?.kind === "branch" ? comparesWith(after.condition, slot, limit) : undefined;
    if (after?.kind !== "branch" || isAtLimit === undefined) continue;
    all[end] = { ...branch, otherwise: isAtLimit ? branch.otherwise + 1 : after.otherwise };
  }
  return all;
}

/** Whether the loop does nothing to the slot but count it up. */
function isCounter(loop: readonly Instruction[], slot: number): boolean {
  const changes = loop.filter((one) =>
    one.kind === "set" ? one.slot === slot : "result" in one && one.result === slot,
  );
  return changes.length === 1;
}

/** The result of a comparison between the slot and the value if they are equal; `undefined` for any other condition. */
function comparesWith(condition: Term, slot: number, value: Value): boolean | undefined {
  if (condition.kind !== "binary") return undefined;
  const { operator, left, right } = condition;
  const isCompared = left.kind === "slot" && left.slot === slot && right.kind === "literal";
  if (!isCompared || right.value !== value) return undefined;
  if (operator === "==" || operator === ">=" || operator === "<=") return true;
  return operator === "!=" || operator === "<" || operator === ">" ? false : undefined;
}
