/** Types for the analysis of one key: its versions, reads and anomalies. */

import type { Value } from "../operations/value.ts";

/** What is known of the versions that one key had. Each is the work of one transaction; they are indices. */
export interface Versions {
  readonly key: Value;
  /** Those that wrote the first versions, in their order. */
  readonly chain: readonly number[];
  /** Those that wrote later versions, in an order that is not known. */
  readonly loose: readonly number[];
  readonly reads: readonly Read[];
}

/** A committed transaction saw a version that others had written before it. */
export interface Read {
  readonly transaction: number;
  /** Who can have written what was read; more than one where a value was written more than once. */
  readonly sources: readonly number[];
  /** How many transactions of the chain had written by then. */
  readonly after: number;
  readonly value: Value;
}

/** In the place of a transaction, that a key was as it is at first. */
export const INITIAL = -1;

/** What no order of the transactions can explain. */
export interface Anomaly {
  readonly kind: AnomalyKind;
  /** The transaction that saw it; then the others, as the kind says. */
  readonly transactions: readonly number[];
  readonly key: Value;
  /** What was read. */
  readonly value: Value;
  /** What it does not go with, as the kind says. */
  readonly other: Value;
}

export type AnomalyKind =
  /** A value that only a failed transaction wrote, which comes second. */
  | "aborted-read"
  /** A value that its writer, which comes second, wrote over, or added to, before it committed. */
  | "intermediate-read"
  /** A value, `other`, that nobody wrote. */
  | "garbage-read"
  /** Not `other`, which the transaction itself had written. */
  | "unseen-own-write"
  /** Not `other`, which the transaction itself had read before. */
  | "unrepeatable-read"
  /** A list that has `other` twice, which was appended once. */
  | "duplicate-element"
  /** A list that is no beginning of `other`, which the second transaction read, and the other way round. */
  | "incompatible-order"
  /** A list that has the appends of the second transaction in another order, or has a later one alone: `other`. */
  | "reordered-appends"
  /** Both transactions saw this version, and each wrote the next. */
  | "lost-update";

/** What comes of looking at one key: versions, or why they cannot be known. */
export interface KeyFindings {
  readonly anomalies: readonly Anomaly[];
  /** Absent if there are anomalies that leave no sense in the versions, or they cannot be told. */
  readonly versions?: Versions;
  readonly doubt?: Doubt;
}

/** Why it cannot be told who wrote what was read. */
export interface Doubt {
  readonly kind: "repeated-append" | "mixed-writes";
  readonly key: Value;
  /** What was appended more than once. */
  readonly value: Value;
  readonly transactions: readonly number[];
}
