/** Splits the reason of a violation into lines. This also runs in the browser. */

export interface ViolationReasonParts {
  /** What is wrong, in a sentence. */
  readonly sentence: string;
  /** Further lines about that, such as a stack. */
  readonly details: readonly string[];
  /** What happens after the last step of the trace, so it is shown there. */
  readonly sequel: readonly string[];
}

export function splitViolationReason(property: string, why: string): ViolationReasonParts {
  const [sentence = "", ...more] = why.split("\n");
  return property === "recovers"
    ? { sentence, details: [], sequel: more }
    : { sentence, details: more, sequel: [] };
}
