/** The result of `check()`: plain data that prints itself as `muchado check` does. */

import { inspect } from "node:util";
import { runText } from "../report/runs/run-text.ts";
import { painter } from "../report/text/paint.ts";
import type { Trace } from "../trace/trace.ts";
import type { PropertyResult, Run } from "../verdict/run.ts";
import { holdsFully } from "../verdict/run.ts";

export interface CheckResult extends Run {
  /** Whether the search was complete, nothing is violated, and the run is not vacuous. `verdict` ignores vacuity. */
  readonly holds: boolean;
  /** The first violated property, with its trace. */
  readonly counterexample: Counterexample | undefined;
  /** The text that `muchado check` prints: the verdict, the figures, and each counterexample step by step. */
  toString(): string;
}

export interface Counterexample extends PropertyResult {
  readonly verdict: "violated";
  /** `null` only if a limit stopped the run before the trace was built. */
  readonly trace: Trace | null;
}

/** The added members are not enumerable, so comparisons, copies and JSON see only the data. */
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
