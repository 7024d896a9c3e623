/** Builds the precedence graph over the snapshot and commit events of transactions. */

import type { IsolationRequirements } from "./isolation-level.ts";
import { PrecedenceGraph } from "./precedence.ts";
import type { Subhistory } from "./restrict.ts";
import type { Transaction } from "./transaction.ts";
import { INITIAL_VERSION, type VersionRead } from "./versions.ts";

/**
 * The events to order: the moments at which transactions see the state, and those at which they change it. The two
 * coincide at levels that do not split transactions.
 */
export interface TransactionEventNumbering {
  readonly events: number;
  readonly isSplit: boolean;
  /** When the transaction sees what others have written. */
  see(transaction: number): number;
  /** When others see what the transaction has written. */
  change(transaction: number): number;
  /** The transaction of an event; others may stand beyond those of transactions. */
  transactionOf(event: number): number | undefined;
}

export function numberTransactionEvents(transactions: number, isSplit: boolean): TransactionEventNumbering {
  const events = isSplit ? 2 * transactions : transactions;
  return {
    events,
    isSplit,
    see: (transaction) => transaction,
    change: (transaction) => (isSplit ? transactions + transaction : transaction),
    transactionOf(event) {
      if (event >= events) return undefined;
      return event < transactions ? event : event - transactions;
    },
  };
}

/**
 * The known order of events. A transaction is ordered against those whose writes it read, replaced or missed, and at some
 * levels against those that returned before its call. The graph has linear size: if one group of events precedes another,
 * an extra event stands between them.
 */
export function buildPrecedenceGraph(
  { transactions, versions }: Subhistory,
  moments: TransactionEventNumbering,
  { hasSnapshots, keepsSessions, keepsTime }: IsolationRequirements,
): PrecedenceGraph {
  const facts = new Facts(moments);
  if (moments.isSplit)
    for (const index of transactions.keys()) facts.add(moments.see(index), moments.change(index));
  for (const { chain, loose, reads } of versions) {
    for (const [at, writer] of chain.entries()) if (at > 0) facts.follows(chain[at - 1]!, writer);
    for (const writer of loose) if (chain.length > 0) facts.follows(chain.at(-1)!, writer);
    for (const { transaction, sources } of reads)
      if (sources.length === 1 && sources[0] !== INITIAL_VERSION) facts.follows(sources[0]!, transaction);
    if (hasSnapshots) addMissed(facts, chain, loose, reads);
  }
  if (keepsSessions)
    for (const [first, second] of sessionOrderEdges(transactions)) facts.follows(first, second);
  if (keepsTime) addTime(facts, transactions);
  return new PrecedenceGraph(facts.events, facts.pairs);
}

class Facts {
  readonly pairs: number[] = [];
  events: number;
  readonly moments: TransactionEventNumbering;

  constructor(moments: TransactionEventNumbering) {
    this.moments = moments;
    this.events = moments.events;
  }

  add(before: number, after: number): void {
    if (before !== after) this.pairs.push(before, after);
  }

  /** The second transaction saw what the first one had written, or wrote over it. */
  follows(first: number, second: number): void {
    this.add(this.moments.change(first), this.moments.see(second));
  }

  /** The reader did not see what the writer wrote. */
  misses(reader: number, writer: number): void {
    this.add(this.moments.see(reader), this.moments.change(writer));
  }

  /** No reader saw what any of the writers wrote, itself aside. */
  allMiss(readers: readonly number[], writers: readonly number[]): void {
    if (readers.length === 0 || writers.length === 0) return;
    const between = this.events++;
    for (const reader of readers) this.add(this.moments.see(reader), between);
    for (const writer of writers) this.add(between, this.moments.change(writer));
  }
}

/** The reader of a version precedes the writers of later ones. */
function addMissed(
  facts: Facts,
  chain: readonly number[],
  loose: readonly number[],
  reads: readonly VersionRead[],
): void {
  const known = reads.filter(({ sources }) => sources.length === 1);
  const ofLast: number[] = [];
  const nextOf = new Map<number, number>();
  const writers = new Set(loose);
  for (const { transaction, sources, after } of known) {
    if (after < chain.length) facts.misses(transaction, chain[after]!);
    else if (chain.length > 0 || sources[0] === INITIAL_VERSION) ofLast.push(transaction);
    else if (writers.has(transaction)) nextOf.set(sources[0]!, transaction);
  }
  for (const { transaction, sources } of known) {
    const next = nextOf.get(sources[0]!);
    if (next !== undefined && chain.length === 0) facts.misses(transaction, next);
  }
  // At most one read the last version and wrote a later one, else an update was lost.
  const updater = ofLast.find((transaction) => writers.has(transaction));
  if (updater === undefined || facts.moments.isSplit) {
    facts.allMiss(ofLast, loose);
    return;
  }
  const others = (transaction: number): boolean => transaction !== updater;
  facts.allMiss(ofLast.filter(others), loose);
  facts.allMiss([updater], loose.filter(others));
}

/** Each transaction behind the last that its client had committed. A pending one may commit later than its successors. */
export function* sessionOrderEdges(
  transactions: readonly Transaction[],
): Iterable<readonly [number, number]> {
  const latest = new Map<string, number>();
  for (const [index, { client, outcome }] of transactions.entries()) {
    const before = latest.get(client);
    if (before !== undefined) yield [before, index];
    if (outcome === "committed") latest.set(client, index);
  }
}

/** A transaction precedes those that were called after it returned. */
function addTime(facts: Facts, transactions: readonly Transaction[]): void {
  const returns = [...transactions.keys()]
    .filter((index) => transactions[index]!.returned < Infinity)
    .sort((a, b) => transactions[a]!.returned - transactions[b]!.returned);
  const firstReturn = facts.events;
  facts.events += returns.length;
  for (const [at, index] of returns.entries()) {
    facts.add(facts.moments.change(index), firstReturn + at);
    if (at > 0) facts.add(firstReturn + at - 1, firstReturn + at);
  }
  let returned = 0;
  for (const index of [...transactions.keys()].sort(
    (a, b) => transactions[a]!.invoked - transactions[b]!.invoked,
  )) {
    while (
      returned < returns.length &&
      transactions[returns[returned]!]!.returned < transactions[index]!.invoked
    )
      returned++;
    if (returned > 0) facts.add(firstReturn + returned - 1, facts.moments.see(index));
  }
}
