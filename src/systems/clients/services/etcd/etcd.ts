/**
 * etcd as a service for clients: keys with their revisions, transactions, watches, and leases that expire. It stands for a whole
 * cluster, so only a serializable read can be stale.
 *
 * `methods.ts` finds the gRPC method of a request, and `messages.ts` reads its fields. `operations.ts`, `transaction.ts`, `leases.ts`
 * and `watches.ts` serve it from the state of `store.ts`. A request that is refused changes nothing, and nothing reads the clock.
 */

import { getOrCreate } from "../../../../base/get-or-create.ts";
import { requireEntriesAsProperties, requireOptions } from "../../../../modelling/schema/arguments.ts";
import { showValue } from "../../../../modelling/schema/drafts/errors.ts";
import type { MethodCall, MethodReply, Service } from "../service.ts";
import { ageLeases, timeToNextExpiry } from "./leases.ts";
import { bytesOfText, EtcdRefusal, type Message, textOfBytes } from "./messages.ts";
import { ETCD_PACKAGE, type EtcdRequest, readRequest } from "./methods.ts";
import { putOperation, serveOperation } from "./operations.ts";
import { ALL_KEYS, type EtcdState, type KeyValue, keysAt } from "./store.ts";
import { bytesText, storedText } from "./texts.ts";

export interface EtcdOptions {
  /** The first keys, with their values as texts. They are put one after the other. */
  readonly keys?: { readonly [key: string]: string };
}

/** What properties see of a key. */
export interface EtcdKeyView {
  /** Its bytes, read as UTF-8. */
  readonly value: string;
  readonly createRevision: number;
  readonly modRevision: number;
  /** The number of puts since it was created. */
  readonly version: number;
  /** The id of its lease, if it has one. */
  readonly lease?: string;
}

export type EtcdView = { readonly [key: string]: EtcdKeyView };

/**
 * An etcd. It takes every gRPC call of etcd's API, whatever host the client names.
 * @throws TypeError if the options are malformed
 */
export function etcd(options: EtcdOptions = {}): Service<EtcdState, EtcdView, MethodCall, MethodReply> {
  return {
    initial: initialState(options),
    accepts: (request) => request.kind === "call" && request.service.startsWith(ETCD_PACKAGE),
    serve(state, request) {
      try {
        const value = cachedRequest(request).serve(state);
        return value && { value };
      } catch (error) {
        if (error instanceof EtcdRefusal) return error.reply;
        throw error;
      }
    },
    errorReply: () => new EtcdRefusal("request timed out").reply,
    // The error above has the status UNAVAILABLE, as a cut connection has.
    failures: ["cut", "timeout"],
    isReadOnly: (request) => cachedRequest(request).isReadOnly,
    mayBeStale: (request) => cachedRequest(request).isSerializable === true,
    nextChangeIn: timeToNextExpiry,
    passTime: ageLeases,
    view: (state) =>
      Object.fromEntries(keysAt(state, ALL_KEYS).map((one) => [textOfBytes(one.key), keyView(one)])),
    requestText: (request) => cachedRequest(request).text,
    replyText: (request, reply) =>
      "error" in reply ? reply.error : cachedRequest(request).replyText(reply.value as Message),
    parts: (state) =>
      Object.fromEntries([
        ...keysAt(state, ALL_KEYS).map((one) => [bytesText(one.key), storedText(one)]),
        ...state.leases.map(({ id, grantedSeconds }) => [`lease ${id}`, `${grantedSeconds} s`]),
      ]),
  };
}

const requests = new WeakMap<MethodCall, EtcdRequest>();

/** The search asks about the same request in many states. */
const cachedRequest = (call: MethodCall): EtcdRequest => getOrCreate(requests, call, () => readRequest(call));

const keyView = ({ value, create_revision, mod_revision, version, lease }: KeyValue): EtcdKeyView => ({
  value: textOfBytes(value),
  createRevision: create_revision,
  modRevision: mod_revision,
  version,
  ...(lease !== "0" && { lease }),
});

function initialState(options: EtcdOptions): EtcdState {
  const { keys = {} } = requireOptions("etcd", options, ["keys"]);
  if (typeof keys !== "object" || keys === null || Array.isArray(keys))
    throw new TypeError(`the keys of etcd are ${showValue(keys)}: write etcd({ keys: { name: "text" } })`);
  const state: EtcdState = { revision: 1, changes: [], leases: [], lastLeaseId: 0 };
  for (const [key, value] of Object.entries(requireEntriesAsProperties("the keys of etcd", keys))) {
    if (key === "") throw new TypeError("a key of etcd cannot be empty");
    if (typeof value !== "string")
      throw new TypeError(
        `the key ${key} of etcd has ${showValue(value)}: give a text, as JSON.stringify does`,
      );
    serveOperation(state, putOperation({ key: btoa(bytesOfText(key)), value: btoa(bytesOfText(value)) }));
  }
  return state;
}
