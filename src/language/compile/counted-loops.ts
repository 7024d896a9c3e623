/** Removes redundant tests of the counter after a counted loop, so that fewer slots stay live. */

import type { Instruction, Term } from "./code.ts";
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
 * The instructions with the question left out whether a loop has come to its end, where it just has: `for i in 0..n { … } if (i == n)`.
 * What is read only if it has not is then not read any more, and need not be kept.
 */
export function withKnownEnds(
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

/** What a comparison of the slot with the value comes to where they are equal; `undefined` if it is none. */
function comparesWith(condition: Term, slot: number, value: Value): boolean | undefined {
  if (condition.kind !== "binary") return undefined;
  const { operator, left, right } = condition;
  const isCompared = left.kind === "slot" && left.slot === slot && right.kind === "literal";
  if (!isCompared || right.value !== value) return undefined;
  if (operator === "==" || operator === ">=" || operator === "<=") return true;
  return operator === "!=" || operator === "<" || operator === ">" ? false : undefined;
}
