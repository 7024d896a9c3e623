/** Groups the reads and writes of transactions by key. */

import { isList, isSameValue, type Value } from "../operations/value.ts";
import { type Transaction, valueKey } from "./transaction.ts";

/** The reads and writes of one key, in the order of their invocations. Transactions are given by index. */
export interface KeyAccessHistory {
  readonly key: Value;
  readonly writes: KeyWrite[];
  /** By committed transactions; what others read is not known. */
  readonly reads: KeyAccess[];
  readonly hasAppends: boolean;
  readonly hasWrites: boolean;
}

export interface KeyWrite {
  readonly transaction: number;
  readonly value: Value;
  /** How many writes of the key the transaction made before. */
  readonly number: number;
  /** Whether the transaction wrote the key once more. */
  isOverwritten: boolean;
}

export interface KeyAccess {
  readonly transaction: number;
  readonly value: Value;
  /** How many of the writes of the key came before, by invocation; the last `own` of them are the transaction's. */
  readonly writesBefore: number;
  readonly own: number;
}

class Collected implements KeyAccessHistory {
  readonly writes: KeyWrite[] = [];
  readonly reads: KeyAccess[] = [];
  hasAppends = false;
  hasWrites = false;
  readonly key: Value;

  constructor(key: Value) {
    this.key = key;
  }

  write(transaction: number, value: Value): void {
    const number = this.#ownOf(transaction);
    if (number > 0) this.writes.at(-1)!.isOverwritten = true;
    this.writes.push({ transaction, value, number, isOverwritten: false });
  }

  read(transaction: number, value: Value): void {
    const own = this.#ownOf(transaction);
    this.reads.push({ transaction, value, writesBefore: this.writes.length, own });
  }

  #ownOf(transaction: number): number {
    const last = this.writes.at(-1);
    return last?.transaction === transaction ? last.number + 1 : 0;
  }
}

/** The accesses to each key. */
export function accessHistoriesByKey(transactions: readonly Transaction[]): readonly KeyAccessHistory[] {
  const keys = new Map<string | number, Collected>();
  for (const [index, { steps, outcome }] of transactions.entries()) {
    for (const { kind, key, value } of steps) {
      const identity = valueKey(key);
      let accesses = keys.get(identity);
      if (accesses === undefined) {
        accesses = new Collected(key);
        keys.set(identity, accesses);
      }
      if (kind === "append") accesses.hasAppends = true;
      if (kind === "write") accesses.hasWrites = true;
      if (kind !== "read") accesses.write(index, value);
      else if (outcome === "committed") accesses.read(index, value);
    }
  }
  return [...keys.values()];
}

/** Whether the key holds a list that only grows. One that nobody wrote does if a list was read, unless that has the items of `initial`. */
export function isAppendOnly({ hasAppends, hasWrites, reads }: KeyAccessHistory, initial: Value): boolean {
  return (
    hasAppends ||
    (!hasWrites &&
      reads.some(({ value }) => isList(value) && (value.length === 0 || !isSameValue(value, initial))))
  );
}
