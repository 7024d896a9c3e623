/**
 * The messages of etcd's `rpc.proto`. In a request or reply, fields have their names from that file, bytes are in Base64, an enum is
 * its number, and a 64-bit integer is a number or its digits. Within the service, bytes are texts with one character for each byte.
 */

import type { Json } from "../../../nodes/hosts/host.ts";
import { UnsupportedRequestError } from "../service.ts";

export type Message = { readonly [field: string]: Json };

const NO_MESSAGES: readonly Message[] = [];
const NO_NUMBERS: readonly number[] = [];

/** The fields of each request, with the values that they have when absent. A text stands for bytes, and a bigint for a lease's id. */
const DEFAULTS = {
  Range: {
    key: "",
    range_end: "",
    limit: 0,
    revision: 0,
    sort_order: 0,
    sort_target: 0,
    serializable: false,
    keys_only: false,
    count_only: false,
    min_mod_revision: 0,
    max_mod_revision: 0,
    min_create_revision: 0,
    max_create_revision: 0,
  },
  Put: { key: "", value: "", lease: 0n, prev_kv: false, ignore_value: false, ignore_lease: false },
  DeleteRange: { key: "", range_end: "", prev_kv: false },
  Txn: { compare: NO_MESSAGES, success: NO_MESSAGES, failure: NO_MESSAGES },
  Compare: {
    result: 0,
    target: 0,
    key: "",
    range_end: "",
    version: 0,
    create_revision: 0,
    mod_revision: 0,
    value: "",
    lease: 0n,
  },
  LeaseGrant: { TTL: 0, ID: 0n },
  LeaseRevoke: { ID: 0n },
  LeaseKeepAlive: { ID: 0n },
  LeaseTimeToLive: { ID: 0n, keys: false },
  WatchCreate: {
    key: "",
    range_end: "",
    start_revision: 0,
    progress_notify: false,
    filters: NO_NUMBERS,
    prev_kv: false,
    watch_id: 0,
    fragment: false,
  },
};

export type Fields<Kind extends keyof typeof DEFAULTS> = Readonly<(typeof DEFAULTS)[Kind]>;

/** All fields of a request.  @throws UnsupportedRequestError if it has one that is not modelled */
export function readFields<Kind extends keyof typeof DEFAULTS>(kind: Kind, message: Json): Fields<Kind> {
  const fields: { [name: string]: unknown } = { ...DEFAULTS[kind] };
  for (const [name, value] of Object.entries(message as Message)) {
    if (!Object.hasOwn(fields, name)) throw unsupported(`the field ${name} of ${kind}`);
    fields[name] = convertLike(fields[name], value);
  }
  return fields as Fields<Kind>;
}

function convertLike(example: unknown, value: Json): unknown {
  switch (typeof example) {
    case "string":
      return atob(value as string);
    case "number":
      return Number(value);
    case "bigint":
      return BigInt(value as string);
    default:
      return value;
  }
}

export const unsupported = (what: string): Error => new UnsupportedRequestError(`${what} is not modelled`);

/** The item of a list that the number of an enum stands for.  @throws UnsupportedRequestError if there is none */
export function enumItem<Item>(items: readonly Item[], number: number, field: string): Item {
  const item = items[number];
  if (item === undefined) throw unsupported(`the ${field} ${number}`);
  return item;
}

/** gRPC's status for each of etcd's errors. */
const STATUS_CODES = {
  "key is not provided": 3,
  "key not found": 3,
  "value is provided": 3,
  "lease is provided": 3,
  "too many operations in txn request": 3,
  "duplicate key given in txn request": 3,
  "requested lease not found": 5,
  "lease already exists": 9,
  "too large lease TTL": 11,
  "mvcc: required revision is a future revision": 11,
  "request timed out": 14,
};

/** An error that etcd replies with. It is thrown before anything has changed. */
export class EtcdRefusal extends Error {
  readonly reply: { readonly error: string; readonly code: number };

  constructor(reason: keyof typeof STATUS_CODES) {
    super(reason);
    this.reply = { error: `etcdserver: ${reason}`, code: STATUS_CODES[reason] };
  }
}

export const textOfBytes = (bytes: string): string => Buffer.from(bytes, "latin1").toString();
export const bytesOfText = (text: string): string => Buffer.from(text).toString("latin1");
