/** Formats the end of `muchado ci` for a terminal: the table of its runs, the result, and the gates that have failed. */

import type { Gate, GateFailure } from "../../verdicts/gate/gates.ts";
import type { SuiteOutcome } from "../../verdicts/gate/outcome.ts";
import { isAboutExpectation } from "../../verdicts/judge/vacuity.ts";
import { boundsText } from "../suites/suite-table.ts";
import { suiteText } from "../suites/suite-text.ts";
import { plural } from "../text/figures.ts";
import { printable } from "../text/printable.ts";
import type { TextOptions } from "../text/text-options.ts";
import { wrap } from "../text/wrap.ts";

const REMEDIES: { readonly [G in Gate]: string } = {
  vacuity: "raise the run's bounds, or correct its list `absent` in the configuration",
  coverage: "raise the run's bounds, or lower `coverage` in the configuration",
  counts: "if the model was meant to change, put the new `counts` into the configuration",
  certificate: "if the change was meant, run `muchado ci --certify` and commit the certificates' folder",
  mutants: "raise the bounds, or add a property, so that the check catches the mistake",
};

export function outcomeText(outcome: SuiteOutcome, seconds: number, options: TextOptions): string {
  const { runs, generated = [], failures, certified, exitCode } = outcome;
  const mutants = [...outcome.mutants, ...generated.flatMap((one) => one.mutants)];
  const gated = failures.flatMap(({ run }) => (run === null ? [] : runs[run]!));
  const failedGates = new Set(failures.map(({ gate }) => gate)).size;
  const more = [
    ...(mutants.length > 0 ? [plural(mutants.length, "mutant")] : []),
    ...(failedGates > 0 ? [`${plural(failedGates, "gate")} failed`] : []),
    ...(failedGates === 0 && exitCode === 0 ? ["no gate failed"] : []),
    ...(certified.length > 0 ? [`${plural(certified.length, "certificate")} written`] : []),
  ];
  return suiteText({ ...outcome, seconds, gated }, options, more) + gatesText(outcome, options);
}

/** The failures, gate by gate. The remedy of a gate follows its last failure. */
function gatesText({ runs, failures }: SuiteOutcome, options: TextOptions): string {
  const { width = Infinity, paint } = options;
  const cause = ({ gate, run, message }: GateFailure): string[] => {
    const where = run === null ? "" : ` (in ${`${runs[run]!.target} ${boundsText(runs[run]!)}`.trim()})`;
    return wrap(printable(`gate ${gate}: ${message}${where}`), width, 4).map(paint.bad);
  };
  const remedyOf = (gate: Gate): string =>
    failures.every((failure) => failure.gate !== gate || isAboutExpectation(failure.message))
      ? "if the bug is fixed, remove `expected`; otherwise raise the run's bounds"
      : REMEDIES[gate];
  const lines = [...new Set(failures.map(({ gate }) => gate))].flatMap((gate) => [
    ...failures.filter((failure) => failure.gate === gate).flatMap(cause),
    ...wrap(`  ${remedyOf(gate)}`, width, 4),
  ]);
  return lines.map((line) => `${line}\n`).join("");
}
