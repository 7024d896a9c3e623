/** Draws the operations of a history as bars on a timeline, to show their order and overlaps. */

import type { HistoryExplanation, ReportedHistoryOperation } from "../../verdicts/judge/judge-history.ts";
import { countWithNoun } from "../text/figures.ts";
import type { TerminalStyler } from "../text/paint.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { truncate } from "../text/wrap.ts";
import { operationCallText, valueText } from "./call-text.ts";

/** The maximum number of operations shown. Those that ended last are chosen. */
const MAX_OPERATIONS = 12;
const LONGEST_CLIENT = 12;
const MIN_CALL = 12;
/** The minimum width of a line without its bar. The bar takes at most two columns for each operation. */
const MIN_ROOM = 36;
const INDENT = "  ";

/** The last operations of the prefix that cannot be linearized, one a line, at most `room` columns wide. */
export function historyDiagramLines(
  { operations: known, returning, position }: HistoryExplanation,
  operations: readonly ReportedHistoryOperation[],
  room: number,
  paint: TerminalStyler,
): string[] {
  const endOf = ({ isPending, ended }: ReportedHistoryOperation): number =>
    isPending || ended === null || ended > position ? Infinity : ended;
  // Rank a pending operation by its call, so that old ones do not crowd out recent operations.
  const recency = (operation: ReportedHistoryOperation): number =>
    operation.isPending ? operation.called : Math.min(endOf(operation), position);
  const shown = known
    .toSorted((a, b) => recency(operations[b]!) - recency(operations[a]!))
    .slice(0, Math.min(MAX_OPERATIONS, Math.floor((room - MIN_ROOM) / 2)))
    .sort((a, b) => operations[a]!.called - operations[b]!.called);
  const moments = shown
    .flatMap((index) => [operations[index]!.called, endOf(operations[index]!)])
    .filter((moment) => moment <= position)
    .sort((a, b) => a - b);
  const columnOf = new Map(moments.map((moment, column) => [moment, column]));
  const rows = shown.map((index) => {
    const operation = operations[index]!;
    const { line, client } = operation;
    const from = columnOf.get(operation.called)!;
    const isOpen = endOf(operation) > position;
    const to = isOpen ? moments.length : columnOf.get(endOf(operation))!;
    const bar = `${" ".repeat(from)}├${"─".repeat(to - from - 1)}${isOpen ? "┄" : "┤"}`;
    const cells = [
      String(line),
      truncate(escapeUnprintable(client), LONGEST_CLIENT),
      answeredText(operation, isOpen),
      bar,
    ];
    return { cells, isReturning: index === returning };
  });
  const widest = (column: number): number =>
    Math.max(HEAD[column]!.length, ...rows.map(({ cells }) => cells[column]!.length));
  const lineWidth = widest(0);
  const clientWidth = widest(1);
  const wanted = widest(2);
  const left = room - INDENT.length - lineWidth - clientWidth - moments.length - 1 - 3 * INDENT.length;
  const callWidth = Math.min(wanted, Math.max(MIN_CALL, left));
  const row = ([line, client, call, bar]: readonly string[]): string =>
    [
      `${INDENT}${line!.padStart(lineWidth)}`,
      client!.padEnd(clientWidth),
      truncate(call!, callWidth).padEnd(callWidth),
      bar,
    ]
      .join(INDENT)
      .trimEnd();
  const omitted = known.length - shown.length;
  return [
    ...(omitted === 0 ? [] : [paint.faint(`${INDENT}(${countWithNoun(omitted, "earlier call")} not shown)`)]),
    paint.faint(row(HEAD)),
    ...rows.map(({ cells, isReturning }) => (isReturning ? paint.bad(row(cells)) : row(cells))),
  ];
}

const HEAD = ["line", "client", "call", "time"];

/** `read() → 1`. A call that is still open at the end of the prefix gets a question mark. */
function answeredText(operation: ReportedHistoryOperation, isOpen: boolean): string {
  const { result } = operation;
  const answer = isOpen ? " → ?" : result === undefined ? "" : ` → ${valueText(result)}`;
  return operationCallText(operation) + answer;
}
