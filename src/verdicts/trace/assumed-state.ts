/** The texts about a counterexample to induction, for terminals and pages. They follow from the trace alone. */

import type { Trace } from "./trace.ts";

export const ASSUMED_STATE_NOTE = "state 0 is assumed: it satisfies every conjunct, but no run need reach it";

/** Says which step a proof failed on: `cannot show that write keeps owned`. A trace without steps means that the step threw. */
export function unprovedStepText({ steps }: Pick<Trace, "steps">, property: string): string {
  const step = steps.at(-1);
  return `cannot show that ${step === undefined ? "every step runs without an error" : `${step.action} keeps ${property}`}`;
}
