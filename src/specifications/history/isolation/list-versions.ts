/** Infers the version order of an append-only list from its reads. */

import { isList, isSameValue, type Value } from "../operations/value.ts";
import type { KeyAccess, KeyAccessHistory, KeyWrite } from "./accesses.ts";
import { type Transaction, valueKey } from "./transaction.ts";
import {
  type Anomaly,
  type AnomalyKind,
  INITIAL_VERSION,
  type KeyVersionFindings,
  type VersionRead,
} from "./versions.ts";

/** The versions of a key that each write adds to: a list that was read tells who wrote before, and in which order. */
export function inferListAppendVersions(
  accesses: KeyAccessHistory,
  transactions: readonly Transaction[],
  { hasSnapshots }: { readonly hasSnapshots: boolean },
): KeyVersionFindings {
  const reading = new ListReading(accesses, transactions);
  reading.compareLists();
  if (reading.anomalies.length > 0) return { anomalies: reading.anomalies };
  const repeated = reading.repeated;
  if (repeated !== undefined) {
    const { value, writers } = repeated;
    return {
      anomalies: [],
      doubt: { kind: "repeated-append", key: accesses.key, value, transactions: writers },
    };
  }
  reading.lookAtOrder();
  if (reading.anomalies.length > 0) return { anomalies: reading.anomalies };
  const reads = reading.reads(hasSnapshots);
  const { anomalies, chain, loose } = reading;
  return { anomalies, versions: { key: accesses.key, chain, loose, reads } };
}

class ListReading {
  readonly anomalies: Anomaly[] = [];
  /** The writers of the longest list that was read, one for each run of appends. */
  readonly chain: number[] = [];
  readonly loose: number[] = [];
  /** Something that was appended twice, by transactions that can both have committed. */
  readonly repeated: { readonly value: Value; readonly writers: readonly number[] } | undefined;
  readonly #accesses: KeyAccessHistory;
  readonly #lists: readonly (readonly Value[])[];
  readonly #longest: number;
  readonly #writeOf = new Map<string | number, KeyWrite>();
  readonly #failed = new Map<string | number, number>();
  readonly #repeated = new Set<string | number>();
  /** By how many elements a list has, how many runs wrote them; -1 within a run. */
  readonly #runsAt: number[] = [0];

  constructor(accesses: KeyAccessHistory, transactions: readonly Transaction[]) {
    this.#accesses = accesses;
    this.#lists = accesses.reads.map(({ value }) => listOf(value) ?? []);
    let longest = -1;
    for (const [index, list] of this.#lists.entries())
      if (longest < 0 || list.length > this.#lists[longest]!.length) longest = index;
    this.#longest = longest;
    for (const write of accesses.writes) {
      const identity = valueKey(write.value);
      if (transactions[write.transaction]!.outcome === "failed") {
        this.#failed.set(identity, write.transaction);
        continue;
      }
      const other = this.#writeOf.get(identity);
      if (other !== undefined) {
        this.#repeated.add(identity);
        this.repeated ??= { value: write.value, writers: [other.transaction, write.transaction] };
      }
      this.#writeOf.set(identity, write);
    }
  }

  /** Every list has to be a beginning of the longest one, and that may have nothing twice that was appended once. */
  compareLists(): void {
    const { reads } = this.#accesses;
    if (reads.length === 0) return;
    const longest = this.#lists[this.#longest]!;
    this.#requireElements(reads[this.#longest]!, longest);
    for (const [index, list] of this.#lists.entries()) {
      if (index === this.#longest) continue;
      const isList = listOf(reads[index]!.value) !== undefined;
      if (isList && list.every((element, at) => isSameValue(element, longest[at]!))) continue;
      const before = this.anomalies.length;
      this.#requireElements(reads[index]!, list);
      if (this.anomalies.length === before)
        this.#tell("incompatible-order", reads[index]!, [reads[this.#longest]!.transaction], longest);
    }
  }

  #requireElements(read: KeyAccess, list: readonly Value[]): void {
    if (listOf(read.value) === undefined) {
      this.#tell("garbage-read", read, [], read.value);
      return;
    }
    const seen = new Set<string | number>();
    for (const element of list) {
      const identity = valueKey(element);
      const failed = this.#failed.get(identity);
      if (this.#writeOf.has(identity)) {
        if (seen.has(identity) && !this.#repeated.has(identity)) {
          this.#tell("duplicate-element", read, [], element);
          return;
        }
      } else {
        if (failed === undefined) this.#tell("garbage-read", read, [], element);
        else this.#tell("aborted-read", read, [failed], element);
        return;
      }
      seen.add(identity);
    }
  }

  /** Finds the chain: the appends of a transaction have to be there in their order, and from the first one on. */
  lookAtOrder(): void {
    const longest = this.#lists[this.#longest] ?? [];
    const appended = new Map<number, number>();
    for (const [at, element] of longest.entries()) {
      const { transaction, number } = this.#writeOf.get(valueKey(element))!;
      if (number !== (appended.get(transaction) ?? 0)) {
        this.#tell("reordered-appends", this.#accesses.reads[this.#longest]!, [transaction], element);
        return;
      }
      appended.set(transaction, number + 1);
      if (this.chain.at(-1) === transaction) this.#runsAt[at] = -1;
      else this.chain.push(transaction);
      this.#runsAt.push(this.chain.length);
    }
    for (const { transaction, number, isOverwritten } of this.#writeOf.values()) {
      const isLastSeen = this.chain.at(-1) === transaction;
      if (!isOverwritten && (appended.get(transaction) ?? 0) <= number && !isLastSeen)
        this.loose.push(transaction);
    }
  }

  /** What each transaction saw of others. */
  reads(hasSnapshots: boolean): VersionRead[] {
    const reads: VersionRead[] = [];
    let previous: VersionRead | undefined;
    let length = 0;
    for (const [index, access] of this.#accesses.reads.entries()) {
      const list = this.#lists[index]!;
      const { transaction } = access;
      const seen = list.length - access.own;
      if (!this.#endsWithOwn(access, list)) continue;
      if (previous?.transaction === transaction) {
        if (seen === length) continue;
        if (hasSnapshots) {
          this.#tell("unrepeatable-read", access, [], previous.value);
          continue;
        }
      }
      const after = this.#runsAt[seen]!;
      const last = seen === 0 ? undefined : this.#writeOf.get(valueKey(list[seen - 1]!))!;
      if (last?.transaction === transaction) {
        this.#tell("garbage-read", access, [], last.value);
        continue;
      }
      if (last !== undefined && (after < 0 || last.isOverwritten)) {
        this.#tell("intermediate-read", access, [last.transaction], last.value);
        continue;
      }
      length = seen;
      previous = { transaction, sources: [last?.transaction ?? INITIAL_VERSION], after, value: access.value };
      reads.push(previous);
    }
    return reads;
  }

  #endsWithOwn(access: KeyAccess, list: readonly Value[]): boolean {
    const { own, writesBefore } = access;
    for (let back = 1; back <= own; back++) {
      const { value } = this.#accesses.writes[writesBefore - back]!;
      if (list.length >= back && isSameValue(list[list.length - back]!, value)) continue;
      this.#tell("unseen-own-write", access, [], value);
      return false;
    }
    return true;
  }

  #tell(kind: AnomalyKind, read: KeyAccess, others: readonly number[], other: Value): void {
    const { transaction, value } = read;
    this.anomalies.push({
      kind,
      transactions: [transaction, ...others],
      key: this.#accesses.key,
      value,
      other,
    });
  }
}

/** Null is a list that nobody has begun. */
function listOf(value: Value): readonly Value[] | undefined {
  return value === null ? [] : isList(value) ? value : undefined;
}
