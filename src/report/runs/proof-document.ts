/** The JSON form of proofs, as `muchado prove --json` prints it and `prove()` returns it; see `prove.schema.json`. */

import type { Document } from "../../verdict/document.ts";
import type { Proof, ProofVerdict } from "../../verdict/proof.ts";
import type { PropertyResult, Run } from "../../verdict/run.ts";

export interface ProofReport
  extends Proof,
    Pick<Run, "target" | "theorem" | "limit" | "vacuous" | "failure" | "seconds" | "repeat"> {
  /** For the verdict `violated`: what is violated, and the bounds and budgets of its trace. */
  readonly violation: (PropertyResult & Pick<Run, "bounds" | "faults">) | null;
}

/** @param run has a proof */
export function proofReport(run: Run): ProofReport {
  const { target, theorem, limit, vacuous, failure, seconds, repeat, bounds, faults } = run;
  const violated = run.properties.find(({ verdict }) => verdict === "violated");
  const violation = violated === undefined ? null : { ...violated, bounds, faults };
  return { target, theorem, ...run.proof!, violation, limit, vacuous, failure, seconds, repeat };
}

const FROM_THE_GRAVEST: readonly ProofVerdict[] = ["refused", "violated", "not inductive", "unknown"];

export function proofDocument({ tool, exitCode, runs }: Document): object {
  const proofs = runs.map(proofReport);
  const verdict = FROM_THE_GRAVEST.find((one) => proofs.some((proof) => proof.verdict === one)) ?? "proved";
  return { tool, verdict, exitCode, proofs };
}
