/** Checks a recorded history for linearizability, and returns the result as data. */

import {
  type HistoryFileLocation,
  historyFileLocationAt,
  type RecordedHistory,
} from "../../specifications/history/formats/history-file.ts";
import type { FailedLinearization } from "../../specifications/history/linearizability/explain.ts";
import { explain } from "../../specifications/history/linearizability/explain.ts";
import {
  type Linearizability,
  type LinearizeProgress,
  linearize,
} from "../../specifications/history/linearizability/linearize.ts";
import type { LinearizeLimits } from "../../specifications/history/linearizability/search.ts";
import {
  failedCallExplainingResult,
  suspectedInitialValue,
} from "../../specifications/history/linearizability/suspects.ts";
import type { Specification } from "../../specifications/history/objects/specifications.ts";
import { operationResultOf } from "../../specifications/history/operations/history.ts";
import type { FailedCall } from "../../specifications/history/operations/history-recorder.ts";
import type { Value } from "../../specifications/history/operations/value.ts";
import { type HistoryVacuityEvidence, vacuityEvidenceOfCalls } from "./history-evidence.ts";

export interface HistoryJudgement extends HistoryVacuityEvidence {
  readonly verdict: Linearizability["kind"];
  /** The limit that stopped the search; `null` if it reached a verdict. */
  readonly limit: HistoryCheckLimitKind | null;
  /** Whether the verdict is unknown because no call, or no read, has an answer. */
  readonly isVacuous: boolean;
  /** How many configurations were explored. */
  readonly configurations: number;
  /** In invocation order. Other fields refer to operations by their index in this list. */
  readonly operations: readonly ReportedHistoryOperation[];
  /** Every operation that took effect, in an order that explains all results; `null` where there is none. */
  readonly linearization: readonly number[] | null;
  readonly explanation: HistoryExplanation | null;
  /** The progress of a search that stopped before a verdict; otherwise `null`. */
  readonly progress: HistoryProgress | null;
}

export interface HistoryProgress {
  /** The number of independent objects or parts, and how many of them are known to be linearizable. */
  readonly parts: number;
  readonly decided: number;
  /** In the first undecided part, some order explains all answers that came before the one in this line; `null` if there are none. */
  readonly line: number | null;
  /** The file of that line, if files were joined. */
  readonly file?: string;
  /** How many answers those are. @optional */
  readonly explained: number;
  /** Whether the lines are in the order of time, so that those answers are the ones above that line. @optional */
  readonly isInOrderOfTime: boolean;
}

export type HistoryCheckLimitKind = "configurations" | "memory" | "time";

export interface ReportedHistoryOperation extends HistoryFileLocation {
  readonly client: string;
  /** Which of several independent objects is called; `null` if the history is about one. */
  readonly instance: string | null;
  readonly method: string;
  readonly args: readonly Value[];
  /** Whether no return was observed. A pending operation may or may not have taken effect. */
  readonly isPending: boolean;
  /** `undefined` where the operation is pending, or its method returns nothing. */
  readonly result: Value | undefined;
  /** The line of the call in the file. */
  readonly line: number;
  readonly called: number;
  /** The position at which its client moved on; `null` if the client is still waiting. */
  readonly ended: number | null;
}

/** Why a history is not linearizable. */
export interface HistoryExplanation extends HistoryFileLocation {
  /** The object or part whose operations cannot be linearized; empty if there is only one. */
  readonly part: string;
  /** The operation that returns at the end of the shortest non-linearizable prefix, and the line of its return. */
  readonly returning: number;
  readonly line: number;
  /** False if the search for a shorter prefix was cut short. */
  readonly isShortest: boolean;
  /** Where the prefix ends. */
  readonly position: number;
  /** The part's operations that were called before. */
  readonly operations: readonly number[];
  /** Partial linearizations that got furthest, the longest first. */
  readonly attempts: readonly FailedLinearization[];
  /** The returned value that nobody had written yet, if that is the cause. */
  readonly unwritten: Value | undefined;
  /** A call recorded as failed that may have written what was answered. */
  readonly failed: HistoryFailedCall | null;
  /** An initial value of the object that would make the answer correct. */
  readonly initial: Value | undefined;
  /** Whether the answer is null from a read of the built-in register, which some checkers take for "unknown". */
  readonly isNullRead: boolean;
}

export interface HistoryFailedCall extends HistoryFileLocation {
  readonly client: string;
  readonly method: string;
  readonly args: readonly Value[];
  readonly line: number;
}

/** Checks a history. The same limits apply to the search for an explanation. */
export function judgeHistory(
  recorded: RecordedHistory,
  specification: Specification,
  limits: Partial<LinearizeLimits>,
): HistoryJudgement {
  const { history, lines, failed = [] } = recorded;
  const { object, recording } = specification;
  const calls = specification.callsOf?.(history) ?? history;
  const answer = linearize(calls, object, limits);
  const returnsNothing = new Set(
    [...recording.methods.values()]
      .filter(({ returns }) => returns === "nothing")
      .map(({ method }) => method),
  );
  const evidence = vacuityEvidenceOfCalls(recorded, specification);
  const isInVain = evidence.lacking !== null && answer.kind === "linearizable";
  return {
    ...evidence,
    verdict: isInVain ? "unknown" : answer.kind,
    isVacuous: isInVain,
    limit: answer.kind === "unknown" ? LIMITS[answer.limit] : null,
    configurations: answer.configurations,
    operations: history.map((operation) => ({
      client: operation.client,
      instance: operation.instance ?? null,
      method: operation.method,
      args: operation.args,
      isPending: operation.kind === "pending",
      result: returnsNothing.has(operation.method) ? undefined : operationResultOf(operation),
      ...historyFileLocationAt(recorded, operation.invoked),
      called: operation.invoked,
      ended: (operation.kind === "complete" ? operation.returned : operation.abandoned) ?? null,
    })),
    linearization: answer.kind === "linearizable" && !isInVain ? answer.linearization : null,
    explanation: answer.kind === "not-linearizable" ? explanationOf(answer) : null,
    progress: answer.kind === "unknown" ? progressOf(answer.progress) : null,
  };

  function failedCallOf({ client, method, args, invoked }: FailedCall): HistoryFailedCall {
    return { client, method, args, ...historyFileLocationAt(recorded, invoked) };
  }

  function progressOf({ parts, decided, furthest, explained }: LinearizeProgress): HistoryProgress {
    const isInOrderOfTime =
      recorded.files === undefined && lines.every((line, i) => i === 0 || lines[i - 1]! <= line);
    const place = explained === 0 ? { line: null } : historyFileLocationAt(recorded, furthest);
    return { parts, decided, ...place, explained, isInOrderOfTime };
  }

  function explanationOf(
    refuted: Extract<Linearizability, { kind: "not-linearizable" }>,
  ): HistoryExplanation {
    const explanation = explain(calls, object, refuted, limits);
    const answered = history[explanation.returning]!;
    const source = failedCallExplainingResult(explanation, history, failed, object);
    return {
      ...explanation,
      part: refuted.part.name,
      ...historyFileLocationAt(recorded, explanation.position),
      isNullRead:
        specification.name === "register" &&
        answered.method === "read" &&
        operationResultOf(answered) === null,
      unwritten: refuted.unwritten?.value,
      failed: source === undefined ? null : failedCallOf(source),
      initial: suspectedInitialValue(explanation, calls, specification),
    };
  }
}

const LIMITS = { configurations: "configurations", bytes: "memory", deadline: "time" } as const;
