/** What a check came to, as a test or a program has it: data that prints itself as `muchado check` does. */

import { inspect } from "node:util";
import { runText } from "../report/runs/run-text.ts";
import { painter } from "../report/text/paint.ts";
import type { Trace } from "../trace/trace.ts";
import type { PropertyResult, Run } from "../verdict/run.ts";
import { holdsFully } from "../verdict/run.ts";

export interface CheckResult extends Run {
  /** Whether the search was complete, nothing is violated, and all happened that should. `verdict` does not say the last. */
  readonly holds: boolean;
  /** The first property that is violated, with the way there. */
  readonly counterexample: Counterexample | undefined;
  /** The text that `muchado check` prints: the verdict, the figures, and each counterexample step by step. */
  toString(): string;
}

export interface Counterexample extends PropertyResult {
  readonly verdict: "violated";
  /** `null` only where a limit was met before the way was known. */
  readonly trace: Trace | null;
}

/** The text is beside the data, so that the result is compared, copied and written as JSON without it. */
export function checkResult(run: Run): CheckResult {
  const text = (): string => runText(run, { width: undefined, paint: painter(false), hasCoverage: false });
  const hidden = (value: unknown): PropertyDescriptor => ({ value, enumerable: false });
  return Object.defineProperties({ ...run } as CheckResult, {
    holds: hidden(holdsFully(run)),
    counterexample: hidden(run.properties.find(({ verdict }) => verdict === "violated")),
    toString: hidden(text),
    [inspect.custom]: hidden(text),
  });
}
