/**
 * The contract of a service: what clients send requests to. A service is atomic, as the ADO is: a request takes effect at one moment,
 * or not at all. It knows nothing of faults, which `../steps` adds between it and its clients.
 */

import type { Json } from "../../nodes/hosts/host.ts";

/** A request as it leaves a client, without what differs between two attempts, such as signatures, dates and the name of the SDK. */
export type ServiceRequest = HttpRequest | MethodCall;

export interface HttpRequest {
  readonly kind: "http";
  /** In capitals. */
  readonly method: string;
  /** Absolute, with its query. */
  readonly url: string;
  /** The names are in lower case. */
  readonly headers: { readonly [name: string]: string };
  /** One character for each byte (Latin-1). */
  readonly body: string;
}

/** A call of a service that the client names: one of the user's own, or a gRPC method. */
export interface MethodCall {
  readonly kind: "call";
  readonly service: string;
  readonly method: string;
  readonly args: readonly Json[];
  /** The number of the client that calls. Only a service with `needsCaller` gets it. */
  readonly caller?: number;
}

export interface HttpReply {
  readonly status: number;
  /** The names are in lower case. The transport adds the length, and drops the body of a reply to HEAD. */
  readonly headers: { readonly [name: string]: string };
  /** One character for each byte (Latin-1). */
  readonly body: string;
}

/** The result of a {@link MethodCall}, or the error with which it rejects. */
export type MethodReply = { readonly value: Json } | { readonly error: string; readonly code?: number };

export type ServiceReply = HttpReply | MethodReply;

/** How a client learns that a request has failed: by a cut connection, an error status or a timeout. SDKs treat these differently. */
export const FAILURE_KINDS = ["cut", "error", "timeout"] as const;
export type FailureKind = (typeof FAILURE_KINDS)[number];

/**
 * A service. Its state is JSON. States are compared by their JSON text, so it should keep its keys sorted and hold nothing that no
 * request can see. Every function is pure, apart from the changes that `serve` and `passTime` make to their copy of the state.
 */
export interface Service<State = unknown, View = unknown, Request = ServiceRequest, Reply = ServiceReply> {
  readonly initial: State;
  /** The files that define it, apart from modules that the model imports. They are part of the model's digest. */
  readonly files?: readonly string[];
  /** Whether a request is for this service, which the model calls `name`. */
  accepts(request: ServiceRequest, name: string): boolean;
  /**
   * Changes the state and returns the reply, or `undefined` while the request has to wait, as a watch does.
   * @param now gives the milliseconds since 1970. The clock stands still until somebody reads it, so read it only where it matters.
   * @throws UnsupportedRequestError for anything that it does not model. What the real service refuses gets a reply.
   */
  serve(state: State, request: Request, now: () => number): Reply | undefined;
  /** A reply that leaves open whether the request has taken effect, such as the status 500. */
  errorReply(request: Request): Reply;
  /** A reply by which the real service may refuse this request without any effect, such as a conflict with a concurrent one. */
  conflictReply?(request: Request): Reply | undefined;
  /** The kinds of failure that its clients can tell apart; by default all. */
  readonly failures?: readonly FailureKind[];
  /** Whether the effect of a call depends on who makes it. Other calls stay anonymous, which keeps more states equal. */
  needsCaller?(request: Request): boolean;
  /** Whether the request changes nothing in any state. Only a saving: `false` is always right. */
  isReadOnly?(request: Request): boolean;
  /** Whether the request is a read that may be answered from an earlier state. */
  mayBeStale?(request: Request): boolean;
  /** The milliseconds until the state changes by itself, as when a lease expires; `undefined` if it never does. */
  nextChangeIn?(state: State): number | undefined;
  passTime?(state: State, milliseconds: number): void;
  /** What properties see of the state. */
  view(state: State): View;
  /** A few words for a trace, as in `PutItem records 1 if absent`. */
  requestText(request: Request): string;
  /** A few words for a trace, as in `ok` or `ConditionalCheckFailed`. */
  replyText(request: Request, reply: Reply): string;
  /** A short text for each part of the state, such as an item, by the part's name. A trace shows the parts that a step changes. */
  parts(state: State): { readonly [name: string]: string };
}

export type HttpService<State, View> = Service<State, View, HttpRequest, HttpReply>;

/** A client has sent something that a service does not model. That ends the check, since any reply could give a wrong verdict. */
export class UnsupportedRequestError extends Error {
  override readonly name = "UnsupportedRequestError";
}
