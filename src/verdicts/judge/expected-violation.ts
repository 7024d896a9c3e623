/** Judges the proof of a model that expects a violation. As in a check, only a run that violates a property refutes it. */

import type { PropertyResult, Run } from "./run.ts";
import { NO_COUNTEREXAMPLE_MESSAGE } from "./vacuity.ts";

/** Whether a run has the violation that its model expects. */
export const hasExpectedViolation = ({ verdict, expected, failure }: Run): boolean =>
  verdict === "violated" && expected === "violated" && failure === null;

/**
 * The result of a proof in the light of what its model expects. To be proved is vacuous. Nobody expects a conjunct to be false, so
 * a run that breaks only conjuncts is an ordinary violation.
 */
export function applyExpectedVerdict(run: Run): Run {
  const { proof, verdict, expected, vacuous, properties } = run;
  if (proof === undefined || expected === "holds" || verdict === "inconclusive") return run;
  if (verdict === "holds") return { ...run, vacuous: [NO_COUNTEREXAMPLE_MESSAGE, ...vacuous] };
  const own = properties.filter(({ name }) => !proof.conjuncts.includes(name));
  return own.some(isViolated) ? { ...run, properties: own } : { ...run, expected: "holds" };
}

const isViolated = ({ verdict }: PropertyResult): boolean => verdict === "violated";
