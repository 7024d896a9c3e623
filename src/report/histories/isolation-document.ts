/** Formats the result of an isolation check, `muchado linearize --consistency LEVEL`, as JSON. */

import type { Link } from "../../history/isolation/explain-order.ts";
import type { IsolationJudgement } from "../../verdict/judge-isolation.ts";
import { exactJsonText } from "./history-document.ts";
import {
  doubtText,
  type Problem,
  problemOfAnomaly,
  problemOfConflict,
  type Reason,
} from "./isolation-reasons.ts";

/** The complete result of an isolation check. */
export interface IsolationAnswer {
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

/** The document as text, with a final newline. Integers that JSON readers would round are written as strings. */
export function isolationDocument(answer: IsolationAnswer): string {
  const { tool, exitCode, file, judgement, limit, seconds, repeat } = answer;
  const { level, verdict, transactions, order, anomalies, conflicts, doubts } = judgement;
  const lineOf = (index: number): number => transactions[index]!.line;
  const told = (problem: Problem) => ({
    name: problem.name,
    transactions: problem.transactions.map((index) => {
      const { client, steps, outcome, line } = transactions[index]!;
      return { line, client, outcome, steps: steps.map(({ kind, key, value }) => [kind, key, value]) };
    }),
    reasons: problem.reasons.flatMap((reason) => sentences(reason)),
  });
  return exactJsonText({
    tool,
    consistency: level,
    verdict,
    exitCode,
    limit,
    isVacuous: judgement.isVacuous,
    history: file,
    seconds,
    committed: transactions.filter(({ outcome }) => outcome === "committed").length,
    pending: transactions.filter(({ outcome }) => outcome === "pending").length,
    failed: transactions.filter(({ outcome }) => outcome === "failed").length,
    order: order?.map(lineOf) ?? null,
    anomalyCount: anomalies.length + conflicts.length,
    anomalies: [
      ...anomalies.slice(0, MAX_ANOMALIES).map((anomaly) => ({
        ...told(problemOfAnomaly(anomaly)),
        key: anomaly.key,
        value: anomaly.value,
        cycle: [],
      })),
      ...conflicts.map((conflict) => ({
        ...told(problemOfConflict(conflict, transactions)),
        key: null,
        value: null,
        cycle: conflict.cycle.map(({ from, to, kind, key, value }: Link) => {
          return { from: lineOf(from), to: lineOf(to), kind, key, value };
        }),
      })),
    ],
    doubts: doubts.map((doubt) => doubtText(doubt, transactions)),
    repeat,
  });
}

const sentences = ({ text, because }: Reason): string[] => [text, ...because.flatMap(sentences)];
