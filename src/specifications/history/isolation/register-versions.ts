/** Matches the reads of a register to the transactions that wrote their values. */

import { isSameValue, type Value } from "../operations/value.ts";
import type { KeyAccess, KeyAccessHistory } from "./accesses.ts";
import { type Transaction, valueKey } from "./transaction.ts";
import { type Anomaly, INITIAL_VERSION, type KeyVersionFindings, type VersionRead } from "./versions.ts";

export interface VersionInferenceOptions {
  /** The value of a key that nobody has written. */
  readonly initial: Value;
  /** Whether a transaction reads the same twice as long as it does not write. */
  readonly hasSnapshots: boolean;
}

/** The versions of a key that each write replaces. A value identifies its writers, but not the order of the writes. */
export function inferRegisterVersions(
  accesses: KeyAccessHistory,
  transactions: readonly Transaction[],
  { initial, hasSnapshots }: VersionInferenceOptions,
): KeyVersionFindings {
  const { key, writes } = accesses;
  const anomalies: Anomaly[] = [];
  const reads: VersionRead[] = [];
  const writersOf = writersByValue(accesses, transactions, initial);
  const loose = writes.flatMap(({ transaction, isOverwritten }) =>
    isOverwritten || transactions[transaction]!.outcome === "failed" ? [] : [transaction],
  );

  let previous: KeyAccess | undefined;
  for (const read of accesses.reads) {
    const { transaction, value, own, writesBefore } = read;
    const expected = own > 0 ? writes[writesBefore - 1]!.value : undefined;
    if (expected !== undefined) {
      if (!isSameValue(value, expected))
        anomalies.push({
          kind: "unseen-own-write",
          transactions: [transaction],
          key,
          value,
          other: expected,
        });
      continue;
    }
    const isAgain = previous?.transaction === transaction;
    const before = previous?.value ?? null;
    previous = read;
    if (isAgain && isSameValue(value, before)) continue;
    if (isAgain && hasSnapshots) {
      anomalies.push({ kind: "unrepeatable-read", transactions: [transaction], key, value, other: before });
      continue;
    }
    const writers = writersOf.get(valueKey(value)) ?? nobody;
    const isInitial = isSameValue(value, initial);
    const sources = isInitial && writers === nobody ? AT_FIRST : withoutReader(writers.final, transaction);
    if (sources.length > 0) reads.push({ transaction, sources, after: 0, value });
    else anomalies.push(unwritten(transaction, value, writers));
  }
  return { anomalies, versions: { key, chain: [], loose, reads } };

  function unwritten(transaction: number, value: Value, { intermediate, failed }: Writers): Anomaly {
    const other = intermediate.find((writer) => writer !== transaction);
    if (other !== undefined)
      return { kind: "intermediate-read", transactions: [transaction, other], key, value, other: value };
    if (failed.length > 0)
      return { kind: "aborted-read", transactions: [transaction, failed[0]!], key, value, other: value };
    return { kind: "garbage-read", transactions: [transaction], key, value, other: value };
  }
}

/**
 * The writers of a value, by whether it was the final or an intermediate write of a transaction that may have committed,
 * or that of a failed one.
 */
interface Writers {
  readonly final: number[];
  readonly intermediate: number[];
  readonly failed: number[];
}

const AT_FIRST: readonly number[] = [INITIAL_VERSION];
/** Above this many, all who read a value share one list of its writers, the reader included. */
const MAX_COPIED = 8;

function withoutReader(writers: readonly number[], reader: number): readonly number[] {
  return writers.length > MAX_COPIED ? writers : writers.filter((writer) => writer !== reader);
}

const nobody: Writers = { final: [], intermediate: [], failed: [] };

function writersByValue(
  { writes }: KeyAccessHistory,
  transactions: readonly Transaction[],
  initial: Value,
): ReadonlyMap<string | number, Writers> {
  const byValue = new Map<string | number, Writers>();
  for (const { transaction, value, isOverwritten } of writes) {
    const identity = valueKey(value);
    let writers = byValue.get(identity);
    if (writers === undefined) {
      writers = { final: [], intermediate: [], failed: [] };
      byValue.set(identity, writers);
    }
    if (transactions[transaction]!.outcome === "failed") writers.failed.push(transaction);
    else (isOverwritten ? writers.intermediate : writers.final).push(transaction);
  }
  byValue.get(valueKey(initial))?.final.push(INITIAL_VERSION);
  return byValue;
}
