/** Flattens the outcome of `muchado ci` into a list of complaints, for annotations, SARIF and Markdown. */

import { DEFAULT_VIOLATION_MESSAGE } from "../../modelling/model/violation.ts";
import { incompleteProofReason } from "../judge/proof.ts";
import { isRunUndecided, type Run, searchStopReasonText, unconfirmedViolationTexts } from "../judge/run.ts";
import type { QualityGate } from "./gates.ts";
import { mutantResultOf } from "./mutants.ts";
import type { SuiteOutcome } from "./outcome.ts";

export type DiagnosticRule = "failure" | "violated" | QualityGate | "inconclusive";

/** The description of each rule, the most severe first. */
export const DIAGNOSTIC_RULE_DESCRIPTIONS: { readonly [R in DiagnosticRule]: string } = {
  failure: "The tool or a model broke.",
  violated: "A property is violated.",
  vacuity: "Something that should have happened never did.",
  coverage: "Something happened less often than it has to.",
  counts: "The figures of a run are not those that are pinned.",
  certificate: "A certificate is missing, or belongs to another model.",
  mutants: "A known defect did not end as it should.",
  inconclusive: "A run was cut short, or a proof is not complete.",
};

/** The severity that a pipeline gives to a rule. */
export function severityOf(rule: DiagnosticRule): "error" | "warning" {
  return rule === "inconclusive" ? "warning" : "error";
}

export interface SuiteDiagnostic {
  readonly rule: DiagnosticRule;
  /** The index of the run; `null` if the complaint is about no run. */
  readonly run: number | null;
  /** The property at fault. */
  readonly property: string | null;
  readonly message: string;
}

/** All complaints, the most severe first. Those of one rule are in the order of the runs. */
export function suiteDiagnosticsOf({ runs, mutants, failures }: SuiteOutcome): SuiteDiagnostic[] {
  const order = Object.keys(DIAGNOSTIC_RULE_DESCRIPTIONS);
  return [
    ...failures.map(({ gate, run, message }) => complaint(gate, run, message)),
    ...runs.flatMap((run, i) => [...aboutEnding(run, i), ...aboutProperties(run, i)]),
    ...mutants.flatMap(({ mutant, runs }) => runs.flatMap(({ run }) => aboutMutant(mutant.model.name, run))),
  ].sort((a, b) => order.indexOf(a.rule) - order.indexOf(b.rule));
}

function complaint(
  rule: DiagnosticRule,
  run: number | null,
  message: string,
  property: string | null = null,
): SuiteDiagnostic {
  return { rule, run, property, message };
}

function aboutEnding(run: Run, index: number): SuiteDiagnostic[] {
  const { failure, verdict, limit, proof } = run;
  if (failure !== null) {
    const { message, step } = failure;
    return [complaint("failure", index, step === null ? message : `${message} (at ${step})`)];
  }
  if (verdict === "inconclusive" && proof !== undefined && limit === null) {
    const rule = proof.verdict === "refused" ? "failure" : "inconclusive";
    return [complaint(rule, index, incompleteProofReason(proof), proof.counterexample?.name)];
  }
  return isRunUndecided(run)
    ? [complaint("inconclusive", index, unconfirmedViolationTexts(run)[0] ?? searchStopReasonText(limit))]
    : [];
}

function aboutProperties({ expected, properties }: Run, index: number): SuiteDiagnostic[] {
  if (expected === "violated") return [];
  return properties
    .filter(({ verdict, isKnown }) => verdict === "violated" && !isKnown)
    .map(({ name, why }) => complaint("violated", index, why ?? DEFAULT_VIOLATION_MESSAGE, name));
}

function aboutMutant(name: string, run: Run): SuiteDiagnostic[] {
  const result = mutantResultOf(run);
  if (result !== "failed" && result !== "inconclusive") return [];
  const message = `mutant ${name}: ${run.failure?.message ?? searchStopReasonText(run.limit)}`;
  return [complaint(result === "failed" ? "failure" : "inconclusive", null, message)];
}
