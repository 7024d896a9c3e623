/** Formats the result of `muchado linearize` for a terminal: the verdict first, then the explanation. */

import type { FailedLinearization } from "../../specifications/history/linearizability/explain.ts";
import { canonicalText } from "../../specifications/history/operations/value.ts";
import type { HistoryVacuityEvidence } from "../../verdicts/judge/history-evidence.ts";
import type {
  HistoryExplanation,
  HistoryProgress,
  ReportedHistoryOperation,
} from "../../verdicts/judge/judge-history.ts";
import { countWithNoun, durationText, formatCount } from "../text/figures.ts";
import type { TerminalStyler } from "../text/paint.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { quoteShellWord } from "../text/shell-word.ts";
import { truncate } from "../text/wrap.ts";
import { answerMismatchText, historyLocationText, operationCallText, valueText } from "./call-text.ts";
import { historyDiagramLines } from "./history-diagram.ts";
import type { HistoryCheckResult } from "./history-document.ts";

export interface HistoryTextOptions {
  /** The terminal width; `undefined` if it is unknown. */
  readonly width: number | undefined;
  readonly paint: TerminalStyler;
}

const DEFAULT_WIDTH = 80;
const MIN_WIDTH = 40;
/** How many of the last steps of an order are printed. */
const SHOWN_STEPS = 8;
const LONGEST_STATE = 160;

const STATUS_COLOURS = {
  linearizable: "good",
  "not-linearizable": "bad",
  unknown: "doubtful",
} as const;

/** A line with the verdict and the figures, then indented lines. */
export function historyReportText(answer: HistoryCheckResult, { width, paint }: HistoryTextOptions): string {
  const room = wrapWidth(width);
  const { judgement, file, specification, repeat } = answer;
  const status = judgement.verdict.replace("-", " ");
  const lines = [
    `${paint[STATUS_COLOURS[judgement.verdict]](status)} ${paint.strong(escapeUnprintable(file))} (${escapeUnprintable(specification)}): ${figures(answer)}`,
    ...neverSucceededCallLines(judgement, "call", judgement.operations.length === 0),
    ...(answer.limit !== null ? [`  ${describeLimit(answer.limit)}: it may be linearizable or not`] : []),
    ...(judgement.progress === null ? [] : wrapIndented(progressText(judgement.progress), room, "  ")),
    ...(judgement.explanation === null
      ? []
      : explanationLines(judgement.explanation, judgement.operations, room, paint)),
    paint.faint(`  repeat: ${escapeUnprintable(repeat)}`),
  ];
  return `${lines.join("\n")}\n`;
}

/** The width to which lines are wrapped. */
export function wrapWidth(width: number | undefined): number {
  return Math.max(MIN_WIDTH, width ?? DEFAULT_WIDTH);
}

function figures({
  judgement: { operations, configurations, linearization },
  seconds,
}: HistoryCheckResult): string {
  const pending = operations.filter(({ isPending }) => isPending).length;
  const effective = linearization?.filter((operation) => operations[operation]!.isPending).length;
  const ofThem = effective === undefined ? "" : ` of which ${formatCount(effective)} took effect`;
  return [
    countWithNoun(operations.length, "operation"),
    countWithNoun(new Set(operations.map(({ client }) => client)).size, "client"),
    ...(pending === 0 ? [] : [`${formatCount(pending)} pending${ofThem}`]),
    ...(configurations === 0 ? [] : [countWithNoun(configurations, "configuration")]),
    durationText(seconds),
  ].join(", ");
}

/** Says which kinds of calls never ended in ok, and whether that leaves nothing to decide. */
export function neverSucceededCallLines(
  { lacking, neverSucceeded, isVacuous }: HistoryVacuityEvidence & { readonly isVacuous: boolean },
  what: "call" | "transaction",
  isEmpty: boolean,
): string[] {
  if (lacking === "calls" || isEmpty) return [`  there was nothing to decide: no ${what} ended in ok`];
  return [
    ...(isVacuous ? ["  there was nothing to decide: no read ended in ok"] : []),
    ...(neverSucceeded.length === 0
      ? []
      : [`  tried, but never ended in ok: ${neverSucceeded.map(escapeUnprintable).join(", ")}`]),
  ];
}

/** Says which limit ended a search. */
export function describeLimit(limit: HistoryCheckResult["limit"]): string {
  switch (limit) {
    case "interrupted":
      return "interrupted";
    case "time":
      return "stopped at the limit of time (--max-seconds)";
    default:
      return `stopped at the limit of ${limit} (--max-${limit})`;
  }
}

function progressText({
  parts,
  decided,
  line,
  explained,
  isInOrderOfTime,
  ...place
}: HistoryProgress): string {
  const some =
    line === null
      ? "no order was found yet for the first answers"
      : isInOrderOfTime
        ? `an order explains all answers before line ${line}`
        : `an order explains ${countWithNoun(explained, "answer")}, up to the time of the answer in ` +
          `${historyLocationText({ ...place, line })}; the lines are not in the order of time`;
  if (parts === 1) return some;
  return `${formatCount(decided)} of ${formatCount(parts)} independent parts are linearizable; of the next one, ${some}`;
}

function explanationLines(
  explanation: HistoryExplanation,
  operations: readonly ReportedHistoryOperation[],
  room: number,
  paint: TerminalStyler,
): string[] {
  const { part, returning, isShortest, attempts, unwritten } = explanation;
  const whose = part === "" ? "" : ` of ${escapeUnprintable(part)}`;
  const rest = isShortest
    ? "without this answer, one does"
    : "whether that is so before is not known, since the search for the shortest such part was cut";
  const answered = operations[returning]!;
  const claim =
    unwritten === undefined
      ? `No order of the calls${whose} explains their answers up to ${historyLocationText(explanation)}, ` +
        `where ${stepText(answered)} ${resultText(answered)}; ${rest}.`
      : `No order of the calls${whose} explains ${historyLocationText(explanation)}, where ${stepText(answered)} ` +
        `${resultText(answered)}: nobody had written ${valueText(unwritten)} by then.`;
  return [
    ...wrapIndented(claim, room, "  "),
    ...historyDiagramLines(explanation, operations, room, paint),
    ...(attempts.length === 0 ? [] : ["  The orders that get furthest:"]),
    ...attempts.flatMap((attempt, i) => attemptLines(attempt, i + 1, operations, room)),
    ...hintsOf(explanation).flatMap((hint) => wrapIndented(hint, room, "  ")),
  ];
}

/** Hints at likely mistakes in the log or the command line. */
function hintsOf({ failed, initial, isNullRead }: HistoryExplanation): string[] {
  const hints: string[] = [];
  if (failed !== null) {
    const call = `${operationCallText(failed)} by ${escapeUnprintable(failed.client)}`;
    hints.push(
      `${historyLocationText(failed).replace("line", "Line")} calls ${call}, which is recorded as failed; what may have taken effect all the same, ` +
        "such as a request that timed out, has to end in info.",
    );
  }
  if (initial !== undefined) {
    const value = quoteShellWord(escapeUnprintable(canonicalText(initial)));
    hints.push(`If the object began with ${valueText(initial)}, say so: --initial ${value}`);
  }
  if (isNullRead)
    hints.push(
      "Knossos lets a read of nil pass in any state. Here nil is a value, so a read without an answer has to end in fail or info.",
    );
  return hints;
}

function resultText({ result }: ReportedHistoryOperation): string {
  return result === undefined ? "returned" : `answered ${valueText(result)}`;
}

function attemptLines(
  { steps, state, stuck, answer }: FailedLinearization,
  number: number,
  operations: readonly ReportedHistoryOperation[],
  room: number,
): string[] {
  const before = Math.max(0, steps.length - SHOWN_STEPS);
  const told = steps.slice(before).map(({ operation }) => {
    const step = operations[operation]!;
    return step.isPending ? `${stepText(step)} (pending)` : stepText(step);
  });
  const order = [...(before === 0 ? [] : [countWithNoun(before, "call")]), ...told];
  const next = operations[stuck]!;
  const story = order.length === 0 ? "At first" : `${order.join(", ")}; then`;
  const wrong =
    `the state is ${truncate(escapeUnprintable(state), LONGEST_STATE)}, and the next, ${stepText(next)}, ` +
    answerMismatchText(answer, next.result ?? null);
  const [first, ...more] = wrapIndented(`${story} ${wrong}`, room, "     ");
  return [`  ${number}. ${first!.trimStart()}`, ...more];
}

const stepText = (operation: ReportedHistoryOperation): string =>
  `${operationCallText(operation)} by ${escapeUnprintable(operation.client)}`;

/** Wraps text into indented lines of at most `width` columns. A longer word gets a line of its own. */
export function wrapIndented(text: string, width: number, indent: string): string[] {
  const lines: string[] = [];
  let line = indent;
  for (const word of text.split(" ")) {
    if (line !== indent && line.length + word.length + 1 > width) {
      lines.push(line);
      line = indent;
    }
    line += line === indent ? word : ` ${word}`;
  }
  return [...lines, line];
}
