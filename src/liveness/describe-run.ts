/** What a run that violates a property is told by: why, and where it goes round. */

import type { EndlessRun, MetConstraint } from "./endless-run.ts";

/** Where a run goes on for ever. */
export interface Loop {
  /** The number of the state that its last step leads back to; that of the last state, where that lasts. */
  readonly from: number;
  /** How it is fair to each action that runs owe something. */
  readonly fair: readonly MetConstraint[];
}

export function loopOf({ path, loopSteps, constraints }: EndlessRun): Loop {
  return { from: path.steps.length - loopSteps, fair: constraints };
}

/** Why a run violates a property, in a sentence. */
export function reasonOf({ path, loopSteps, undone, answer }: EndlessRun): string {
  const told = typeof answer === "string" && answer !== "" ? `: ${answer}` : "";
  const last = path.steps.length;
  if (loopSteps > 0) return `steps ${last - loopSteps + 1} to ${last} repeat for ever${told}`;
  if (undone === undefined) return `no action changes the last state any more${told}`;
  return `nothing has to happen after step ${last}, though ${undone} could${told}`;
}
