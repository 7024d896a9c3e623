/** Formats the outcome of `muchado ci` as JSON; see `ci.schema.json`. */

import type { SuiteOutcome } from "../../verdicts/gate/outcome.ts";
import { runToJson } from "../../verdicts/judge/document.ts";
import { generatedMutantsJson } from "../runs/generated-mutants-text.ts";
import { killMatrixRows } from "../runs/kill-matrix.ts";

export function suiteOutcomeDocument({ tool, verdict, exitCode, runs, mutants, ...rest }: SuiteOutcome) {
  const { failures: gates, certified, generated } = rest;
  return {
    tool,
    verdict,
    exitCode,
    runs: runs.map(runToJson),
    mutants: killMatrixRows(mutants),
    /** The results of the entries that generate mutants, if there are any. */
    ...(generated && { generated: generated.map(generatedMutantsJson) }),
    /** What is not as the configuration asks, though nothing need be violated. */
    gates,
    /** The certificates that were written. */
    certified,
  };
}
