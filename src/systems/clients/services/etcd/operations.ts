/** Ranges, puts and deletions. Each is a request by itself, or a part of a transaction. */

import type { Json } from "../../../nodes/hosts/host.ts";
import { EtcdRefusal, enumItem, type Fields, type Message, readFields } from "./messages.ts";
import {
  absentKey,
  compareValues,
  deleteKeys,
  type EtcdState,
  findLease,
  type KeyRange,
  type KeyValue,
  keyAt,
  keysAt,
  keyValueMessage,
  recordChange,
  withHeader,
} from "./store.ts";
import { bytesText, rangeText, valueText } from "./texts.ts";

/** A request of the service `KV`. etcd refuses it for its form first, and then for the state. */
export interface Operation {
  /** A few words for a trace. */
  readonly text: string;
  readonly isReadOnly: boolean;
  /** Whether a member answers it from its own copy, which may lag. */
  readonly isSerializable: boolean;
  /** @throws EtcdRefusal */
  checkForm(): void;
  /** What it might write in any state.  @throws EtcdRefusal if two parts of it might write the same key */
  possibleWrites(): { readonly puts: readonly string[]; readonly deletions: readonly KeyRange[] };
  /** Decides what it will do, from the state before the whole request. */
  plan(state: EtcdState): Plan;
}

export interface Plan {
  /** Why etcd refuses the writes, and why the reads. It reports the former first. */
  readonly refusals: {
    readonly ofWrite?: EtcdRefusal | undefined;
    readonly ofRead?: EtcdRefusal | undefined;
  };
  /** Changes the state and returns the reply.  @param revision the one that all changes of the request get */
  apply(revision: number): Message;
}

/** Serves a whole request.  @throws EtcdRefusal */
export function serveOperation(state: EtcdState, operation: Operation): Message {
  operation.checkForm();
  operation.possibleWrites();
  const { refusals, apply } = operation.plan(state);
  const refusal = refusals.ofWrite ?? refusals.ofRead;
  if (refusal !== undefined) throw refusal;
  return { ...apply(state.revision + 1), ...withHeader(state) };
}

export function requireKey({ key }: { readonly key: string }): void {
  if (key === "") throw new EtcdRefusal("key is not provided");
}

export function rangeOperation(message: Json): Operation {
  const request = readFields("Range", message);
  return {
    text: `get ${rangeText(request)}${request.revision > 0 ? ` at revision ${request.revision}` : ""}`,
    isReadOnly: true,
    isSerializable: request.serializable,
    checkForm: () => requireKey(request),
    possibleWrites: () => ({ puts: [], deletions: [] }),
    plan: (state) => ({
      refusals:
        request.revision > state.revision
          ? { ofRead: new EtcdRefusal("mvcc: required revision is a future revision") }
          : {},
      apply: () => readRange(state, request),
    }),
  };
}

const SORT_TARGETS = ["key", "version", "create_revision", "mod_revision", "value"] as const;
/** For no order, ascending and descending. Without an order, etcd sorts upwards. */
const SORT_SIGNS = [1, 1, -1];

function readRange(state: EtcdState, request: Fields<"Range">): Message {
  const { limit, revision, sort_order, min_mod_revision, max_mod_revision } = request;
  const { min_create_revision, max_create_revision } = request;
  const target = enumItem(SORT_TARGETS, request.sort_target, "sort_target");
  const sign = enumItem(SORT_SIGNS, sort_order, "sort_order");
  const all = keysAt(state, request, revision > 0 ? revision : state.revision);
  if (request.count_only) return withHeader(state, { count: all.length });
  // Unless the request has an order or a filter, etcd cuts the range before it sorts, even if there is a target to sort by.
  const bounds = [min_mod_revision, max_mod_revision, min_create_revision, max_create_revision];
  const isCutFirst = limit > 0 && sort_order === 0 && bounds.every((bound) => bound === 0);
  const found = (isCutFirst ? all.slice(0, limit + 1) : all)
    .filter((one) => isWithin(one.mod_revision, min_mod_revision, max_mod_revision))
    .filter((one) => isWithin(one.create_revision, min_create_revision, max_create_revision))
    .sort((a, b) => sign * compareValues(a[target], b[target]));
  const kept = limit > 0 ? found.slice(0, limit) : found;
  return withHeader(state, {
    kvs: kept.map((one) => keyValueMessage(request.keys_only ? { ...one, value: "" } : one)),
    more: kept.length < found.length,
    count: all.length,
  });
}

const isWithin = (revision: number, least: number, most: number): boolean =>
  revision >= least && (most === 0 || revision <= most);

/** @param isNested whether it is part of a transaction, where etcd looks for the key before it looks for the lease */
export function putOperation(message: Json, isNested = false): Operation {
  const request = readFields("Put", message);
  const { key, value, lease, ignore_value, ignore_lease } = request;
  const refusalIn = (state: EtcdState): EtcdRefusal | undefined => {
    const lacksKey = (ignore_value || ignore_lease) && keyAt(state, key) === undefined;
    const lacksLease = lease !== 0n && findLease(state, lease) === undefined;
    if (lacksKey && (isNested || !lacksLease)) return new EtcdRefusal("key not found");
    return lacksLease ? new EtcdRefusal("requested lease not found") : undefined;
  };
  const written = ignore_value ? "" : ` ${valueText(value)}`;
  return {
    text: `put ${bytesText(key)}${written}${lease === 0n ? "" : ` with lease ${lease}`}`,
    isReadOnly: false,
    isSerializable: false,
    checkForm() {
      requireKey(request);
      if (ignore_value && value !== "") throw new EtcdRefusal("value is provided");
      if (ignore_lease && lease !== 0n) throw new EtcdRefusal("lease is provided");
    },
    possibleWrites: () => ({ puts: [key], deletions: [] }),
    plan: (state) => ({
      refusals: { ofWrite: refusalIn(state) },
      apply: (revision) => put(state, request, revision),
    }),
  };
}

function put(state: EtcdState, request: Fields<"Put">, revision: number): Message {
  const found = keyAt(state, request.key);
  const before: KeyValue = found ?? { ...absentKey(request.key), create_revision: revision };
  recordChange(state, {
    ...before,
    value: request.ignore_value ? before.value : request.value,
    mod_revision: revision,
    version: before.version + 1,
    lease: request.ignore_lease ? before.lease : String(request.lease),
  });
  return withHeader(state, request.prev_kv && found ? { prev_kv: keyValueMessage(found) } : {});
}

export function deleteOperation(message: Json): Operation {
  const request = readFields("DeleteRange", message);
  return {
    text: `delete ${rangeText(request)}`,
    isReadOnly: false,
    isSerializable: false,
    checkForm: () => requireKey(request),
    possibleWrites: () => ({ puts: [], deletions: [request] }),
    plan: (state) => ({
      refusals: {},
      apply(revision) {
        const found = keysAt(state, request);
        deleteKeys(state, found, revision);
        const prev_kvs = request.prev_kv ? found.map(keyValueMessage) : [];
        return withHeader(state, { deleted: found.length, prev_kvs });
      },
    }),
  };
}
