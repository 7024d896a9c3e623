/** The results of `check()` and `prove()`: plain data that prints itself as the commands do. */

import { inspect } from "node:util";
import { type ProofReport, proofReport } from "../../reports/runs/proof-document.ts";
import { runReportText } from "../../reports/runs/run-text.ts";
import { createTerminalStyler } from "../../reports/text/paint.ts";
import type { PropertyResult, Run } from "../../verdicts/judge/run.ts";
import { holdsNonVacuously } from "../../verdicts/judge/run.ts";
import type { Trace } from "../../verdicts/trace/trace.ts";

/** The result of `check`: a run, with its first counterexample and its report as text. */
export interface CheckResult extends Run {
  /** Whether the search was complete, nothing is violated, and the run is not vacuous. `verdict` ignores vacuity. */
  readonly holds: boolean;
  /** The first property that is violated in a way that is not known, with its trace. */
  readonly counterexample: Counterexample | undefined;
  /** The text that `muchado check` prints: the verdict, the figures, and each counterexample step by step. */
  toString(): string;
}

/** A violated property, with the trace that violates it. */
export interface Counterexample extends PropertyResult {
  readonly verdict: "violated";
  /** `null` only if a limit stopped the run before the trace was built. */
  readonly trace: Trace | null;
}

/** The result of `prove`, with the fields of a proof in `--json`. */
export interface ProofResult extends ProofReport {
  /** Whether every obligation is proved, and every action can happen. */
  readonly isProved: boolean;
  /** The text that `muchado prove` prints. */
  toString(): string;
}

export const toCheckResult = (run: Run): CheckResult =>
  makePrintable(
    run,
    { ...run },
    {
      holds: holdsNonVacuously(run),
      counterexample: run.properties.find(({ verdict, isKnown }) => verdict === "violated" && !isKnown),
    },
  ) as CheckResult;

export const toProofResult = (run: Run): ProofResult =>
  makePrintable(run, proofReport(run), { isProved: holdsNonVacuously(run) }) as ProofResult;

/** The added members are not enumerable, so comparisons, copies and JSON see only the data. */
function makePrintable(run: Run, data: object, members: object): object {
  const text = (): string =>
    runReportText(run, { width: undefined, paint: createTerminalStyler(false), hasCoverage: false });
  const all = { ...members, toString: text, [inspect.custom]: text };
  for (const name of Reflect.ownKeys(all))
    Object.defineProperty(data, name, { value: Reflect.get(all, name) });
  return data;
}
