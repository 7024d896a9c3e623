/** Formats what a sweep has checked: a table with a row for each of the largest choices that hold. */

import type { Assignments } from "../../modelling/model/assignments.ts";
import { assignmentsText } from "../../modelling/model/assignments.ts";
import { type Run, suspicionsOf } from "../../verdicts/judge/run.ts";
import type { HeldChoice, Sweep } from "../../verdicts/sweep/summary.ts";
import { count, durationText, plural } from "../text/figures.ts";
import { printable } from "../text/printable.ts";
import { nothingViolatedText } from "./known-text.ts";

const MAX_ROWS = 12;

/** A sweep that has found a violation is reported as the check that shows it. Any other is reported by this summary. */
export const sweepWithoutViolation = ({ sweep, verdict }: Run): Sweep | undefined =>
  verdict === "violated" ? undefined : sweep;

const choicesFigure = ({ searched, recalled }: Sweep): string =>
  `${plural(searched, "choice")} of bounds searched${recalled > 0 ? ` (${count(recalled)} by earlier sweeps)` : ""}`;

const otherFigures = ({ randomRuns, seconds, seed }: Sweep): string =>
  [
    ...(randomRuns > 0 ? [plural(randomRuns, "random run")] : []),
    ...(seed === undefined ? [] : [`seed ${seed}`]),
    durationText(seconds),
  ].join(", ");

export const sweepFigures = (sweep: Sweep): string => `${choicesFigure(sweep)}, ${otherFigures(sweep)}`;

/** The lines below the head of a sweep's report. */
export function sweepLines(run: Run, sweep: Sweep): string[] {
  const { verdict, failure, limit, expected } = run;
  const { held, refusal } = sweep;
  const suspicions = suspicionsOf(run);
  // A violation may come before any search has reached its end.
  if (verdict === "violated")
    return [`found by a sweep: ${sweep.searched > 0 ? sweepFigures(sweep) : otherFigures(sweep)}`];
  const end =
    limit === "interrupted" ? "interrupted" : limit === null ? "no choice is left" : "the time is up";
  const finding = suspicions.length > 0 ? "no violation is confirmed" : `${nothingViolatedText(run)} so far`;
  const lead = failure === null ? `${end}, and ${finding}` : `at other bounds, ${nothingViolatedText(run)}`;
  const notes = [
    ...defaultsLines(sweep),
    ...suspicions.map(printable),
    ...(expected === "violated" && failure === null
      ? ["the model expects a counterexample, and none was found"]
      : []),
    ...(refusal === undefined ? [] : [`the model refuses some choices, as in: ${printable(refusal)}`]),
  ];
  if (held.length === 0) return failure === null ? [`${end}, and ${whyNoRow(run, sweep)}`, ...notes] : [];
  const more = held.length - MAX_ROWS;
  return [
    `${lead}; the largest bounds ${held.some(({ known }) => known) ? "without a new violation" : "that hold"}:`,
    ...tableLines(held.slice(0, MAX_ROWS)),
    ...(more > 0 ? [`  and ${count(more)} more, which --json lists`] : []),
    "this says nothing of other bounds",
    ...notes,
  ];
}

function defaultsLines({ hasCompletedDefaults, movedDefaults }: Sweep): string[] {
  if (hasCompletedDefaults === undefined) return [];
  const moved = movedDefaults ? `, but with ${printable(assignmentsText(movedDefaults))},` : "";
  return [
    `the quick search of the default bounds${moved} was ${hasCompletedDefaults ? "completed" : "not completed"}`,
  ];
}

function whyNoRow({ limit }: Run, { searched, vacuous }: Sweep): string {
  if (searched > 0 && vacuous === searched) return "each choice that was searched is vacuous";
  return limit === null
    ? "no check was complete without being vacuous"
    : "no check for the table has ended yet: give the sweep more time";
}

/** Names that are 0 in all rows stand once, below the table. */
function tableLines(held: readonly HeldChoice[]): string[] {
  const isUsed = (which: "bounds" | "faults", name: string): boolean => held.some((row) => row[which][name]);
  const textOf = (row: HeldChoice, which: "bounds" | "faults"): string => {
    const used: Assignments = Object.fromEntries(
      Object.entries(row[which]).filter(([name]) => isUsed(which, name)),
    );
    return assignmentsText(used);
  };
  const unused = (["bounds", "faults"] as const).flatMap((which) =>
    Object.keys(held[0]![which]).filter((name) => !isUsed(which, name)),
  );
  const width = count(held[0]!.states).length;
  const rows = held.map((row) => {
    const values = [textOf(row, "bounds"), textOf(row, "faults")].filter((text) => text !== "");
    return `  ${count(row.states).padStart(width)} states  ${printable(values.join("; "))}${row.known ? ` (${count(row.known)} known)` : ""}`;
  });
  return unused.length === 0
    ? rows
    : [...rows, `  0 in all rows, so not covered: ${printable(unused.join(", "))}`];
}
