/** Formats the result of an isolation check for a terminal: the verdict first, then the anomalies. */

import { canonicalText } from "../../specifications/history/operations/value.ts";
import type { IsolationJudgement } from "../../verdicts/judge/judge-isolation.ts";
import { countWithNoun, durationText, formatCount } from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { quoteShellWord } from "../text/shell-word.ts";
import { historyLocationText, valueText } from "./call-text.ts";
import {
  describeLimit,
  type HistoryTextOptions,
  neverSucceededCallLines,
  wrapIndented,
  wrapWidth,
} from "./history-text.ts";
import type { IsolationCheckResult } from "./isolation-document.ts";
import {
  type AnomalyExplanation,
  ambiguousWriterText,
  explainConflictCycle,
  explainIsolationAnomaly,
  type ReasonTree,
  transactionStepsText,
} from "./isolation-reasons.ts";

/** How many anomalies and doubts are printed. */
const SHOWN_PROBLEMS = 3;
/** The maximum depth of nested reasons. */
const SHOWN_DEPTH = 4;

const STATUS_COLOURS = { satisfied: "good", violated: "bad", unknown: "doubtful" } as const;

/** A line with the verdict and the figures, then indented lines. */
export function isolationReportText(
  answer: IsolationCheckResult,
  { width, paint }: HistoryTextOptions,
): string {
  const room = wrapWidth(width);
  const { judgement, file, limit, repeat } = answer;
  const { level, verdict, transactions, anomalies, conflicts, doubts } = judgement;
  const status = { satisfied: level, violated: `not ${level}`, unknown: "unknown" }[verdict];
  const about = verdict === "unknown" ? ` (${level})` : "";
  const told = [
    ...anomalies.slice(0, SHOWN_PROBLEMS).map(explainIsolationAnomaly),
    ...conflicts.slice(0, SHOWN_PROBLEMS).map((conflict) => explainConflictCycle(conflict, transactions)),
  ];
  const untold = anomalies.length + conflicts.length - told.length;
  const lines = [
    `${paint[STATUS_COLOURS[verdict]](status)} ${paint.strong(escapeUnprintable(file))}${about}: ${figures(answer)}`,
    ...neverSucceededCallLines(judgement, "transaction", transactions.length === 0),
    ...(limit === null ? [] : [`  ${describeLimit(limit)}: it may be ${level} or not`]),
    ...doubts
      .slice(0, SHOWN_PROBLEMS)
      .flatMap((doubt) => wrapIndented(ambiguousWriterText(doubt, transactions), room, "  ")),
    ...(doubts.length > 0 ? ["  Nothing else is wrong."] : []),
    ...told.flatMap((problem) => problemLines(problem, answer, room)),
    ...(untold > 0
      ? [`  (${countWithNoun(untold, "anomaly").replace(/ys$/, "ies")} more; --json has them)`]
      : []),
    ...hintsOf(judgement).flatMap((hint) => wrapIndented(hint, room, "  ")),
    paint.faint(`  repeat: ${escapeUnprintable(repeat)}`),
  ];
  return `${lines.join("\n")}\n`;
}

function figures({ judgement: { transactions }, seconds }: IsolationCheckResult): string {
  const number = (outcome: string): number => transactions.filter((one) => one.outcome === outcome).length;
  return [
    countWithNoun(transactions.length, "transaction"),
    ...(number("pending") === 0 ? [] : [`${formatCount(number("pending"))} pending`]),
    ...(number("failed") === 0 ? [] : [`${formatCount(number("failed"))} failed`]),
    countWithNoun(new Set(transactions.map(({ client }) => client)).size, "client"),
    durationText(seconds),
  ].join(", ");
}

/** Hints at likely mistakes in the log or the command line. */
function hintsOf({ anomalies }: IsolationJudgement): string[] {
  const hints: string[] = [];
  if (anomalies.some(({ kind }) => kind === "aborted-read"))
    hints.push(
      "What may have committed all the same, such as a request that timed out, has to end in info, not in fail.",
    );
  // Only for a register is the unwritten value the whole value that was read. For a list, it is one element.
  const unwritten = anomalies.filter(({ kind, value, other }) => kind === "garbage-read" && value === other);
  const first = unwritten[0]?.value;
  if (first !== undefined && unwritten.every(({ value }) => value === first)) {
    const word = quoteShellWord(escapeUnprintable(canonicalText(first)));
    hints.push(`If keys began with ${valueText(first)}, say so: --initial ${word}`);
  }
  return hints;
}

/** How many transactions of an anomaly are shown. */
const SHOWN_TRANSACTIONS = 12;

function problemLines(
  { name, transactions, reasons }: AnomalyExplanation,
  { judgement }: IsolationCheckResult,
  room: number,
): string[] {
  const head =
    transactions.length === 1
      ? `No order explains this transaction (${name}):`
      : `No order explains these ${formatCount(transactions.length)} transactions (${name}):`;
  const untold = transactions.length - SHOWN_TRANSACTIONS;
  const rows = transactions.slice(0, SHOWN_TRANSACTIONS).flatMap((index, at) => {
    const transaction = judgement.transactions[index]!;
    const { client, outcome } = transaction;
    const state = outcome === "committed" ? "" : ` (${outcome})`;
    const text = `T${at + 1}, ${historyLocationText(transaction)}, by ${escapeUnprintable(client)}${state}: ${transactionStepsText(transaction)}`;
    return wrapHanging(text, room, "    ");
  });
  if (untold > 0) rows.push(`    (${countWithNoun(untold, "transaction")} more; --json has them)`);
  return [`  ${head}`, ...rows, ...reasons.flatMap((reason) => reasonLines(reason, room, 1))];
}

function reasonLines({ text, because }: ReasonTree, room: number, depth: number): string[] {
  if (depth > SHOWN_DEPTH) return [];
  return [
    ...wrapHanging(text, room, "  ".repeat(depth)),
    ...because.flatMap((reason) => reasonLines(reason, room, depth + 1)),
  ];
}

/** Wraps text with a hanging indent of two columns. */
function wrapHanging(text: string, room: number, indent: string): string[] {
  const [first, ...more] = wrapIndented(text, room, indent);
  return more.length === 0
    ? [first!]
    : [first!, ...wrapIndented(more.map((line) => line.trim()).join(" "), room, `${indent}  `)];
}
