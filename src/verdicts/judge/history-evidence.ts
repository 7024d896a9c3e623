/** Tells whether a history has the answers without which any system would pass. */

import type { RecordedHistory } from "../../specifications/history/formats/history-file.ts";
import { hasReadStep, type Transaction } from "../../specifications/history/isolation/transaction.ts";
import type { Specification } from "../../specifications/history/objects/specifications.ts";
import type { Operation } from "../../specifications/history/operations/history.ts";

export interface HistoryVacuityEvidence {
  /** What was tried and never ended in ok, if that leaves nothing to decide: all calls, or all reads. */
  readonly lacking: "calls" | "reads" | null;
  /** The methods, or the kinds of steps of transactions, that were tried and never ended in ok. */
  readonly neverSucceeded: readonly string[];
}

interface Attempt {
  readonly kind: string;
  readonly isRead: boolean;
  readonly hasSucceeded: boolean;
}

/** A read is a call that changes nothing. In a history without such calls, it is one that must answer something, like a dequeue. */
export function vacuityEvidenceOfCalls(
  recorded: RecordedHistory,
  { object, recording, callsOf }: Specification,
): HistoryVacuityEvidence {
  const failed = (recorded.failed ?? []).map((call): Operation => ({ kind: "pending", ...call }));
  const tried = [...recorded.history, ...failed];
  const looks = (callsOf?.(tried) ?? tried).map(
    ({ client, method, args, invoked }) =>
      hasReadStep(args) || object.isReadOnly?.({ kind: "pending", client, method, args, invoked }) === true,
  );
  const answering = new Set(
    [...recording.methods.values()].flatMap((one) => (one.needsResult ? [one.method] : [])),
  );
  const hasLooks = looks.includes(true);
  const attempts = tried.map(({ kind, method }, i) => ({
    kind: method,
    isRead: hasLooks ? looks[i]! : answering.has(method),
    hasSucceeded: kind === "complete",
  }));
  return evidenceOf(attempts, recorded);
}

export function transactionVacuityEvidence(
  recorded: RecordedHistory,
  transactions: readonly Transaction[],
): HistoryVacuityEvidence {
  const attempts = transactions.flatMap(({ steps, outcome }) =>
    ["transaction", ...steps.map(({ kind }) => kind)].map((kind) => ({
      kind,
      isRead: kind === "read",
      hasSucceeded: outcome === "committed",
    })),
  );
  return evidenceOf(attempts, recorded);
}

/** An empty list says exactly what happened, so it lacks nothing. */
function evidenceOf(
  attempts: readonly Attempt[],
  { hasNoClients = false }: RecordedHistory,
): HistoryVacuityEvidence {
  const isInVain = (some: readonly Attempt[]) => some.length > 0 && !some.some((one) => one.hasSucceeded);
  const succeeded = new Set(attempts.filter((one) => one.hasSucceeded).map(({ kind }) => kind));
  const reads = attempts.filter(({ isRead }) => isRead);
  return {
    lacking: hasNoClients || isInVain(attempts) ? "calls" : isInVain(reads) ? "reads" : null,
    neverSucceeded: [...new Set(attempts.map(({ kind }) => kind))].filter((kind) => !succeeded.has(kind)),
  };
}
