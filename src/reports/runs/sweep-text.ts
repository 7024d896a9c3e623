/** Formats what a sweep has checked: a table with a row for each of the largest choices that hold. */

import type { Assignments } from "../../modelling/model/assignments.ts";
import { assignmentsText } from "../../modelling/model/assignments.ts";
import { type Run, unconfirmedViolationTexts } from "../../verdicts/judge/run.ts";
import type { PassedSweepPoint, SlowCalls, SweepSummary } from "../../verdicts/sweep/summary.ts";
import { countWithNoun, durationText, formatCount } from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { nothingViolatedText } from "./known-text.ts";

const MAX_ROWS = 12;

/** A sweep that has found a violation is reported as the check that shows it. Any other is reported by this summary. */
export const sweepSummaryUnlessViolated = ({ sweep, verdict }: Run): SweepSummary | undefined =>
  verdict === "violated" ? undefined : sweep;

const choicesFigure = ({ searched, recalled }: SweepSummary): string =>
  `${countWithNoun(searched, "choice")} of bounds searched${recalled > 0 ? ` (${formatCount(recalled)} by earlier sweeps)` : ""}`;

const otherFigures = ({ randomRuns, seconds, seed }: SweepSummary): string =>
  [
    ...(randomRuns > 0 ? [countWithNoun(randomRuns, "random run")] : []),
    ...(seed === undefined ? [] : [`seed ${seed}`]),
    durationText(seconds),
  ].join(", ");

export const sweepStatisticsText = (sweep: SweepSummary): string =>
  `${choicesFigure(sweep)}, ${otherFigures(sweep)}`;

/** The lines below the head of a sweep's report. */
export function sweepReportLines(run: Run, sweep: SweepSummary): string[] {
  const { verdict, failure, limit, expected } = run;
  const { held, refusal } = sweep;
  const suspicions = unconfirmedViolationTexts(run);
  // A violation may come before any search has reached its end.
  if (verdict === "violated")
    return [`found by a sweep: ${sweep.searched > 0 ? sweepStatisticsText(sweep) : otherFigures(sweep)}`];
  const end =
    limit === "interrupted" ? "interrupted" : limit === null ? "no choice is left" : "the time is up";
  const finding = suspicions.length > 0 ? "no violation is confirmed" : `${nothingViolatedText(run)} so far`;
  const lead = failure === null ? `${end}, and ${finding}` : `at other bounds, ${nothingViolatedText(run)}`;
  const notes = [
    ...defaultsLines(sweep),
    ...featureLines(sweep),
    ...(sweep.slowCalls ? [slowCallsText(sweep.slowCalls)] : []),
    ...suspicions.map(escapeUnprintable),
    ...(expected === "violated" && failure === null
      ? ["the model expects a counterexample, and none was found"]
      : []),
    ...(refusal === undefined
      ? []
      : [`the model refuses some choices, as in: ${escapeUnprintable(refusal)}`]),
  ];
  if (held.length === 0) return failure === null ? [`${end}, and ${whyNoRow(run, sweep)}`, ...notes] : [];
  return [
    `${lead}; the largest bounds ${held.some(({ known }) => known) ? "without a new violation" : "that hold"}:`,
    ...tableLines(held),
    "this says nothing of other bounds",
    ...notes,
  ];
}

function defaultsLines({ hasCompletedDefaults, movedDefaults }: SweepSummary): string[] {
  if (hasCompletedDefaults === undefined) return [];
  const moved = movedDefaults ? `, but with ${escapeUnprintable(assignmentsText(movedDefaults))},` : "";
  return [
    `the quick search of the default bounds${moved} was ${hasCompletedDefaults ? "completed" : "not completed"}`,
  ];
}

function featureLines({ uncoveredFeatures: names, searched, movedDefaults }: SweepSummary): string[] {
  if (names === undefined || searched === 0) return [];
  const moved = movedDefaults ? `, but with ${escapeUnprintable(assignmentsText(movedDefaults))}` : "";
  return [
    names.length === 0
      ? `a quick search of each feature was completed at the default size${moved}`
      : `no quick search at the default size was completed with: ${escapeUnprintable(names.join(", "))}`,
  ];
}

const ADVICE_BY_CAUSE = {
  disk: "they write to a disk, and probably wait for it; keep the library's files in the folder that MUCHADO_SCRATCH names",
  waiting: "they mostly wait; look for a real sleep, or for input and output",
  computing: "they mostly compute; each call starts a node anew and dumps it, so make both cheap",
  "busy-machine": "they mostly wait for a free core; use fewer --workers, or a machine that is less busy",
};

function slowCallsText({ calls, seconds, cause }: SlowCalls): string {
  const each = `${formatCount(Math.round((1000 * seconds) / calls))} ms each`;
  const figures = `the harness is slow: ${countWithNoun(calls, "call")} took ${durationText(seconds)}, ${each}, where less than 1 ms is usual`;
  return cause === undefined ? figures : `${figures}; ${ADVICE_BY_CAUSE[cause]}`;
}

function whyNoRow({ limit }: Run, { searched, vacuous, slowCalls }: SweepSummary): string {
  if (searched > 0 && vacuous === searched) return "each choice that was searched is vacuous";
  if (limit === null) return "no check was complete without being vacuous";
  return `no check for the table has ended yet${slowCalls ? "" : ": give the sweep more time"}`;
}

/** Names that are 0 in all rows stand once, below the table. */
function tableLines(held: readonly PassedSweepPoint[]): string[] {
  const isUsed = (which: "bounds" | "faults", name: string): boolean => held.some((row) => row[which][name]);
  const textOf = (row: PassedSweepPoint, which: "bounds" | "faults"): string => {
    const used: Assignments = Object.fromEntries(
      Object.entries(row[which]).filter(([name]) => isUsed(which, name)),
    );
    return assignmentsText(used);
  };
  const unused = (["bounds", "faults"] as const).flatMap((which) =>
    Object.keys(held[0]![which]).filter((name) => !isUsed(which, name)),
  );
  const width = formatCount(held[0]!.states).length;
  const rows = held.slice(0, MAX_ROWS).map((row) => {
    const values = [textOf(row, "bounds"), textOf(row, "faults")].filter((text) => text !== "");
    return `  ${formatCount(row.states).padStart(width)} states  ${escapeUnprintable(values.join("; "))}${row.known ? ` (${formatCount(row.known)} known)` : ""}`;
  });
  const more = held.length - MAX_ROWS;
  return [
    ...rows,
    ...(more > 0 ? [`  and ${formatCount(more)} more, which --json lists`] : []),
    ...(unused.length > 0
      ? [`  0 in all rows, so not covered: ${escapeUnprintable(unused.join(", "))}`]
      : []),
  ];
}
