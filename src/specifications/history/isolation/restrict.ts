/** Restricts a history to a subset of its transactions and minimizes such subsets. */

import type { Transaction } from "./transaction.ts";
import { INITIAL_VERSION, type KeyVersions } from "./versions.ts";

/** Some of the transactions of a history, and what is known of the versions that they wrote and read. */
export interface Subhistory {
  readonly transactions: readonly Transaction[];
  readonly versions: readonly KeyVersions[];
  /** By transaction, which one of the whole history it is. */
  readonly originals: readonly number[];
}

/** The part with only `members`, indices into `part`. Reads of what others wrote are left out; so whatever order explains
 *  the whole also explains each part. */
export function restrictSubhistory(
  { transactions, versions, originals }: Subhistory,
  members: readonly number[],
): Subhistory {
  const chosen = [...members].sort((a, b) => a - b);
  const numberOf = new Map(chosen.map((member, number) => [member, number]));
  numberOf.set(INITIAL_VERSION, INITIAL_VERSION);
  const renumbered = (some: readonly number[]): number[] =>
    some.flatMap((transaction) => numberOf.get(transaction) ?? []);
  return {
    transactions: chosen.map((member) => transactions[member]!),
    originals: chosen.map((member) => originals[member]!),
    versions: versions.flatMap(({ key, chain, loose, reads }) => {
      const keptReads = reads.filter(
        ({ transaction, sources }) =>
          numberOf.has(transaction) && sources.every((source) => numberOf.has(source)),
      );
      const kept = { key, chain: renumbered(chain), loose: renumbered(loose) };
      if (keptReads.length === 0 && kept.chain.length + kept.loose.length < 2) return [];
      const before = [0];
      for (const [at, writer] of chain.entries()) before.push(before[at]! + Number(numberOf.has(writer)));
      return {
        ...kept,
        reads: keptReads.map((read) => ({
          ...read,
          transaction: numberOf.get(read.transaction)!,
          sources: renumbered(read.sources),
          after: before[read.after]!,
        })),
      };
    }),
  };
}

/**
 * A minimal subset of `members` that `isEnough` (Junker 2004). The test must be monotone, and pass for all members
 * together.
 */
export function minimalSubset(
  members: readonly number[],
  isEnough: (some: readonly number[]) => boolean,
): readonly number[] {
  const find = (given: readonly number[], isNew: boolean, open: readonly number[]): readonly number[] => {
    if (isNew && isEnough(given)) return [];
    if (open.length <= 1) return open;
    const half = open.length >> 1;
    const [left, right] = [open.slice(0, half), open.slice(half)];
    const ofRight = find([...given, ...left], true, right);
    const ofLeft = find([...given, ...ofRight], ofRight.length > 0, left);
    return [...ofLeft, ...ofRight];
  };
  return find([], false, members);
}
