/** Where a run goes round for ever, in words: every form of a trace says it in the same ones. */

import type { Loop } from "../liveness/describe-run.ts";
import type { Trace } from "./trace.ts";

type Looped = { readonly loop?: Loop; readonly steps: Pick<Trace["steps"], "length"> };

/** What is said of a state that a run comes back to; nothing of the others, and of one that only lasts. */
export function returnTo({ loop, steps }: Looped, number: number): string[] {
  if (loop === undefined || loop.from !== number || loop.from === steps.length) return [];
  return [`↻ step ${steps.length} leads back here, and so on for ever`];
}

const STANDING = {
  taken: "taken in the loop",
  interrupted: "not always enabled there",
  "never enabled": "never enabled there",
} as const;

/** How the loop is fair: which fair actions are taken in it, and why the others need not be. */
export function fairnessOf({ loop }: Pick<Looped, "loop">): string[] {
  if (loop === undefined) return [];
  if (loop.fair.length === 0)
    return ['no action is fair: say what is not put off for ever, with action(…, { fair: "weak" })'];
  return (["taken", "interrupted", "never enabled"] as const).flatMap((is) => {
    const names = loop.fair.filter((constraint) => constraint.is === is).map(({ name }) => name);
    return names.length === 0 ? [] : [`fair, ${STANDING[is]}: ${names.join(", ")}`];
  });
}
