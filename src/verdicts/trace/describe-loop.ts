/** Describes the loop of a lasso, in the same words for every output format. */

import type { LassoLoop } from "../../search/liveness/describe-run.ts";
import type { Trace } from "./trace.ts";

type Looped = { readonly loop?: LassoLoop; readonly steps: Pick<Trace["steps"], "length"> };

/** The marker for the state that the loop returns to. Empty for other states, and for a final state that only stutters. */
export function loopMarkerLines({ loop, steps }: Looped, number: number): string[] {
  if (loop === undefined || loop.from !== number || loop.from === steps.length) return [];
  return [`↻ step ${steps.length} leads back here, and so on for ever`];
}

const FAIRNESS_WORDS = {
  taken: "taken in the loop",
  interrupted: "not always enabled there",
  "never enabled": "never enabled there",
} as const;

/** How the loop is fair: which fair actions are taken in it, and why the others need not be. */
export function fairnessLines({ loop }: Pick<Looped, "loop">): string[] {
  if (loop === undefined) return [];
  if (loop.fair.length === 0)
    return ['no action is fair: mark those that must eventually run with action(…, { fair: "weak" })'];
  return (["taken", "interrupted", "never enabled"] as const).flatMap((is) => {
    const names = loop.fair.filter((constraint) => constraint.is === is).map(({ name }) => name);
    return names.length === 0 ? [] : [`fair, ${FAIRNESS_WORDS[is]}: ${names.join(", ")}`];
  });
}
