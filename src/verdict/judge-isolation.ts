/** How the transactions of one recorded history were kept apart: the answer as data. */

import type { RecordedHistory } from "../history/formats/history-file.ts";
import {
  type Conflict,
  checkIsolation,
  type IsolationOptions,
} from "../history/isolation/check-isolation.ts";
import type { IsolationLevel } from "../history/isolation/isolation-level.ts";
import { type Transaction, transactionsOf } from "../history/isolation/transaction.ts";
import type { Anomaly, Doubt } from "../history/isolation/versions.ts";

export interface IsolationJudgement {
  readonly level: IsolationLevel;
  readonly verdict: "satisfied" | "violated" | "unknown";
  /** What ended the search before the verdict was known; `null` where it is, or where the history does not say enough. */
  readonly limit: "configurations" | "time" | null;
  /** By invocation. Elsewhere transactions are indices into this list. */
  readonly transactions: readonly JudgedTransaction[];
  /** All that can have committed, in an order that explains what they read; `null` where none is known. */
  readonly order: readonly number[] | null;
  /** What no order can explain, each by itself. */
  readonly anomalies: readonly Anomaly[];
  /** Transactions that no order explains together. */
  readonly conflicts: readonly Conflict[];
  /** Why the history does not say enough. */
  readonly doubts: readonly Doubt[];
}

export interface JudgedTransaction extends Transaction {
  /** The line of the call in the file. */
  readonly line: number;
}

/** @param recorded read with `transactionRecording` */
export function judgeIsolation(recorded: RecordedHistory, options: IsolationOptions): IsolationJudgement {
  const transactions = transactionsOf(recorded);
  const answer = checkIsolation(transactions, options);
  return {
    level: options.level,
    verdict: answer.kind,
    limit: answer.kind === "unknown" && answer.limit !== null ? LIMITS[answer.limit] : null,
    transactions: transactions.map((one) => ({ ...one, line: recorded.lines[one.invoked]! })),
    order: answer.kind === "satisfied" ? answer.order : null,
    anomalies: answer.kind === "violated" ? answer.anomalies : [],
    conflicts: answer.kind === "violated" ? answer.conflicts : [],
    doubts: answer.kind === "unknown" ? answer.doubts : [],
  };
}

const LIMITS = { steps: "configurations", time: "time" } as const;
