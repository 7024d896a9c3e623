/** Types for the analysis of one key: its versions, reads and anomalies. */

import type { Value } from "../operations/value.ts";

/** The known versions of one key. Each is given by the index of the transaction that wrote it. */
export interface KeyVersions {
  readonly key: Value;
  /** Those that wrote the first versions, in their order. */
  readonly chain: readonly number[];
  /** Those that wrote later versions, in an order that is not known. */
  readonly loose: readonly number[];
  readonly reads: readonly VersionRead[];
}

/** A committed transaction saw a version that others had written before it. */
export interface VersionRead {
  readonly transaction: number;
  /** The possible writers of the value; several if it was written more than once. */
  readonly sources: readonly number[];
  /** How many transactions of the chain had written by then. */
  readonly after: number;
  readonly value: Value;
}

/** In the place of a transaction, that a key was as it is at first. */
export const INITIAL_VERSION = -1;

/** An observation that no order of the transactions can explain. */
export interface Anomaly {
  readonly kind: AnomalyKind;
  /** The transaction that saw it; then the others, as the kind says. */
  readonly transactions: readonly number[];
  readonly key: Value;
  /** What was read. */
  readonly value: Value;
  /** The value that it conflicts with. The kind says how. */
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

/** The versions of one key, or why they cannot be known. */
export interface KeyVersionFindings {
  readonly anomalies: readonly Anomaly[];
  /** Absent if there are anomalies that leave no sense in the versions, or they cannot be told. */
  readonly versions?: KeyVersions;
  readonly doubt?: AmbiguousWriter;
}

/** Why it cannot be told who wrote what was read. */
export interface AmbiguousWriter {
  readonly kind: "repeated-append" | "mixed-writes";
  readonly key: Value;
  /** What was appended more than once. */
  readonly value: Value;
  readonly transactions: readonly number[];
}
