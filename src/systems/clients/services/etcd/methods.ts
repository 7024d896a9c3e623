/** The gRPC methods that are modelled. */

import type { MethodCall } from "../service.ts";
import { describeLease, grantLease, listLeases, renewLease, revokeLease } from "./leases.ts";
import { type Message, readFields, unsupported } from "./messages.ts";
import {
  deleteOperation,
  type Operation,
  putOperation,
  rangeOperation,
  serveOperation,
} from "./operations.ts";
import type { EtcdState } from "./store.ts";
import { eventsText, rangeReplyText, rangeText, transactionReplyText } from "./texts.ts";
import { transactionOperation } from "./transaction.ts";
import {
  NEXT_EVENTS_METHOD,
  type NextEventsRequest,
  nextEvents,
  readWatch,
  serveWatchRequest,
} from "./watches.ts";

/** What the service needs to know of one request. */
export interface EtcdRequest {
  readonly text: string;
  readonly isReadOnly: boolean;
  readonly isSerializable?: boolean;
  /** Returns `undefined` while the request has to wait.  @throws EtcdRefusal */
  serve(state: EtcdState): Message | undefined;
  replyText(reply: Message): string;
}

/** The package of etcd's services in `rpc.proto`. */
export const ETCD_PACKAGE = "etcdserverpb.";

/** @throws UnsupportedRequestError */
export function readRequest({ service, method, args }: MethodCall): EtcdRequest {
  const name = `${service.slice(ETCD_PACKAGE.length)}.${method}`;
  const read = METHODS[name];
  if (read === undefined) throw unsupported(`the method ${name}`);
  return read(args[0] as Message);
}

const ok = (): string => "ok";

const requestOf = (operation: Operation, replyText: EtcdRequest["replyText"]): EtcdRequest => ({
  ...operation,
  serve: (state) => serveOperation(state, operation),
  replyText,
});

const METHODS: { readonly [name: string]: (message: Message) => EtcdRequest } = {
  "KV.Range": (message) => requestOf(rangeOperation(message), rangeReplyText),
  "KV.Put": (message) => requestOf(putOperation(message), ok),
  "KV.DeleteRange": (message) => requestOf(deleteOperation(message), ({ deleted }) => `${deleted} deleted`),
  "KV.Txn": (message) => requestOf(transactionOperation(message), transactionReplyText),
  "Lease.LeaseGrant"(message) {
    const request = readFields("LeaseGrant", message);
    return {
      text: `grant a lease of ${request.TTL} s`,
      isReadOnly: false,
      serve: (state) => grantLease(state, request),
      replyText: ({ ID }) => `lease ${ID}`,
    };
  },
  "Lease.LeaseRevoke"(message) {
    const request = readFields("LeaseRevoke", message);
    return {
      text: `revoke lease ${request.ID}`,
      isReadOnly: false,
      serve: (state) => revokeLease(state, request),
      replyText: ok,
    };
  },
  "Lease.LeaseKeepAlive"(message) {
    const request = readFields("LeaseKeepAlive", message);
    return {
      text: `keep lease ${request.ID} alive`,
      isReadOnly: false,
      serve: (state) => renewLease(state, request),
      replyText: ({ TTL }) => (TTL === 0 ? "it has ended" : "ok"),
    };
  },
  "Lease.LeaseTimeToLive"(message) {
    const request = readFields("LeaseTimeToLive", message);
    return {
      text: `time left of lease ${request.ID}`,
      isReadOnly: true,
      serve: (state) => describeLease(state, request),
      replyText: ({ TTL }) => (TTL === -1 ? "it has ended" : `${TTL} s`),
    };
  },
  "Lease.LeaseLeases": () => ({
    text: "list leases",
    isReadOnly: true,
    serve: listLeases,
    replyText: ({ leases }) => (leases as readonly Message[]).map(({ ID }) => ID).join(", ") || "none",
  }),
  "Watch.Watch": (message) => ({
    text: message.create_request ? `watch ${rangeText(readWatch(message.create_request))}` : "cancel a watch",
    isReadOnly: true,
    serve: (state) => serveWatchRequest(state, message),
    replyText: ({ cancel_reason = "ok" }) => String(cancel_reason),
  }),
  [`Watch.${NEXT_EVENTS_METHOD}`](message) {
    const request = message as NextEventsRequest;
    return {
      text: `events of ${rangeText(readWatch(request.watch))} from revision ${request.from}`,
      isReadOnly: true,
      serve: (state) => nextEvents(state, request),
      replyText: eventsText,
    };
  },
};
