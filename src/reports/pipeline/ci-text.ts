/** Formats the end of `muchado ci` for a terminal: the table of its runs, the result, and the gates that have failed. */

import type { GateFailure, QualityGate } from "../../verdicts/gate/gates.ts";
import type { SuiteOutcome } from "../../verdicts/gate/outcome.ts";
import { isMissingViolationMessage } from "../../verdicts/judge/vacuity.ts";
import { boundsText } from "../suites/suite-table.ts";
import { suiteText } from "../suites/suite-text.ts";
import { countWithNoun } from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";
import type { TextReportOptions } from "../text/text-options.ts";
import { wrapText } from "../text/wrap.ts";

const REMEDIES: { readonly [G in QualityGate]: string } = {
  vacuity: "raise the run's bounds, or correct its list `absent` in the configuration",
  coverage: "raise the run's bounds, or lower `coverage` in the configuration",
  counts: "if the model was meant to change, put the new `counts` into the configuration",
  certificate: "if the change was meant, run `muchado ci --certify` and commit the certificates' folder",
  mutants: "raise the bounds, or add a property, so that the check catches the mistake",
};

export function suiteOutcomeText(outcome: SuiteOutcome, seconds: number, options: TextReportOptions): string {
  const { runs, generated = [], failures, certified, exitCode } = outcome;
  const mutants = [...outcome.mutants, ...generated.flatMap((one) => one.mutants)];
  const gated = failures.flatMap(({ run }) => (run === null ? [] : runs[run]!));
  const failedGates = new Set(failures.map(({ gate }) => gate)).size;
  const more = [
    ...(mutants.length > 0 ? [countWithNoun(mutants.length, "mutant")] : []),
    ...(failedGates > 0 ? [`${countWithNoun(failedGates, "gate")} failed`] : []),
    ...(failedGates === 0 && exitCode === 0 ? ["no gate failed"] : []),
    ...(certified.length > 0 ? [`${countWithNoun(certified.length, "certificate")} written`] : []),
  ];
  return suiteText({ ...outcome, seconds, gated }, options, more) + gatesText(outcome, options);
}

/** The failures, gate by gate. The remedy of a gate follows its last failure. */
function gatesText({ runs, failures }: SuiteOutcome, options: TextReportOptions): string {
  const { width = Infinity, paint } = options;
  const cause = ({ gate, run, message }: GateFailure): string[] => {
    const where = run === null ? "" : ` (in ${`${runs[run]!.target} ${boundsText(runs[run]!)}`.trim()})`;
    return wrapText(escapeUnprintable(`gate ${gate}: ${message}${where}`), width, 4).map(paint.bad);
  };
  const remedyOf = (gate: QualityGate): string =>
    failures.every((failure) => failure.gate !== gate || isMissingViolationMessage(failure.message))
      ? "if the bug is fixed, remove `expected`; otherwise raise the run's bounds"
      : REMEDIES[gate];
  const lines = [...new Set(failures.map(({ gate }) => gate))].flatMap((gate) => [
    ...failures.filter((failure) => failure.gate === gate).flatMap(cause),
    ...wrapText(`  ${remedyOf(gate)}`, width, 4),
  ]);
  return lines.map((line) => `${line}\n`).join("");
}
