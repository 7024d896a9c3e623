/** Describes a lasso for reports: where it loops, and why it violates the property. */

import type { Lasso, MetConstraint } from "./lasso.ts";

/** The part of a run that repeats for ever. */
export interface LassoLoop {
  /** The number of the state that the last step returns to; that of the last state if the run stutters there. @minimum 0 */
  readonly from: number;
  /** How the loop satisfies each fairness constraint. */
  readonly fair: readonly MetConstraint[];
}

export function lassoLoopOf({ path, loopSteps, constraints }: Lasso): LassoLoop {
  return { from: path.steps.length - loopSteps, fair: constraints };
}

/** Why a run violates a property, in a sentence. */
export function lassoViolationText({ path, loopSteps, undone, answer }: Lasso): string {
  const told = typeof answer === "string" && answer !== "" ? `: ${answer}` : "";
  const last = path.steps.length;
  if (loopSteps > 0) return `steps ${last - loopSteps + 1} to ${last} repeat for ever${told}`;
  if (undone === undefined) return `no action changes the last state any more${told}`;
  return `nothing has to happen after step ${last}, though ${undone} could${told}`;
}
