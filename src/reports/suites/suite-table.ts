/** Formats several runs as a table: a row for each run, grouped by what the runs show. */

import { hasOnlyKnown, holdsFully, type Run } from "../../verdicts/judge/run.ts";
import { NO_TRAP } from "../../verdicts/triage/signature.ts";
import { caveatsOf } from "../caveats/caveats.ts";
import { reductionsText } from "../runs/reduction-lines.ts";
import { STATUS_COLOURS, statusOf } from "../runs/run-text.ts";
import { count, plural } from "../text/figures.ts";
import { limitText } from "../text/limit-text.ts";
import { printable } from "../text/printable.ts";
import type { TextOptions } from "../text/text-options.ts";
import { wrap } from "../text/wrap.ts";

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
export const hasPassed = (run: Run): boolean => STATUS_COLOURS[statusOf(run)] === "good";

/** Whether its row says all that a reader must know, so that the run needs no report of its own. */
export function needsOnlyTableRow(run: Run): boolean {
  const status = statusOf(run);
  return (
    (status === "holds" || status === "refuted") && run.warnings === undefined && run.known === undefined
  );
}

/** @param gated the runs that have failed a gate of `muchado ci` */
export function tableLines(runs: readonly Run[], options: TextOptions, gated: readonly Run[] = []): string[] {
  const groups = TITLES.map((title) => ({ title, own: runs.filter((run) => titleOf(run) === title) }));
  const shown = groups.filter(({ own }) => own.length > 0);
  return shown.flatMap(({ title, own }) => [
    ...(shown.length > 1 ? [options.paint.strong(title)] : []),
    ...rowLines(own, options, gated),
  ]);
}

function rowLines(runs: readonly Run[], { width, paint }: TextOptions, gated: readonly Run[]): string[] {
  const rows = runs.map((run) => [run.target, boundsText(run), outcomeOf(run)].map(printable));
  const room = (width ?? Infinity) - MARGIN.length;
  const usualRoom = (width ?? USUAL_WIDTH) - MARGIN.length;
  return alignColumns(rows, room).flatMap((row, i) => {
    const run = runs[i]!;
    const notes = printable([...(gated.includes(run) ? ["fails a gate"] : []), ...notesOn(run)].join("; "));
    const whole = notes === "" ? row : `${row}, ${notes}`;
    const parts = whole.length <= usualRoom || notes === "" ? [whole] : [row, GAP + notes];
    const [first, ...more] = parts.flatMap((part) => wrap(part, room, GAP.length));
    const colour = gated.includes(run) ? "bad" : STATUS_COLOURS[statusOf(run)];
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
  const status = statusOf(run);
  if (status === "holds")
    return run.log
      ? plural(run.log.events, "event")
      : `${count(run.states)} ${run.states === 1 ? "state" : "states"}`;
  if (status === "refuted") return "violated, as expected";
  if (status === "known") return plural(run.violations!.length, "known violation");
  return [status, causeOf(run)].filter(Boolean).join(": ");
}

/** The properties with a new violation, or the limit that has stopped it. */
export function causeOf(run: Run): string | undefined {
  const { verdict, properties, limit, failure } = run;
  if (failure !== null) return undefined;
  if (verdict !== "violated" || hasOnlyKnown(run)) return limit === null ? undefined : limitText(limit);
  return properties.flatMap((one) => (one.verdict === "violated" && !one.isKnown ? one.name : [])).join(", ");
}

/** What makes a pass say less than it seems to. */
function notesOn(run: Run): string[] {
  if (!holdsFully(run) || run.proof || run.log) return [];
  const { reductions } = run;
  return [
    ...(run.warnings === undefined ? [] : ["with a warning above"]),
    ...(run.isRecalled ? ["as certified"] : []),
    ...(reductions.length === 0 ? [] : [reductionsText(run)]),
    ...caveatsOf(run),
  ];
}
