/** Explains an isolation conflict as a dependency cycle, with a reason for each edge. */

import type { Value } from "../operations/value.ts";
import { numberTransactionEvents, sessionOrderEdges, type TransactionEventNumbering } from "./events.ts";
import type { IsolationRequirements } from "./isolation-level.ts";
import type { Subhistory } from "./restrict.ts";
import { INITIAL_VERSION, type KeyVersions, type VersionRead } from "./versions.ts";

/** Why one transaction comes before another one. */
export interface TransactionDependency {
  readonly from: number;
  readonly to: number;
  readonly kind: /** `to` read what `from` wrote. */
    | "read"
    /** `to` wrote the key after `from` did. */
    | "replaced"
    /** `from` read the key as it was before `to` wrote it. */
    | "missed"
    /** `from` had returned when `to` was called. */
    | "time"
    /** One client made both, `from` first. */
    | "session"
    /** Both wrote the key, so one of them saw what the other had written. */
    | "apart";
  /** `null` where time or a session alone decides. */
  readonly key: Value;
  /** What was read, if something was. */
  readonly value: Value;
  /**
   * The third transaction, if the link does not follow from the two alone. For "missed" it wrote the value that was read,
   * and `because` leads from it to `to`. For "replaced" it read the write of `to`, and `because` leads from `from` to it.
   */
  readonly witness?: number;
  /** From what it follows that the writes of the key came in this order. */
  readonly because?: readonly TransactionDependency[];
}

/** A cycle of few transactions, each of which comes before the next, and the last before the first. `undefined` if none
 *  is found, since each order of some writes has one of its own. Cost grows with the cube of the part. */
export function findDependencyCycle(
  part: Subhistory,
  demands: IsolationRequirements,
): readonly TransactionDependency[] | undefined {
  const links = new Links(numberTransactionEvents(part.transactions.length, demands.isSplit));
  addKnown(links, part, demands);
  for (;;) {
    const cycle = links.shortestCycle();
    if (cycle !== undefined || !demands.hasSnapshots) return cycle;
    if (!addMissed(links, part) && !addReplaced(links, part) && !(demands.isSplit && addApart(links, part)))
      return undefined;
  }
}

/** Adds the links that follow from two transactions alone. */
function addKnown(
  links: Links,
  { transactions, versions }: Subhistory,
  { hasSnapshots, keepsSessions, keepsTime }: IsolationRequirements,
): void {
  for (const ofKey of versions) {
    addKnownWrites(links, ofKey);
    if (hasSnapshots) addKnownMisses(links, ofKey);
  }
  if (keepsSessions)
    for (const [from, to] of sessionOrderEdges(transactions))
      links.follows({ from, to, kind: "session", key: null, value: null });
  if (!keepsTime) return;
  for (const [from, { returned }] of transactions.entries())
    for (const [to, { invoked }] of transactions.entries())
      if (returned < invoked) links.follows({ from, to, kind: "time", key: null, value: null });
}

/** A write precedes its readers, and the writes that are known to be later. */
function addKnownWrites(links: Links, { key, chain, loose, reads }: KeyVersions): void {
  for (const { transaction, sources, value } of reads)
    if (sources.length === 1 && sources[0] !== INITIAL_VERSION)
      links.follows({ from: sources[0]!, to: transaction, kind: "read", key, value });
  for (const [at, from] of chain.entries())
    for (const to of [...chain.slice(at + 1), ...loose])
      links.follows({ from, to, kind: "replaced", key, value: null });
}

/** A read precedes the writes that are known to follow its version. */
function addKnownMisses(links: Links, { key, chain, loose, reads }: KeyVersions): void {
  for (const { transaction, sources, after, value } of reads) {
    if (sources.length > 1) continue;
    const later = chain.length > 0 || sources[0] === INITIAL_VERSION ? [...chain.slice(after), ...loose] : [];
    for (const writer of later) links.misses({ from: transaction, to: writer, kind: "missed", key, value });
  }
}

/** Reads of registers whose writer is known. */
function* readsOfRegisters({
  versions,
}: Subhistory): Iterable<{ key: Value; read: VersionRead; loose: readonly number[] }> {
  for (const { key, chain, loose, reads } of versions)
    for (const read of reads)
      if (chain.length === 0 && read.sources.length === 1 && read.sources[0] !== INITIAL_VERSION)
        yield { key, read, loose };
}

/**
 * A write that follows the version that was read also follows the read. Each of these functions returns whether it added a
 * link.
 */
function addMissed(links: Links, part: Subhistory): boolean {
  const { change } = links.moments;
  const found: TransactionDependency[] = [];
  for (const { key, read, loose } of readsOfRegisters(part)) {
    const { transaction: from, value } = read;
    const witness = read.sources[0]!;
    for (const to of loose) {
      const because = to === witness || to === from ? undefined : links.way(change(witness), change(to));
      if (because !== undefined) found.push({ from, to, kind: "missed", key, value, witness, because });
    }
  }
  return links.addAll(found, (link) => links.misses(link));
}

/** A write that precedes a read also precedes the version that was read. */
function addReplaced(links: Links, part: Subhistory): boolean {
  const { see, change } = links.moments;
  const found: TransactionDependency[] = [];
  for (const { key, read, loose } of readsOfRegisters(part)) {
    const { transaction: witness, value } = read;
    const to = read.sources[0]!;
    for (const from of loose) {
      const because = from === to || from === witness ? undefined : links.way(change(from), see(witness));
      if (because !== undefined) found.push({ from, to, kind: "replaced", key, value, witness, because });
    }
  }
  return links.addFirst(found, (link) => links.replaces(link));
}

/** If two transactions wrote the same key, one began after the other had committed. */
function addApart(links: Links, { versions }: Subhistory): boolean {
  const { see, change } = links.moments;
  const found: TransactionDependency[] = [];
  for (const { key, loose } of versions) {
    for (const from of loose) {
      for (const to of loose) {
        const because = from === to ? undefined : links.way(see(from), change(to));
        if (because !== undefined) found.push({ from, to, kind: "apart", key, value: null, because });
      }
    }
  }
  return links.addFirst(found, (link) => links.follows(link));
}

class Links {
  readonly moments: TransactionEventNumbering;
  #count = 0;
  readonly #next: Map<number, TransactionDependency | undefined>[];

  constructor(moments: TransactionEventNumbering) {
    this.moments = moments;
    this.#next = Array.from({ length: moments.events }, () => new Map());
    if (moments.isSplit)
      for (let index = 0; 2 * index < moments.events; index++)
        this.#next[moments.see(index)]!.set(moments.change(index), undefined);
  }

  follows(link: TransactionDependency): void {
    this.#add(this.moments.change(link.from), this.moments.see(link.to), link);
  }

  misses(link: TransactionDependency): void {
    this.#add(this.moments.see(link.from), this.moments.change(link.to), link);
  }

  replaces(link: TransactionDependency): void {
    this.#add(this.moments.change(link.from), this.moments.change(link.to), link);
  }

  #add(from: number, to: number, link: TransactionDependency): void {
    if (from === to || this.#next[from]!.has(to)) return;
    this.#next[from]!.set(to, link);
    this.#count++;
  }

  /** Whether any of the links says what was not known. */
  addAll(links: readonly TransactionDependency[], add: (link: TransactionDependency) => void): boolean {
    const before = this.#count;
    for (const link of links) add(link);
    return this.#count > before;
  }

  /** Adds the first link that says what was not known; others may then follow in a simpler way. */
  addFirst(links: readonly TransactionDependency[], add: (link: TransactionDependency) => void): boolean {
    return links.some((link) => this.addAll([link], add));
  }

  shortestCycle(): readonly TransactionDependency[] | undefined {
    let shortest: readonly TransactionDependency[] | undefined;
    for (const event of this.#next.keys()) {
      const cycle = this.way(event, event);
      if (cycle !== undefined && (shortest === undefined || cycle.length < shortest.length)) shortest = cycle;
    }
    return shortest;
  }

  /** The shortest way from one event to another one. */
  way(from: number, to: number): readonly TransactionDependency[] | undefined {
    const cameFrom = new Map<number, number>();
    const reached = [from];
    for (const event of reached) {
      for (const next of this.#next[event]!.keys()) {
        if (cameFrom.has(next)) continue;
        cameFrom.set(next, event);
        reached.push(next);
      }
      if (cameFrom.has(to)) break;
    }
    if (!cameFrom.has(to)) return undefined;
    const links: TransactionDependency[] = [];
    let event = to;
    do {
      const before = cameFrom.get(event)!;
      const link = this.#next[before]!.get(event);
      if (link !== undefined) links.push(link);
      event = before;
    } while (event !== from);
    return links.reverse();
  }
}
