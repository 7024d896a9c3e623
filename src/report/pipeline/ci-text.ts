/** Formats the failed gates and the summary of `muchado ci` for a terminal. */

import type { GateFailure } from "../../gate/gates.ts";
import type { SuiteOutcome } from "../../gate/outcome.ts";
import { summaryText } from "../runs/run-text.ts";
import { plural } from "../text/figures.ts";
import type { Painter } from "../text/paint.ts";
import { printable } from "../text/printable.ts";

/** The failures of gates, one line each. */
export function gateText(failures: readonly GateFailure[], paint: Painter): string {
  return failures
    .map(({ gate, message }) => `  ${paint.bad("gate")} ${gate}: ${printable(message)}\n`)
    .join("");
}

/** The summary: the numbers of runs, mutants and failed gates, the time, and the exit code. */
export function outcomeText(outcome: SuiteOutcome, seconds: number, paint: Painter): string {
  const { runs, generated = [], failures, certified, exitCode } = outcome;
  const mutants = [...outcome.mutants, ...generated.flatMap((one) => one.mutants)];
  const general = gateText(
    failures.filter(({ run }) => run === null),
    paint,
  );
  const parts = [
    ...(mutants.length > 0 ? [plural(mutants.length, "mutant")] : []),
    failures.length > 0 ? `${plural(failures.length, "gate")} failed` : "no gate failed",
    ...(certified.length > 0 ? [`${plural(certified.length, "certificate")} written`] : []),
  ];
  return `${runs.length > 0 ? summaryText(outcome, runs.length, seconds) : ""}${general}${parts.join(", ")}: exit code ${exitCode}\n`;
}
