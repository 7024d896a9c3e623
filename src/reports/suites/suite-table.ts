/** Formats several runs as a table: a row for each run, grouped by what the runs show. */

import { hasOnlyKnownViolations, holdsNonVacuously, type Run } from "../../verdicts/judge/run.ts";
import { NO_TRAP } from "../../verdicts/triage/signature.ts";
import { caveatsOf } from "../caveats/caveats.ts";
import { reductionsText } from "../runs/reduction-lines.ts";
import { runStatusOf, STATUS_COLOURS } from "../runs/run-text.ts";
import { countWithNoun, formatCount } from "../text/figures.ts";
import { limitReachedText } from "../text/limit-text.ts";
import { escapeUnprintable } from "../text/printable.ts";
import type { TextReportOptions } from "../text/text-options.ts";
import { wrapText } from "../text/wrap.ts";

const MARKS = { good: "✓", bad: "✗", doubtful: "?" };
/** Where nothing is wrapped, the notes of a row still move to a line of their own beyond this width. */
const USUAL_WIDTH = 100;
const MARGIN = "    ";
const GAP = "  ";

const checks = (run: Run, name: string): boolean => run.properties.some((one) => one.name === name);

/** Only foreign code can trap, so only its models have that property. */
const isOfLibrary = (run: Run): boolean =>
  checks(run, NO_TRAP) || [...(run.uncheckedProperties ?? []), ...(run.skipped ?? [])].includes(NO_TRAP);

/** The groups in the order of the table. A run belongs to the last one that takes it. */
const GROUPS: readonly (readonly [title: string, takes: (run: Run) => boolean])[] = [
  ["Protocols refine the ADO", (run) => checks(run, "refines-ado")],
  ["Applications are linearizable", (run) => checks(run, "linearizable")],
  ["Libraries are linearizable", (run) => checks(run, "linearizable") && isOfLibrary(run)],
  ["Known counterexamples", (run) => run.expected === "violated"],
  ["Proofs", (run) => run.proof !== undefined],
  ["Sweeps", (run) => run.sweep !== undefined],
  ["Random runs", (run) => run.simulation !== undefined],
  ["Logs", (run) => run.log !== undefined],
];
const OTHERS = "Other properties";
const TITLES = GROUPS.map(([title]) => title).toSpliced(3, 0, OTHERS);

const titleOf = (run: Run): string => GROUPS.findLast(([, takes]) => takes(run))?.[0] ?? OTHERS;

/** Whether the run has ended as it should. */
export const hasRunPassed = (run: Run): boolean => STATUS_COLOURS[runStatusOf(run)] === "good";

/** Whether its row says all that a reader must know, so that the run needs no report of its own. */
export function canOmitRunReport(run: Run): boolean {
  const status = runStatusOf(run);
  return (
    (status === "holds" || status === "refuted") && run.warnings === undefined && run.known === undefined
  );
}

/** @param gated the runs that have failed a gate of `muchado ci` */
export function suiteTableLines(
  runs: readonly Run[],
  options: TextReportOptions,
  gated: readonly Run[] = [],
): string[] {
  const groups = TITLES.map((title) => ({ title, own: runs.filter((run) => titleOf(run) === title) }));
  const shown = groups.filter(({ own }) => own.length > 0);
  return shown.flatMap(({ title, own }) => [
    ...(shown.length > 1 ? [options.paint.strong(title)] : []),
    ...rowLines(own, options, gated),
  ]);
}

function rowLines(
  runs: readonly Run[],
  { width, paint }: TextReportOptions,
  gated: readonly Run[],
): string[] {
  const rows = runs.map((run) => [run.target, boundsText(run), outcomeOf(run)].map(escapeUnprintable));
  const room = (width ?? Infinity) - MARGIN.length;
  const usualRoom = (width ?? USUAL_WIDTH) - MARGIN.length;
  return alignColumns(rows, room).flatMap((row, i) => {
    const run = runs[i]!;
    const notes = escapeUnprintable(
      [...(gated.includes(run) ? ["fails a gate"] : []), ...notesOn(run)].join("; "),
    );
    const whole = notes === "" ? row : `${row}, ${notes}`;
    const parts = whole.length <= usualRoom || notes === "" ? [whole] : [row, GAP + notes];
    const [first, ...more] = parts.flatMap((part) => wrapText(part, room, GAP.length));
    const colour = gated.includes(run) ? "bad" : STATUS_COLOURS[runStatusOf(run)];
    return [`  ${paint[colour](MARKS[colour])} ${first}`, ...more.map((line) => MARGIN + line)];
  });
}

/** The rows with their cells in columns, or side by side if columns would not fit. */
function alignColumns(rows: readonly (readonly string[])[], room: number): string[] {
  const widths = [0, 1].map((column) => Math.max(...rows.map((row) => row[column]!.length)));
  const joined = (cells: readonly string[]): string => cells.filter((cell) => cell !== "").join(GAP);
  const lines = rows.map((row) => joined(row.map((cell, i) => cell.padEnd(widths[i] ?? 0))));
  return lines.every((line) => line.length <= room) ? lines : rows.map(joined);
}

/** `clients=2 times=any crash=1`. The report of a proof or a sweep says what it covers. */
export function boundsText({ bounds, unbounded = [], faults, proof, sweep }: Run): string {
  if (proof ?? sweep) return "";
  const values = [bounds, Object.fromEntries(unbounded.map((name) => [name, "any"])), faults];
  return values.flatMap((some) => Object.entries(some).map(([name, value]) => `${name}=${value}`)).join(" ");
}

function outcomeOf(run: Run): string {
  const status = runStatusOf(run);
  if (status === "holds")
    return run.log
      ? countWithNoun(run.log.events, "event")
      : `${formatCount(run.states)} ${run.states === 1 ? "state" : "states"}`;
  if (status === "refuted") return "violated, as expected";
  if (status === "known") return countWithNoun(run.violations!.length, "known violation");
  return [status, runStopCauseText(run)].filter(Boolean).join(": ");
}

/** The properties with a new violation, or the limit that has stopped it. */
export function runStopCauseText(run: Run): string | undefined {
  const { verdict, properties, limit, failure } = run;
  if (failure !== null) return undefined;
  if (verdict !== "violated" || hasOnlyKnownViolations(run))
    return limit === null ? undefined : limitReachedText(limit);
  return properties.flatMap((one) => (one.verdict === "violated" && !one.isKnown ? one.name : [])).join(", ");
}

/** What makes a pass say less than it seems to. */
function notesOn(run: Run): string[] {
  if (!holdsNonVacuously(run) || run.proof || run.log) return [];
  const { reductions } = run;
  return [
    ...(run.warnings === undefined ? [] : ["with a warning above"]),
    ...(run.isRecalled ? ["as certified"] : []),
    ...(reductions.length === 0 ? [] : [reductionsText(run)]),
    ...caveatsOf(run),
  ];
}
