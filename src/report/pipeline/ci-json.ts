/** Formats the outcome of `muchado ci` as JSON; see `ci.schema.json`. */

import type { SuiteOutcome } from "../../gate/outcome.ts";
import { jsonText } from "../../schema/plain/json-text.ts";
import { runToJson } from "../../verdict/document.ts";
import { matrixRows } from "../runs/kill-matrix.ts";

export function outcomeDocument({ tool, verdict, exitCode, runs, mutants, ...rest }: SuiteOutcome): string {
  const { failures: gates, certified } = rest;
  const document = {
    tool,
    verdict,
    exitCode,
    runs: runs.map(runToJson),
    mutants: matrixRows(mutants),
    gates,
    certified,
  };
  return jsonText(document);
}
