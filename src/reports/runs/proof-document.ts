/** The JSON form of proofs, as `muchado prove --json` prints it and `prove()` returns it; see `prove.schema.json`. */

import type { ResultsDocument } from "../../verdicts/judge/document.ts";
import { hasExpectedViolation } from "../../verdicts/judge/expected-violation.ts";
import type { Proof, ProofVerdict } from "../../verdicts/judge/proof.ts";
import type { PropertyResult, Run } from "../../verdicts/judge/run.ts";

export interface ProofReport
  extends Proof,
    Pick<
      Run,
      | "target"
      | "theorem"
      | "limit"
      | "vacuous"
      | "failure"
      | "seconds"
      | "repeat"
      | "assumptions"
      | "assumed"
      | "warnings"
    > {
  /** For the verdict `violated`: what is violated, and the bounds and budgets of its trace. */
  readonly violation: (PropertyResult & Pick<Run, "bounds" | "faults">) | null;
  /** Set if the model expects a violation, unless a run breaks only a conjunct. With the verdict `violated`, it is refuted. */
  readonly expected?: "violated";
}

/** @param run has a proof */
export function proofReport(run: Run): ProofReport {
  const { target, theorem, limit, vacuous, failure, seconds, repeat, bounds, faults } = run;
  const violated = run.properties.find(({ verdict }) => verdict === "violated");
  const violation = violated === undefined ? null : { ...violated, bounds, faults };
  const expectation = run.expected === "violated" && { expected: run.expected };
  return {
    target,
    theorem,
    ...run.proof!,
    ...expectation,
    ...(run.assumptions && { assumptions: run.assumptions }),
    ...(run.assumed && { assumed: run.assumed }),
    ...(run.warnings && { warnings: run.warnings }),
    violation,
    limit,
    vacuous,
    failure,
    seconds,
    repeat,
  };
}

const FROM_THE_GRAVEST = ["refused", "violated", "not inductive", "unknown", "refuted"] as const;

export function proofDocument({ tool, exitCode, runs }: ResultsDocument) {
  const verdicts = runs.map((run) => (hasExpectedViolation(run) ? "refuted" : run.proof!.verdict));
  const verdict: ProofVerdict | "refuted" =
    FROM_THE_GRAVEST.find((one) => verdicts.includes(one)) ?? "proved";
  return {
    tool,
    /** The gravest of all proofs. An expected violation counts as refuted, which is only graver than proved. */
    verdict,
    exitCode,
    proofs: runs.map(proofReport),
  };
}
