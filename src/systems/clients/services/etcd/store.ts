/** The state of an etcd: every change of a key so far, and the leases. */

import type { Message } from "./messages.ts";

export interface EtcdState {
  /** Each request that changes keys adds 1. */
  revision: number;
  /** In the order in which they were made. Reads at old revisions and watches need them all. */
  readonly changes: Change[];
  /** In the order of their ids. */
  leases: Lease[];
  /** The latest id that the service has chosen for a lease. */
  lastLeaseId: number;
}

/** A key as a put has left it. */
export interface KeyValue {
  readonly key: string;
  readonly value: string;
  readonly create_revision: number;
  readonly mod_revision: number;
  /** The number of puts since the key was created. */
  readonly version: number;
  /** The digits of its lease's id, or "0". */
  readonly lease: string;
}

/** A put, or with the version 0 a deletion. */
export type Change = KeyValue;

export interface Lease {
  readonly id: string;
  readonly grantedSeconds: number;
  leftMilliseconds: number;
}

/** One key if `range_end` is empty, all from the key on if it is a zero byte, and otherwise those up to but not including it. */
export interface KeyRange {
  readonly key: string;
  readonly range_end: string;
}

export const ALL_KEYS: KeyRange = { key: "\0", range_end: "\0" };

export const absentKey = (key: string): KeyValue => ({
  key,
  value: "",
  create_revision: 0,
  mod_revision: 0,
  version: 0,
  lease: "0",
});

export const isDeletion = ({ version }: Change): boolean => version === 0;

export const isInRange = (key: string, { key: first, range_end: end }: KeyRange): boolean =>
  end === "" ? key === first : key >= first && (end === "\0" || key < end);

export const compareValues = <Value extends string | number | bigint>(one: Value, other: Value): number =>
  Number(one > other) - Number(one < other);

/** The keys of a range as they were at a revision, in their order. */
export function keysAt(state: EtcdState, range: KeyRange, revision = state.revision): KeyValue[] {
  const changes = state.changes.filter((one) => one.mod_revision <= revision && isInRange(one.key, range));
  const latest = new Map(changes.map((change) => [change.key, change]));
  return [...latest.values()].filter((one) => !isDeletion(one)).sort((a, b) => compareValues(a.key, b.key));
}

export const keyAt = (state: EtcdState, key: string, revision = state.revision): KeyValue | undefined =>
  keysAt(state, { key, range_end: "" }, revision)[0];

export function recordChange(state: EtcdState, change: Change): void {
  state.changes.push(change);
  state.revision = change.mod_revision;
}

export function deleteKeys(state: EtcdState, keys: readonly KeyValue[], revision: number): void {
  for (const { key } of keys) recordChange(state, { ...absentKey(key), mod_revision: revision });
}

export const findLease = ({ leases }: EtcdState, id: bigint): Lease | undefined =>
  leases.find((lease) => lease.id === String(id));

export const keyValueMessage = (one: KeyValue): Message => ({
  ...one,
  key: btoa(one.key),
  value: btoa(one.value),
});

/** A reply with the present revision as its header. */
export const withHeader = ({ revision }: EtcdState, fields: Message = {}): Message => ({
  header: { revision },
  ...fields,
});
