/**
 * Leases. Each keeps the time that it has left and no deadline, so a renewal brings back an earlier state.
 *
 * The replies have no header. A client is known by the replies that it has had, so a revision that it never reads would multiply its
 * histories. Code that does read it throws, and gets no wrong number.
 */

import { EtcdRefusal, type Fields, type Message } from "./messages.ts";
import {
  ALL_KEYS,
  compareValues,
  deleteKeys,
  type EtcdState,
  findLease,
  type KeyValue,
  keysAt,
  type Lease,
} from "./store.ts";

/** With its default election timeout, etcd raises a shorter time to this. */
const MIN_SECONDS = 2;
const MAX_SECONDS = 9_000_000_000;

export function grantLease(state: EtcdState, { ID, TTL }: Fields<"LeaseGrant">): Message {
  if (TTL > MAX_SECONDS) throw new EtcdRefusal("too large lease TTL");
  if (findLease(state, ID)) throw new EtcdRefusal("lease already exists");
  const id = String(ID === 0n ? nextLeaseId(state) : ID);
  const grantedSeconds = Math.max(TTL, MIN_SECONDS);
  state.leases.push({ id, grantedSeconds, leftMilliseconds: 1000 * grantedSeconds });
  state.leases.sort((a, b) => compareValues(BigInt(a.id), BigInt(b.id)));
  return { ID: id, TTL: grantedSeconds };
}

/** An id is never chosen twice, or a late request would reach another client's lease. */
function nextLeaseId(state: EtcdState): number {
  do state.lastLeaseId++;
  while (findLease(state, BigInt(state.lastLeaseId)));
  return state.lastLeaseId;
}

export function revokeLease(state: EtcdState, { ID }: Fields<"LeaseRevoke">): Message {
  const lease = findLease(state, ID);
  if (lease === undefined) throw new EtcdRefusal("requested lease not found");
  endLease(state, lease);
  return {};
}

/** For a lease that has ended, the reply has no error, but the time 0. */
export function renewLease(state: EtcdState, { ID }: Fields<"LeaseKeepAlive">): Message {
  const lease = findLease(state, ID);
  if (lease) lease.leftMilliseconds = 1000 * lease.grantedSeconds;
  return { ID: String(ID), TTL: lease?.grantedSeconds ?? 0 };
}

export function describeLease(state: EtcdState, { ID, keys }: Fields<"LeaseTimeToLive">): Message {
  const lease = findLease(state, ID);
  if (lease === undefined) return { ID: String(ID), TTL: -1 };
  return {
    ID: lease.id,
    // etcd rounds down, and a moment has always passed.
    TTL: Math.ceil(lease.leftMilliseconds / 1000) - 1,
    grantedTTL: lease.grantedSeconds,
    keys: keys ? keysOf(state, lease).map(({ key }) => btoa(key)) : [],
  };
}

export const listLeases = (state: EtcdState): Message => ({
  leases: byExpiry(state).map(({ id }) => ({ ID: id })),
});

export const timeToNextExpiry = (state: EtcdState): number | undefined =>
  byExpiry(state)[0]?.leftMilliseconds;

/** Leases expire one after the other, each with a revision of its own if it has keys. */
export function ageLeases(state: EtcdState, milliseconds: number): void {
  for (const lease of byExpiry(state)) {
    lease.leftMilliseconds -= milliseconds;
    if (lease.leftMilliseconds <= 0) endLease(state, lease);
  }
}

const byExpiry = ({ leases }: EtcdState): Lease[] =>
  leases.toSorted((a, b) => a.leftMilliseconds - b.leftMilliseconds);

const keysOf = (state: EtcdState, { id }: Lease): KeyValue[] =>
  keysAt(state, ALL_KEYS).filter(({ lease }) => lease === id);

function endLease(state: EtcdState, lease: Lease): void {
  deleteKeys(state, keysOf(state, lease), state.revision + 1);
  state.leases = state.leases.filter((one) => one !== lease);
}
