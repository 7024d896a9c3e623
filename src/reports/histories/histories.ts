/** Combines the results of `muchado linearize` for several histories, as text and as JSON. */

import type { HistoryJudgement } from "../../verdicts/judge/judge-history.ts";
import type { IsolationJudgement } from "../../verdicts/judge/judge-isolation.ts";
import { formatCount } from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";

/** The result for one of several histories. */
export type HistoryBatchEntry = { readonly file: string } & (
  | { readonly kind: (HistoryJudgement | IsolationJudgement)["verdict"]; readonly printed: string }
  | {
      readonly kind: "unreadable" | "not looked at";
      readonly exitCode: number;
      readonly message: string;
    }
);

const KINDS: readonly HistoryBatchEntry["kind"][] = [
  "linearizable",
  "not-linearizable",
  "satisfied",
  "violated",
  "unknown",
  "unreadable",
  "not looked at",
];

/** A summary line that counts the histories by result. */
export function historyBatchSummaryText(answers: readonly HistoryBatchEntry[]): string {
  const parts = KINDS.flatMap((kind) => {
    const number = answers.filter((answer) => answer.kind === kind).length;
    return number === 0 ? [] : [`${formatCount(number)} ${kind.replace("-", " ")}`];
  });
  return `${formatCount(answers.length)} histories: ${parts.join(", ")}\n`;
}

/** The warning for files that were checked one by one, and look like one run. */
export function splitHistoryWarning([first, second, ...others]: readonly string[]): string {
  const names =
    others.length === 0
      ? `${first} and ${second}`
      : `${first}, ${second} and ${formatCount(others.length)} more`;
  return `warning: ${escapeUnprintable(names)} look like parts of one run, and each was checked alone; if they are, check them together with --join`;
}

interface HistoriesAnswer {
  readonly tool: { readonly name: string; readonly version: string };
  readonly exitCode: number;
  readonly answers: readonly HistoryBatchEntry[];
}

/** One JSON document that contains the document of each history unchanged. */
export function historyBatchJson({ tool, exitCode, answers }: HistoriesAnswer): string {
  const documents = answers.map((answer) => {
    if ("printed" in answer) return answer.printed.trimEnd();
    const { file: history, exitCode, message } = answer;
    return JSON.stringify({ history, exitCode, message });
  });
  return `{"tool": ${JSON.stringify(tool)}, "exitCode": ${exitCode}, "histories": [\n${documents.join(",\n")}\n]}\n`;
}

/** The document of a history as text, with a final newline. Integers that JSON readers would round are written as strings. */
export const stringifyHistoryDocument = (document: object): string =>
  `${JSON.stringify(document, (_, value: unknown) => (typeof value === "bigint" ? String(value) : value), 2)}\n`;
