/** Formats the result of `muchado linearize` as JSON. */

import type { HistoryCheckLimitKind, HistoryJudgement } from "../../verdicts/judge/judge-history.ts";

/** The complete result for one history. */
export interface HistoryCheckResult {
  readonly tool: { readonly name: string; readonly version: string };
  readonly exitCode: number;
  readonly file: string;
  /** The specification's name on the command line. */
  readonly specification: string;
  readonly judgement: HistoryJudgement;
  /** The limit that ended the search without a verdict; `null` if there is a verdict. */
  readonly limit: HistoryCheckLimitKind | "interrupted" | null;
  readonly seconds: number;
  /** The command that repeats the run. */
  readonly repeat: string;
}

export function historyDocument(answer: HistoryCheckResult) {
  const { tool, exitCode, file, specification, judgement, limit, seconds, repeat } = answer;
  const { verdict, configurations, operations, linearization, explanation } = judgement;
  return {
    tool,
    verdict,
    exitCode,
    /** What ended the search before the verdict was known. */
    limit,
    /** Whether the verdict is unknown because no call, or no read, ended in ok. @optional */
    isVacuous: judgement.isVacuous,
    /** The methods that were tried and never ended in ok. @optional */
    neverSucceeded: judgement.neverSucceeded,
    history: file,
    specification,
    configurations,
    seconds,
    /** By invocation. Elsewhere in the document an operation is its index in this list, from 0. */
    operations: operations.map(({ client, instance, method, args, isPending, result, line, file }) => ({
      client,
      /** Which of several independent objects is called. */
      instance,
      method,
      args,
      isPending,
      /** Also `null` if the operation is pending or returns nothing. Integers beyond 2^53 stand as strings. */
      result: result ?? null,
      /** The line of the call in the file, from 1. */
      line,
      /** Its file, if files were joined. */
      file,
    })),
    /** Every operation that took effect, in an order that explains all results. */
    linearization,
    explanation: explanation && {
      /** The object or key whose operations alone cannot be linearized; `null` if there is only one. */
      part: explanation.part === "" ? null : explanation.part,
      /** The operation that returns at the end of the shortest prefix that cannot be linearized, and its line. */
      returning: explanation.returning,
      line: explanation.line,
      /** Its file, if files were joined. */
      file: explanation.file,
      /** False if the search for a shorter prefix was cut. */
      isShortest: explanation.isShortest,
      /** The part's operations that were called before the prefix ends. */
      operations: explanation.operations,
      /** The partial linearizations that got furthest, the longest first. */
      attempts: explanation.attempts,
      /** Whether the reason is that nobody had written what was answered. @optional */
      hasUnwritten: explanation.unwritten !== undefined,
      /** A call recorded as failed that may have written what was answered. @optional */
      failed: explanation.failed,
      /** With this value at first the answer would be right. */
      initial: explanation.initial,
    },
    /** How far the search came, if it was ended before the verdict was known. @optional */
    progress: judgement.progress,
    repeat,
  };
}
