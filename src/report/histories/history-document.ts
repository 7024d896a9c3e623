/** Formats the result of `muchado linearize` as JSON. */

import type { Value } from "../../history/operations/value.ts";
import type { HistoryJudgement, HistoryLimit } from "../../verdict/judge-history.ts";

/** The complete result for one history. */
export interface HistoryAnswer {
  readonly tool: { readonly name: string; readonly version: string };
  readonly exitCode: number;
  readonly file: string;
  /** The specification's name on the command line. */
  readonly specification: string;
  readonly judgement: HistoryJudgement;
  /** The limit that ended the search without a verdict; `null` if there is a verdict. */
  readonly limit: HistoryLimit | "interrupted" | null;
  readonly seconds: number;
  /** The command that repeats the run. */
  readonly repeat: string;
}

export function historyDocument(answer: HistoryAnswer): string {
  const { tool, exitCode, file, specification, judgement, limit, seconds, repeat } = answer;
  const { verdict, configurations, operations, linearization, explanation } = judgement;
  return exactJsonText({
    tool,
    verdict,
    exitCode,
    limit,
    isVacuous: judgement.isVacuous,
    history: file,
    specification,
    configurations,
    seconds,
    operations: operations.map(({ client, instance, method, args, isPending, result, line }) => ({
      client,
      instance,
      method,
      args,
      isPending,
      result: result ?? null,
      line,
    })),
    linearization,
    explanation: explanation && {
      part: explanation.part === "" ? null : explanation.part,
      returning: explanation.returning,
      line: explanation.line,
      isShortest: explanation.isShortest,
      operations: explanation.operations,
      attempts: explanation.attempts,
      hasUnwritten: explanation.unwritten !== undefined,
      failed: explanation.failed,
      initial: explanation.initial,
    },
    progress: judgement.progress,
    repeat,
  });
}

/** Indented JSON with a final newline. Integers that its readers would round are written as strings. */
export function exactJsonText(document: object): string {
  return `${JSON.stringify(document, (_, value: Value) => (typeof value === "bigint" ? String(value) : value), 2)}\n`;
}
