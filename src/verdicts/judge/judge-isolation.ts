/** Checks the transaction isolation of a recorded history, and returns the result as data. */

import {
  type HistoryFileLocation,
  historyFileLocationAt,
  type RecordedHistory,
} from "../../specifications/history/formats/history-file.ts";
import {
  checkIsolation,
  type IsolationOptions,
  type IsolationResult,
  type UnorderableTransactions,
} from "../../specifications/history/isolation/check-isolation.ts";
import type { IsolationLevel } from "../../specifications/history/isolation/isolation-level.ts";
import { type Transaction, transactionsOf } from "../../specifications/history/isolation/transaction.ts";
import type { AmbiguousWriter, Anomaly } from "../../specifications/history/isolation/versions.ts";
import { type HistoryVacuityEvidence, transactionVacuityEvidence } from "./history-evidence.ts";

export interface IsolationJudgement extends HistoryVacuityEvidence {
  readonly level: IsolationLevel;
  readonly verdict: "satisfied" | "violated" | "unknown";
  /** The limit that stopped the search; `null` if it reached a verdict or the history lacks information. */
  readonly limit: "configurations" | "time" | null;
  /** Whether the verdict is unknown because no transaction, or none that reads, committed for certain. */
  readonly isVacuous: boolean;
  /** In invocation order. Other fields refer to transactions by their index in this list. */
  readonly transactions: readonly ReportedTransaction[];
  /** All possibly committed transactions, in an order that explains their reads; `null` if no order is known. */
  readonly order: readonly number[] | null;
  /** Anomalies that each rule out every order. */
  readonly anomalies: readonly Anomaly[];
  /** Transactions that no order explains together. */
  readonly conflicts: readonly UnorderableTransactions[];
  /** Why the history does not say enough. */
  readonly doubts: readonly AmbiguousWriter[];
}

export interface ReportedTransaction extends Transaction, HistoryFileLocation {
  /** The line of the call in the file. */
  readonly line: number;
}

/** @param recorded read with `transactionLogFormat` */
export function judgeIsolation(recorded: RecordedHistory, options: IsolationOptions): IsolationJudgement {
  const transactions = transactionsOf(recorded);
  const evidence = transactionVacuityEvidence(recorded, transactions);
  const checked = checkIsolation(transactions, options);
  const isInVain = evidence.lacking !== null && checked.kind !== "violated";
  const answer: IsolationResult = isInVain ? { kind: "unknown", doubts: [], limit: null } : checked;
  return {
    ...evidence,
    level: options.level,
    verdict: answer.kind,
    limit: answer.kind === "unknown" && answer.limit !== null ? LIMITS[answer.limit] : null,
    isVacuous: isInVain,
    transactions: transactions.map((one) => ({ ...one, ...historyFileLocationAt(recorded, one.invoked) })),
    order: answer.kind === "satisfied" ? answer.order : null,
    anomalies: answer.kind === "violated" ? answer.anomalies : [],
    conflicts: answer.kind === "violated" ? answer.conflicts : [],
    doubts: answer.kind === "unknown" ? answer.doubts : [],
  };
}

const LIMITS = { steps: "configurations", time: "time" } as const;
