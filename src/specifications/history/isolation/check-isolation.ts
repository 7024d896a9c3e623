/** Checks transactions against an isolation level and reports anomalies and conflicts. */

import type { Value } from "../operations/value.ts";
import { accessHistoriesByKey, isAppendOnly } from "./accesses.ts";
import { findDependencyCycle, type TransactionDependency } from "./explain-order.ts";
import {
  type IsolationLevel,
  type IsolationRequirements,
  requirementsByIsolationLevel,
} from "./isolation-level.ts";
import { inferListAppendVersions } from "./list-versions.ts";
import { lostUpdates } from "./lost-updates.ts";
import { orderTransactions } from "./order-transactions.ts";
import { inferRegisterVersions } from "./register-versions.ts";
import { minimalSubset, restrictSubhistory, type Subhistory } from "./restrict.ts";
import type { Transaction } from "./transaction.ts";
import type { AmbiguousWriter, Anomaly, KeyVersionFindings, KeyVersions } from "./versions.ts";

export interface IsolationOptions {
  readonly level: IsolationLevel;
  /** The value of a key that nobody has written; null unless given. Lists are empty at first. */
  readonly initial?: Value;
  /** How many steps the search for an order may take. */
  readonly maxSteps?: number;
  /** Whether to go on, asked now and then. */
  readonly keepGoing?: () => boolean;
}

/** The answer of `checkIsolation`. Transactions are indices. */
export type IsolationResult =
  | {
      readonly kind: "satisfied";
      /** All that can have committed, in an order that explains what they read. */
      readonly order: readonly number[];
    }
  | {
      readonly kind: "violated";
      readonly anomalies: readonly Anomaly[];
      readonly conflicts: readonly UnorderableTransactions[];
    }
  | {
      readonly kind: "unknown";
      /** Why it cannot be told from what was recorded; empty where a limit was met. */
      readonly doubts: readonly AmbiguousWriter[];
      readonly limit: "steps" | "time" | null;
    };

/** Transactions that no order explains. */
export interface UnorderableTransactions {
  readonly transactions: readonly number[];
  /** A cycle of them, each of which comes before the next; empty if each order has another cycle. */
  readonly cycle: readonly TransactionDependency[];
}

const defaultSteps = 4_000_000;
/** How many conflicts are told. */
const MAX_CONFLICTS = 10;
/** How many transactions of a conflict are looked at for why it is one. */
const MAX_EXPLAINED = 30;
/** How many steps go into each attempt to make a conflict smaller. */
const STEPS_TO_SHRINK = 10_000;

/** Whether transactions were kept apart as `level` has it: whether an order of all that committed, and of pending ones as
 *  need be, explains what each of them read (Adya 1999; Crooks et al. 2017). What follows from reads by themselves is
 *  found in linear time (Kingsbury & Alvaro 2020); where they leave the order of writes open, it is searched for.
 *  @param transactions by invocation */
export function checkIsolation(
  transactions: readonly Transaction[],
  options: IsolationOptions,
): IsolationResult {
  const { level, initial = null, maxSteps = defaultSteps, keepGoing = () => true } = options;
  const demands = requirementsByIsolationLevel[level];
  const findings = accessHistoriesByKey(transactions).map(
    (accesses): KeyVersionFindings =>
      accesses.hasAppends && accesses.hasWrites
        ? mixedWritesDoubt(accesses.key, accesses.writes)
        : isAppendOnly(accesses, initial)
          ? inferListAppendVersions(accesses, transactions, demands)
          : inferRegisterVersions(accesses, transactions, { initial, ...demands }),
  );
  const versions = findings.flatMap((finding) => finding.versions ?? []);
  const lost = demands.hasSnapshots ? lostUpdates(versions) : [];
  const anomalies = [...findings.flatMap((finding) => finding.anomalies), ...lost];
  const whole: Subhistory = { transactions, versions, originals: [...transactions.keys()] };
  const took = transactions.flatMap(({ outcome }, index) => (outcome === "failed" ? [] : [index]));
  if (anomalies.length > 0) return { kind: "violated", anomalies, conflicts: [] };

  const part = restrictSubhistory(whole, took);
  const ordering = orderTransactions(part, demands, (steps) => steps < maxSteps && keepGoing());
  switch (ordering.kind) {
    case "cut":
      return { kind: "unknown", doubts: [], limit: ordering.steps < maxSteps ? "time" : "steps" };
    case "impossible": {
      const groups = ordering.groups.slice(0, MAX_CONFLICTS);
      return {
        kind: "violated",
        anomalies,
        conflicts: groups.map((group) => conflictOf(part, group, demands, keepGoing)),
      };
    }
    case "ordered": {
      const doubts = findings.flatMap(({ doubt }) => doubt ?? []);
      if (doubts.length > 0) return { kind: "unknown", doubts, limit: null };
      return { kind: "satisfied", order: ordering.order.map((index) => part.originals[index]!) };
    }
  }
}

function mixedWritesDoubt(
  key: Value,
  writes: readonly { readonly transaction: number }[],
): KeyVersionFindings {
  const writers = [...new Set(writes.map(({ transaction }) => transaction))];
  return { anomalies: [], doubt: { kind: "mixed-writes", key, value: null, transactions: writers } };
}

/** The least part of a group that no order explains, and why. */
function conflictOf(
  whole: Subhistory,
  group: readonly number[],
  demands: IsolationRequirements,
  keepGoing: () => boolean,
): UnorderableTransactions {
  const part = restrictSubhistory(whole, withSources(group, whole.versions));
  const isImpossible = (members: readonly number[]): boolean =>
    orderTransactions(
      restrictSubhistory(part, members),
      demands,
      (steps) => steps < STEPS_TO_SHRINK && keepGoing(),
    ).kind === "impossible";
  const all = [...part.transactions.keys()];
  const members = minimalSubset(all, isImpossible);
  // A limit can have kept it from being the one that is meant.
  const least = restrictSubhistory(part, isImpossible(members) ? members : all);
  const links = least.transactions.length > MAX_EXPLAINED ? [] : (findDependencyCycle(least, demands) ?? []);
  const original = (link: TransactionDependency): TransactionDependency => ({
    ...link,
    from: least.originals[link.from]!,
    to: least.originals[link.to]!,
    ...(link.witness !== undefined && { witness: least.originals[link.witness]! }),
    ...(link.because && { because: link.because.map(original) }),
  });
  return { transactions: least.originals, cycle: links.map(original) };
}

/** The transactions, and those that wrote what they read. */
function withSources(group: readonly number[], versions: readonly KeyVersions[]): number[] {
  const members = new Set(group);
  const sources = versions.flatMap(({ reads }) =>
    reads.filter(({ transaction }) => members.has(transaction)).flatMap((read) => read.sources),
  );
  return [...new Set([...group, ...sources.filter((source) => source >= 0)])];
}
