/** Flattens the outcome of `muchado ci` into a list of complaints, for annotations, SARIF and Markdown. */

import { NO_REASON } from "../model/violation.ts";
import { shortfallOf } from "../verdict/proof.ts";
import { endAt, lacksAnswer } from "../verdict/run.ts";
import type { Gate } from "./gates.ts";
import { mutantResultOf } from "./mutants.ts";
import type { SuiteOutcome } from "./outcome.ts";

export type Rule = "failure" | "violated" | Gate | "inconclusive";

/** The description of each rule, the most severe first. */
export const RULES: { readonly [R in Rule]: string } = {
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
export function levelOf(rule: Rule): "error" | "warning" {
  return rule === "inconclusive" ? "warning" : "error";
}

export interface Complaint {
  readonly rule: Rule;
  /** The index of the run; `null` if the complaint is about no run. */
  readonly run: number | null;
  /** The property at fault. */
  readonly property: string | null;
  readonly message: string;
}

/** All complaints, the most severe first. Those of one rule are in the order of the runs. */
export function complaintsOf({ runs, mutants, failures }: SuiteOutcome): Complaint[] {
  const complaints: Complaint[] = failures.map(({ gate, run, message }) => ({
    rule: gate,
    run,
    property: null,
    message,
  }));
  for (const [i, { failure, verdict, expected, limit, properties, proof }] of runs.entries()) {
    const add = (rule: Rule, message: string, property: string | null = null): void => {
      complaints.push({ rule, run: i, property, message });
    };
    if (failure !== null) {
      add("failure", failure.step === null ? failure.message : `${failure.message} (at ${failure.step})`);
    } else if (verdict === "inconclusive" && proof !== undefined && limit === null) {
      add(
        proof.verdict === "refused" ? "failure" : "inconclusive",
        shortfallOf(proof),
        proof.counterexample?.name,
      );
    } else if (lacksAnswer(runs[i]!)) {
      add("inconclusive", endAt(limit));
    }
    if (expected === "violated") continue;
    for (const { name, verdict: answer, why } of properties) {
      if (answer === "violated") add("violated", why ?? NO_REASON, name);
    }
  }
  for (const { mutant, runs: tries } of mutants) {
    for (const { run } of tries) {
      const fate = mutantResultOf(run);
      if (fate !== "failed" && fate !== "inconclusive") continue;
      const message = run.failure?.message ?? endAt(run.limit);
      const rule = fate === "failed" ? "failure" : "inconclusive";
      complaints.push({
        rule,
        run: null,
        property: null,
        message: `mutant ${mutant.model.name}: ${message}`,
      });
    }
  }
  const order = Object.keys(RULES);
  return complaints.sort((a, b) => order.indexOf(a.rule) - order.indexOf(b.rule));
}
