/** Formats the outcome of `muchado ci` as JSON; see `ci.schema.json`. */

import type { SuiteOutcome } from "../../gate/outcome.ts";
import { runToJson } from "../../verdict/document.ts";
import { matrixRows } from "../runs/kill-matrix.ts";

export function outcomeDocument({ tool, verdict, exitCode, runs, mutants, ...rest }: SuiteOutcome) {
  const { failures: gates, certified } = rest;
  return {
    tool,
    verdict,
    exitCode,
    runs: runs.map(runToJson),
    mutants: matrixRows(mutants),
    /** What is not as the configuration asks, though nothing need be violated. */
    gates,
    /** The certificates that were written. */
    certified,
  };
}
