/** Formats the result of an isolation check, `muchado linearize --consistency LEVEL`, as JSON. */

import type { TransactionDependency } from "../../specifications/history/isolation/explain-order.ts";
import type { IsolationJudgement } from "../../verdicts/judge/judge-isolation.ts";
import {
  type AnomalyExplanation,
  ambiguousWriterText,
  explainConflictCycle,
  explainIsolationAnomaly,
  type ReasonTree,
} from "./isolation-reasons.ts";

/** The complete result of an isolation check. */
export interface IsolationCheckResult {
  readonly tool: { readonly name: string; readonly version: string };
  readonly exitCode: number;
  readonly file: string;
  readonly judgement: IsolationJudgement;
  /** The limit that ended the search without a verdict; `null` if there is a verdict. */
  readonly limit: IsolationJudgement["limit"] | "interrupted";
  readonly seconds: number;
  /** The command that repeats the run. */
  readonly repeat: string;
}

/** The maximum number of anomalies that are listed. The rest are only counted. */
const MAX_ANOMALIES = 1000;

export function isolationDocument(answer: IsolationCheckResult) {
  const { tool, exitCode, file, judgement, limit, seconds, repeat } = answer;
  const { level, verdict, transactions, order, anomalies, conflicts, doubts } = judgement;
  const lineOf = (index: number): number => transactions[index]!.line;
  const told = (problem: AnomalyExplanation) => ({
    /** As Adya or Elle calls it, such as G1a or lost-update. */
    name: problem.name,
    /** The reasons call them T1, T2 and so on. A step has its kind, its key, and what was read or written. */
    transactions: problem.transactions.map((index) => {
      const { client, steps, outcome, line, file } = transactions[index]!;
      return {
        ...(file !== undefined && { file }),
        line,
        client,
        outcome,
        steps: steps.map(({ kind, key, value }) => [kind, key, value]),
      };
    }),
    /** Why no order of these transactions explains what they read. */
    reasons: problem.reasons.flatMap((reason) => sentences(reason)),
  });
  return {
    tool,
    consistency: level,
    verdict,
    exitCode,
    limit,
    /** Whether the verdict is unknown because no transaction, or none that reads, committed. @optional */
    isVacuous: judgement.isVacuous,
    /** The kinds of steps that were tried and never ended in ok. @optional */
    neverSucceeded: judgement.neverSucceeded,
    history: file,
    seconds,
    /** How many transactions returned, how many may have committed, and how many certainly did not. */
    committed: transactions.filter(({ outcome }) => outcome === "committed").length,
    pending: transactions.filter(({ outcome }) => outcome === "pending").length,
    failed: transactions.filter(({ outcome }) => outcome === "failed").length,
    /** The lines of the transactions that did not fail, in an order that explains what they read. */
    order: order?.map(lineOf) ?? null,
    /** The file of each line of `order`, if files were joined. */
    orderFiles:
      transactions[0]?.file === undefined ? undefined : order?.map((index) => transactions[index]!.file!),
    /** Of very many anomalies, only the first are listed. */
    anomalyCount: anomalies.length + conflicts.length,
    anomalies: [
      ...anomalies.slice(0, MAX_ANOMALIES).map((anomaly) => ({
        ...told(explainIsolationAnomaly(anomaly)),
        key: anomaly.key,
        value: anomaly.value,
        cycle: [],
      })),
      ...conflicts.map((conflict) => ({
        ...told(explainConflictCycle(conflict, transactions)),
        key: null,
        value: null,
        /** Transactions by their lines, each of which comes before the next. */
        cycle: conflict.cycle.map(({ from, to, kind, key, value }: TransactionDependency) => {
          return { from: lineOf(from), to: lineOf(to), kind, key, value };
        }),
      })),
    ],
    /** Why the history does not say enough. */
    doubts: doubts.map((doubt) => ambiguousWriterText(doubt, transactions)),
    repeat,
  };
}

const sentences = ({ text, because }: ReasonTree): string[] => [text, ...because.flatMap(sentences)];
