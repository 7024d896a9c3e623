/** What is said of a counterexample to induction, in a terminal and on a page. All of it follows from the trace. */

import type { Trace } from "./trace.ts";

export const ASSUMPTION = "state 0 is assumed: it satisfies every conjunct, but no run need reach it";

/** `cannot show that write keeps owned`. A step that throws is missing from the trace. */
export function unshownBy({ steps }: Pick<Trace, "steps">, property: string): string {
  const step = steps.at(-1);
  return `cannot show that ${step === undefined ? "every step runs without an error" : `${step.action} keeps ${property}`}`;
}
