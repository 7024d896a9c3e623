/** Generates clauses for the order search lazily, from what a candidate order violates. */

import type { TransactionEventNumbering } from "./events.ts";
import type { IsolationRequirements } from "./isolation-level.ts";
import type { OrderClause, OrderLiteral, TotalOrderSolver } from "./order-search.ts";
import { INITIAL_VERSION, type KeyVersions, type VersionRead } from "./versions.ts";

const MAX_LISTED = 8;

/**
 * Checks the reads and writes of transactions against a total order. Each mismatch becomes clauses that every valid order
 * satisfies, so the search gets only the clauses that it needs.
 */
export class LazyOrderConstraints {
  readonly #versions: readonly KeyVersions[];
  readonly #moments: TransactionEventNumbering;
  readonly #demands: IsolationRequirements;
  /** By transaction, what it read and which keys it wrote: pairs of a key and, for reads, the read. */
  readonly #reads: (readonly [key: number, read: VersionRead])[][];
  readonly #writes: number[][];
  /** Which of its sources a read has, one choice for each. */
  readonly #choices = new Map<VersionRead, ReadonlyMap<number, OrderLiteral>>();
  readonly #sets = new Map<readonly number[], ReadonlySet<number>>();

  constructor(
    transactions: number,
    versions: readonly KeyVersions[],
    moments: TransactionEventNumbering,
    demands: IsolationRequirements,
  ) {
    this.#versions = versions;
    this.#moments = moments;
    this.#demands = demands;
    this.#reads = Array.from({ length: transactions }, () => []);
    this.#writes = Array.from({ length: transactions }, () => []);
    for (const [key, { chain, loose, reads }] of versions.entries()) {
      for (const read of reads) this.#reads[read.transaction]!.push([key, read]);
      for (const writer of chain) this.#writes[writer]!.push(key);
      for (const writer of loose) this.#writes[writer]!.push(key);
    }
  }

  /** The clauses that the current order violates; none if it explains everything. */
  unmet(search: TotalOrderSolver): OrderClause[] {
    const { hasSnapshots } = this.#demands;
    const { rank } = search.order;
    const events = new Int32Array(rank.length);
    for (let event = 0; event < rank.length; event++) events[rank[event]!] = event;
    const writers = new Int32Array(this.#versions.length).fill(INITIAL_VERSION);
    const clauses: OrderClause[] = [];
    for (const event of events) {
      const transaction = this.#moments.transactionOf(event);
      if (transaction === undefined) continue;
      if (event === this.#moments.see(transaction)) {
        for (const [key, read] of this.#reads[transaction]!) {
          if (!hasSnapshots) this.#requireSource(search, read, clauses);
          else if (!this.#has(read.sources, writers[key]!))
            this.#requireRead(search, read, writers[key]!, clauses);
        }
      }
      if (event !== this.#moments.change(transaction)) continue;
      for (const key of this.#writes[transaction]!) {
        const before = writers[key]!;
        writers[key] = transaction;
        if (this.#moments.isSplit && before !== INITIAL_VERSION)
          this.#requireApart(search, before, transaction, clauses);
      }
    }
    return clauses;
  }

  #has(sources: readonly number[], writer: number): boolean {
    if (sources.length <= MAX_LISTED) return sources.includes(writer);
    const set = this.#sets.get(sources) ?? new Set(sources);
    this.#sets.set(sources, set);
    return set.has(writer);
  }

  /** Somebody who wrote what was read came before. */
  #requireSource(
    search: TotalOrderSolver,
    { transaction, sources }: VersionRead,
    clauses: OrderClause[],
  ): void {
    const { rank } = search.order;
    const came = (source: number): boolean =>
      source === INITIAL_VERSION || rank[source]! < rank[transaction]!;
    if (sources.some(came)) return;
    const others = sources.filter((source) => source !== transaction);
    clauses.push(others.map((source) => search.before(source, transaction)));
  }

  /** Nobody wrote between who wrote what was read and the read: neither did `intruder`. */
  #requireRead(search: TotalOrderSolver, read: VersionRead, intruder: number, clauses: OrderClause[]): void {
    const { transaction, sources } = read;
    if (sources.length === 1) {
      clauses.push(this.#outOfTheWay(search, transaction, sources[0]!, intruder));
      return;
    }
    const choices = this.#choices.get(read);
    if (choices === undefined) {
      this.#choose(search, read, clauses);
      return;
    }
    for (const [source, choice] of choices)
      if (search.isTrue(choice))
        clauses.push([choice ^ 1, ...this.#outOfTheWay(search, transaction, source, intruder)]);
  }

  /** `intruder` wrote before `source` did, or after `reader` read what that had written. */
  #outOfTheWay(search: TotalOrderSolver, reader: number, source: number, intruder: number): OrderClause {
    const { see, change } = this.#moments;
    if (intruder === INITIAL_VERSION) return [search.before(change(source), see(reader))];
    const after = search.before(see(reader), change(intruder));
    return source === INITIAL_VERSION ? [after] : [search.before(change(intruder), change(source)), after];
  }

  /** One of those who wrote the value wrote what was read; those that stand nearest before the reader come first. */
  #choose(search: TotalOrderSolver, read: VersionRead, clauses: OrderClause[]): void {
    const { see, change } = this.#moments;
    const { rank } = search.order;
    const reader = see(read.transaction);
    const distance = (source: number): number => {
      const lead = rank[reader]! - (source === INITIAL_VERSION ? -1 : rank[change(source)]!);
      return lead > 0 ? lead : rank.length - lead;
    };
    const sources = read.sources
      .filter((source) => source !== read.transaction)
      .sort((a, b) => distance(a) - distance(b));
    const choices = new Map(sources.map((source) => [source, search.choice()]));
    this.#choices.set(read, choices);
    clauses.push([...choices.values()]);
    for (const [source, choice] of choices)
      if (source !== INITIAL_VERSION) clauses.push([choice ^ 1, search.before(change(source), reader)]);
  }

  /** If two transactions wrote the same key, one saw the other's write. */
  #requireApart(search: TotalOrderSolver, first: number, second: number, clauses: OrderClause[]): void {
    const { see, change } = this.#moments;
    const { rank } = search.order;
    if (rank[change(first)]! < rank[see(second)]!) return;
    clauses.push([search.before(change(first), see(second)), search.before(change(second), see(first))]);
  }
}
