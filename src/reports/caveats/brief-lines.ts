/** Fits what a verdict leaves out and rests on into a few lines, and says where the rest is. */

import type { Run } from "../../verdicts/judge/run.ts";
import { countWithNoun } from "../text/figures.ts";
import {
  actionableNotesOfRun,
  assumptionIdsOfRun,
  searchRestrictionIds,
  searchRestrictionLines,
} from "./caveats.ts";

/** How many more lines and words a report has room for. */
export interface ReportLengthBudget {
  readonly lines: number;
  readonly words: number;
}

/** That of a whole pass, without its warnings. */
export const PASSING_RUN_REPORT_BUDGET: ReportLengthBudget = { lines: 6, words: 80 };
/** That of the caveats below a longer report. */
export const CAVEATS_REPORT_BUDGET: ReportLengthBudget = { lines: 4, words: 80 };

export const remainingReportBudget = (
  room: ReportLengthBudget,
  lines: readonly string[],
): ReportLengthBudget => ({
  lines: room.lines - lines.length,
  words: lines.reduce((left, line) => left - line.split(" ").length, room.words),
});

/**
 * The restrictions of a run, as many of its notes as fit, and a last line that names its assumptions and counts the other notes.
 * The restrictions, the first doubt and the last line are printed even without room.
 * @param extras further notes, which matter less
 */
export function briefCaveatLines(run: Run, room: ReportLengthBudget, extras: readonly string[]): string[] {
  const { doubts, assumed, omissions } = actionableNotesOfRun(run);
  const needed = [...searchRestrictionLines(run), ...doubts.slice(0, 1)];
  const notes = [...doubts.slice(1), ...assumed, ...omissions, ...extras];
  const linesWith = (shown: readonly string[]): string[] => [
    ...needed,
    ...shown,
    ...assumptionReferenceLines(run, notes.length - shown.length),
  ];
  const fits = (shown: readonly string[]): boolean => {
    const left = remainingReportBudget(room, linesWith(shown));
    return left.lines >= 0 && left.words >= 0;
  };
  // The count of the other notes takes room too, so all of them may fit where some do not.
  if (fits(notes)) return linesWith(notes);
  const shown: string[] = [];
  for (const note of notes) if (fits([...shown, note])) shown.push(note);
  return linesWith(shown);
}

/** The line that says that a verdict rests on assumptions, and which command explains them and prints the `hidden` notes. */
export function assumptionReferenceLines(run: Run, hidden = 0): string[] {
  const { assumptions = [] } = run;
  const ids = [...assumptionIdsOfRun(run), ...searchRestrictionIds(run)];
  const command = ids.length > 0 ? `muchado explain ${ids.join(" ")}` : "";
  const assumed = assumptions.length > 0 ? `rests on ${countWithNoun(assumptions.length, "assumption")}` : "";
  const parts = [
    [assumed, command].filter(Boolean).join(": "),
    hidden > 0 ? `--verbose prints ${countWithNoun(hidden, "more note")}` : "",
  ].filter(Boolean);
  return parts.length > 0 ? [parts.join("; ")] : [];
}
