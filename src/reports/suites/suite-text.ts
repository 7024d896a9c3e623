/** Formats the end of several runs: their table, what follows from them, the result, and what to do about each failure. */

import { assignmentsText } from "../../modelling/model/assignments.ts";
import type { ComposedTheorem } from "../../verdicts/judge/compose.ts";
import type { ResultsDocument } from "../../verdicts/judge/document.ts";
import type { Run } from "../../verdicts/judge/run.ts";
import { runStatusOf } from "../runs/run-text.ts";
import { countWithNoun, durationText, formatCount } from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";
import type { TextReportOptions } from "../text/text-options.ts";
import { wrapText } from "../text/wrap.ts";
import { canOmitRunReport, hasRunPassed, runStopCauseText, suiteTableLines } from "./suite-table.ts";

/** Several runs that have ended. */
export interface FinishedSuiteResults extends Pick<ResultsDocument, "runs" | "exitCode" | "composed"> {
  readonly seconds: number;
  /** How many more runs were planned, and never began. */
  readonly missing?: number;
  /** The runs that have failed a gate of `muchado ci`. */
  readonly gated?: readonly Run[];
}

/** @param more further results, such as those of mutants and gates */
export function suiteText(
  suite: FinishedSuiteResults,
  options: TextReportOptions,
  more: readonly string[] = [],
): string {
  const { runs, exitCode, composed = [], gated = [] } = suite;
  const { width = Infinity, paint, isVerbose } = options;
  const wrapped = (lines: readonly string[]): string[] =>
    lines.flatMap((line) => wrapText(escapeUnprintable(line), width, 2));
  const results = [...(runs.length > 0 || more.length === 0 ? [tally(suite)] : []), ...more].join("; ");
  const result = exitCode === 0 ? results : `${results} (exit code ${exitCode})`;
  const lines = [
    ...(runs.every(canOmitRunReport) && !isVerbose ? [] : [""]),
    ...suiteTableLines(runs, options, gated),
    ...wrapped(isVerbose ? composedInFull(composed) : composedBriefly(composed)),
    ...wrapped([result]).map(exitCode === 0 ? paint.good : paint.bad),
    ...(exitCode === 0 ? [] : runs.flatMap((run) => (gated.includes(run) ? [] : failureLines(run, width)))),
  ];
  return `${lines.join("\n")}\n`;
}

/** `20 of 22 passed in 9 s: 1 violated, 1 inconclusive` */
function tally({ runs, seconds, missing = 0, gated = [] }: FinishedSuiteResults): string {
  const passed = runs.filter((run) => hasRunPassed(run) && !gated.includes(run));
  const statuses = runs.filter((run) => !hasRunPassed(run)).map(runStatusOf);
  const others = [
    ...[...new Set(statuses)].map(
      (status) => `${formatCount(statuses.filter((one) => one === status).length)} ${status}`,
    ),
    ...(missing > 0 ? [`interrupted, ${countWithNoun(missing, "run")} not begun`] : []),
  ];
  const head = `${formatCount(passed.length)} of ${formatCount(runs.length + missing)} passed in ${durationText(seconds)}`;
  return others.length === 0 ? head : `${head}: ${others.join(", ")}`;
}

/** What to do about a run that has not passed, by its status. Its report stands further up. */
const REMEDIES: { readonly [status: string]: string } = {
  violated: "read its trace above",
  inconclusive: "raise the limit, or lower its bounds",
  vacuous: "raise its bounds, or find out why that cannot happen",
  false: "raise its bounds, or find out why that cannot happen",
};

/** The command stays in one piece, so that it can be copied. */
function failureLines(run: Run, width: number): string[] {
  if (hasRunPassed(run) || run.limit === "interrupted" || run.limit === "runs") return [];
  const status = runStatusOf(run);
  const cause = run.failure?.message.split("\n")[0] ?? runStopCauseText(run) ?? run.vacuous[0];
  const head = `${status} ${run.target}${cause === undefined ? "" : `: ${cause}`}`;
  const remedy = (cause === undefined ? undefined : REMEDIES[status]) ?? "read its report above";
  return [
    ...wrapText(escapeUnprintable(head), width, 4),
    escapeUnprintable(`  ${remedy}; repeat: ${run.repeat}`),
  ];
}

function composedBriefly(composed: readonly ComposedTheorem[]): string[] {
  if (composed.length <= 1) return composedInFull(composed);
  const programs = countWithNoun(new Set(composed.map(({ program }) => program)).size, "theorem");
  const protocols = countWithNoun(new Set(composed.map(({ protocol }) => protocol)).size, "protocol");
  const assuming = new Set(composed.flatMap((one) => (one.assumesNoLateRequests ? one.program : []))).size;
  const condition = assuming === 0 ? "" : `, ${assuming} only if no request arrives late`;
  return [
    `By refinement, the claims of ${programs} also hold over ${protocols}${condition} (--verbose says which)`,
  ];
}

/** The theorems that follow from a run of a program and a run of a protocol. */
function composedInFull(composed: readonly ComposedTheorem[]): string[] {
  if (composed.length === 0) return [];
  const scope = (fixed: ComposedTheorem["bounds"], free: readonly string[] = []): string =>
    [...free.map((name) => `${name}=any`), assignmentsText(fixed)].filter(Boolean).join(", ");
  const isProved = composed.every(({ free, clusterFree }) => free && clusterFree);
  return [
    `It follows, with each object on a cluster of its own, for every run ${isProved ? "at all these sizes" : "within the bounds of both"}:`,
    ...composed.map(
      ({ theorem, bounds, free, clusterBounds, clusterFree, assumesNoLateRequests }) =>
        `  ${theorem} (${scope(bounds, free)}; each cluster: ${scope(clusterBounds, clusterFree)})${assumesNoLateRequests ? ", if no request arrives late" : ""}`,
    ),
    ...(isProved ? [RESTS_ON] : []),
  ];
}

const RESTS_ON =
  "This rests on both proofs and their assumptions, and on an argument that is tested but not machine-checked: the rounds of a cluster that refines the ADO sort into a run of the published ADO.";
