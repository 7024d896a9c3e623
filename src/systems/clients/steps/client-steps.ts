/**
 * The steps of clients and services. This file says what can happen; `client-reactions.ts` and `service-effects.ts` compute the effects.
 *
 * A request is sent as its client reacts to an input. It is served in a later step, and its reply may arrive later still. The faults
 * are those of a call on the ADO: a request *fails* without an effect, its reply is *lost*, or it fails and arrives *late*.
 */

import type { Json } from "../../nodes/hosts/host.ts";
import type { ClientInput } from "../hosts/client-host.ts";
import { FAILURE_KINDS, type FailureKind, type Service, type ServiceReply } from "../services/service.ts";
import type { ClientCallObserver } from "./call-observer.ts";
import { type ClientReactions, stoppedClient } from "./client-reactions.ts";
import type { ServedRequest, ServiceEffects } from "./service-effects.ts";
import {
  type AddressedRequest,
  type ClientState,
  type ClientSystemState,
  isCutOff,
  type OpenRequest,
  pendingCallOf,
  sortedByJson,
} from "./state.ts";
import { nextTimeToPass, stateAfterTime } from "./time.ts";

/** `unreachable` is a further failure within an outage. */
export const CLIENT_ACTIONS = ["call", "serve", "reply", "arrive", "timer", "wait", "unreachable"] as const;
export const CLIENT_FAULTS = ["fails", "lost", "late", "crash", "outage", "slow", "stale"] as const;
export type ClientStepKind = (typeof CLIENT_ACTIONS)[number] | (typeof CLIENT_FAULTS)[number];

export interface ClientStep {
  readonly kind: ClientStepKind;
  readonly after: ClientSystemState;
  /** The index of the client that takes it. */
  readonly client?: number;
  readonly request?: AddressedRequest & Partial<OpenRequest>;
  /** What the service answers, whether or not the client gets that. */
  readonly reply?: ServiceReply;
  /** Set if the reply stays on its way. */
  readonly isHeld?: true;
  readonly how?: FailureKind | "conflict";
  /** The time that passes. */
  readonly milliseconds?: number;
}

export type WorkloadCall = readonly [operation: string, ...args: Json[]];

export interface ClientStepRules {
  readonly services: ServiceEffects;
  readonly reactions: ClientReactions;
  readonly observer: ClientCallObserver | undefined;
  /** The calls among which a client chooses its next one. */
  callsOf(client: ClientState): readonly Extract<ClientInput, { kind: "call" }>[];
  readonly failures: readonly FailureKind[];
  /** How long the fault `slow` may hold everybody up. */
  readonly slowMilliseconds: number;
  /** Whether a property can tell when a call has ended. Linearizability only gains from an early end. */
  readonly seesEnds: boolean;
}

/** A request of a client that its service can serve now. */
interface ReadyRequest {
  readonly client: number;
  readonly request: OpenRequest;
  readonly served: ServedRequest;
}

export class ClientStepGenerator {
  readonly #rules: ClientStepRules;

  constructor(rules: ClientStepRules) {
    this.#rules = rules;
  }

  /** @param keepsEarlier whether the fault `stale` has budget left after the step */
  of(kind: ClientStepKind, state: ClientSystemState, keepsEarlier = false): ClientStep[] {
    if (isCutOff(state)) return [];
    const ready = (): ReadyRequest[] => this.#readyRequests(state, keepsEarlier);
    switch (kind) {
      case "call":
        return state.clients.flatMap((one, client) =>
          this.#callsOf(one).map((call) => ({ kind, client, after: this.#give(state, client, call) })),
        );
      case "serve":
        return ready().flatMap((one) => this.#serve(state, one));
      case "reply":
        return requestsWithReplies(state).map(({ client, request }) => {
          const reply = request.reply!;
          return {
            kind,
            client,
            request,
            reply,
            after: this.#give(state, client, { kind, id: request.id, reply }),
          };
        });
      case "arrive":
        return state.late.flatMap((request, i) => {
          const served = this.#effectOf(state, request, keepsEarlier);
          const after = served && { ...withEffect(state, request, served), late: state.late.toSpliced(i, 1) };
          return after ? { kind, request, reply: served.reply, after } : [];
        });
      case "timer":
        return state.clients.flatMap(({ timers: [first] }, client) =>
          first?.left === 0 ? { kind, client, after: this.#give(state, client, { kind, id: first.id }) } : [],
        );
      case "wait":
      case "slow":
        return this.#passTime(kind, state);
      case "crash":
        return state.clients.flatMap((one, client) =>
          this.#canCrashMatter(one)
            ? { kind, client, after: this.#replace(state, client, stoppedClient(one)) }
            : [],
        );
      case "stale":
        return ready().flatMap((one) => this.#readStale(state, one, keepsEarlier));
      case "fails":
        return [...ready(), ...this.#waitingRequests(state)].flatMap((one) => this.#fail(kind, state, one));
      case "lost":
        return [
          ...ready().flatMap((one) => this.#fail(kind, withEffect(state, one.request, one.served), one)),
          ...requestsWithReplies(state).flatMap((one) => this.#fail(kind, state, one)),
        ];
      case "late":
        return ready().flatMap((one) => this.#fail(kind, this.#withLate(state, [one.request]), one));
      case "outage":
      case "unreachable":
        return ready().flatMap((one) => this.#failInOutage(kind, state, one));
    }
  }

  /** Whether a run is over: no client has anything left to do. Late requests may still be on their way, and need never arrive. */
  isEnd(state: ClientSystemState): boolean {
    const { clients } = state;
    if (isCutOff(state) || clients.some((one) => this.#callsOf(one).length > 0)) return false;
    return this.#busyRequests(state).length === 0 && !this.#needsTime(state);
  }

  #callsOf(client: ClientState): ReturnType<ClientStepRules["callsOf"]> {
    return client.isDown || pendingCallOf(client) ? [] : this.#rules.callsOf(client);
  }

  /** A client that crashes before its first call is like one that makes it later, and one that is done loses nothing. */
  #canCrashMatter(client: ClientState): boolean {
    return !client.isDown && client.calls.length > 0 && (!isIdle(client) || this.#callsOf(client).length > 0);
  }

  #serviceOf({ service }: AddressedRequest): Service {
    return this.#rules.services.all[service]!.service;
  }

  #effectOf(
    { services, now }: ClientSystemState,
    request: AddressedRequest,
    keepsEarlier: boolean,
  ): ServedRequest | null {
    return this.#rules.services.serve(services[request.service]!, request, { now: now ?? 0, keepsEarlier });
  }

  #readyRequests(state: ClientSystemState, keepsEarlier: boolean): ReadyRequest[] {
    const ready: ReadyRequest[] = [];
    for (const [client, { requests }] of state.clients.entries())
      for (const request of requests) {
        const served = request.reply ? null : this.#effectOf(state, request, keepsEarlier);
        if (served !== null) ready.push({ client, request, served });
      }
    return ready;
  }

  /** The requests that wait at their service, as a watch does. */
  #waitingRequests(state: ClientSystemState): Omit<ReadyRequest, "served">[] {
    return state.clients.flatMap(({ requests }, client) =>
      requests.flatMap((request) =>
        request.reply || this.#effectOf(state, request, false) ? [] : { client, request },
      ),
    );
  }

  /** The other requests: they or their replies are on their way. */
  #busyRequests(state: ClientSystemState): OpenRequest[] {
    return state.clients.flatMap(({ requests }) =>
      requests.filter((one) => one.reply || this.#effectOf(state, one, false)),
    );
  }

  /** The request is served and answered at once. Where a later reply could make a difference, it may also stay on its way. */
  #serve(before: ClientSystemState, { client, request, served }: ReadyRequest): ClientStep[] {
    const { reply } = served;
    const own = before.clients[client]!;
    const isBack = own.outage?.service === request.service;
    const { outage: _over, ...recovered } = own;
    const state = withClient(withEffect(before, request, served), client, isBack ? recovered : own);
    const input = { kind: "reply", id: request.id, reply } as const;
    const step = { kind: "serve", client, request, reply } as const;
    const answered = { ...step, after: this.#give(state, client, input) };
    if (!this.#canDelayMatter(state, client, input)) return [answered];
    const waiting = state.clients[client]!;
    const requests = waiting.requests.map((one) => (one.id === request.id ? { ...one, reply } : one));
    return [answered, { ...step, isHeld: true, after: withClient(state, client, { ...waiting, requests }) }];
  }

  /**
   * If a client waits for nothing else and only sends its next request, then delaying that request has the same effect as delaying the
   * reply. If it only ends its call, only a property that looks at calls can tell.
   */
  #canDelayMatter({ clients, now }: ClientSystemState, client: number, input: ClientInput): boolean {
    const before = clients[client]!;
    if (before.requests.length > 1 || before.timers.length > 0) return true;
    const { onlySends, ended, readsClock, after } = this.#rules.reactions.to(before, input, now);
    if (onlySends) return false;
    return !ended || this.#rules.seesEnds || readsClock || !isIdle(after);
  }

  #readStale(
    state: ClientSystemState,
    { client, request }: ReadyRequest,
    keepsEarlier: boolean,
  ): ClientStep[] {
    const replies = this.#rules.services.staleReplies(
      state.services[request.service]!,
      request,
      state.now ?? 0,
    );
    const services = keepsEarlier
      ? state.services
      : state.services.map(({ current }) => ({ current, earlier: [] }));
    return replies.map((reply) => {
      const after = this.#give({ ...state, services }, client, { kind: "reply", id: request.id, reply });
      return { kind: "stale", client, request, reply, after };
    });
  }

  #failuresOf(request: AddressedRequest): FailureKind[] {
    const possible = this.#serviceOf(request).failures ?? FAILURE_KINDS;
    const chosen = possible.filter((how) => this.#rules.failures.includes(how));
    return chosen.length > 0 ? chosen : [possible[0]!];
  }

  /** An SDK that tries again forgets how the attempt has failed. So of the failures that it hides from the client, one is enough. */
  #distinctFailuresOf(
    { clients, now }: ClientSystemState,
    { client, request }: Omit<ReadyRequest, "served">,
  ): FailureKind[] {
    const all = this.#failuresOf(request);
    const hidden = all.filter(
      (how) => this.#rules.reactions.to(clients[client]!, this.#failure(request, how), now).onlyRetries,
    );
    const repeated = hidden.slice(1);
    return all.filter((how) => !repeated.includes(how));
  }

  /** The client learns in each possible way that its request has failed.  @param state has what becomes of the request */
  #fail(
    kind: ClientStepKind,
    state: ClientSystemState,
    one: Omit<ReadyRequest, "served"> & Partial<ReadyRequest>,
  ): ClientStep[] {
    const { client, request, served } = one;
    const step = { kind, client, request, ...(kind === "lost" && { reply: request.reply ?? served!.reply }) };
    const steps = this.#distinctFailuresOf(state, one).map(
      (how): ClientStep => ({ ...step, how, after: this.#give(state, client, this.#failure(request, how)) }),
    );
    // The retry of a write that has had its effect meets no conflict: it changes nothing.
    const service = this.#serviceOf(request);
    const canConflict = served?.changesState || service.isReadOnly?.(request.request);
    const reply = kind === "fails" && canConflict ? service.conflictReply?.(request.request) : undefined;
    if (reply === undefined) return steps;
    return [
      ...steps,
      {
        ...step,
        how: "conflict",
        reply,
        after: this.#give(state, client, { kind: "reply", id: request.id, reply }),
      },
    ];
  }

  /** An outage lasts until one of the client's requests to that service is served. Until then, any of them may fail as the first did. */
  #failInOutage(
    kind: "outage" | "unreachable",
    state: ClientSystemState,
    { client, request }: ReadyRequest,
  ): ClientStep[] {
    const own = state.clients[client]!;
    const { service } = request;
    const lasting = own.outage?.service === service ? [own.outage.how] : [];
    return (kind === "outage" ? this.#failuresOf(request) : lasting).map((how) => {
      const cutOff =
        kind === "outage" ? withClient(state, client, { ...own, outage: { service, how } }) : state;
      return { kind, client, request, how, after: this.#give(cutOff, client, this.#failure(request, how)) };
    });
  }

  #failure(open: OpenRequest, how: FailureKind): ClientInput {
    const { id, request } = open;
    return how === "error"
      ? { kind: "reply", id, reply: this.#serviceOf(open).errorReply(request) }
      : { kind: how, id };
  }

  #withLate(state: ClientSystemState, requests: readonly AddressedRequest[]): ClientSystemState {
    const writes = requests.flatMap(({ service, request }) =>
      this.#serviceOf({ service, request }).isReadOnly?.(request) ? [] : { service, request },
    );
    return writes.length === 0 ? state : { ...state, late: sortedByJson([...state.late, ...writes]) };
  }

  /** Whether somebody waits for a time. A weak timer or an expiring lease counts only while a client has more to do. */
  #needsTime({ clients, services }: ClientSystemState): boolean {
    const timers = clients.flatMap((client) => client.timers);
    if (timers.some(({ isWeak }) => !isWeak)) return true;
    const isWaiting = (one: ClientState): boolean =>
      pendingCallOf(one) !== undefined || one.requests.length > 0 || this.#callsOf(one).length > 0;
    return clients.some(isWaiting) && (timers.length > 0 || this.#nextChangesOf(services).length > 0);
  }

  #nextChangesOf(services: ClientSystemState["services"]): number[] {
    return this.#rules.services.all.flatMap(
      ({ service }, i) => service.nextChangeIn?.(services[i]!.current) ?? [],
    );
  }

  /** Time passes up to the next timer. The fault `slow` lets it do so at any moment, or holds everybody up for long. */
  #passTime(kind: "wait" | "slow", state: ClientSystemState): ClientStep[] {
    const changes = this.#nextChangesOf(state.services);
    const needsTime = this.#needsTime(state);
    if (!needsTime && (kind === "wait" || state.now === null || this.isEnd(state))) return [];
    const busy = this.#busyRequests(state);
    const next = needsTime ? nextTimeToPass(state, busy, changes) : undefined;
    const canTell = state.now !== null || changes.length > 0;
    const spans = [
      ...(next?.isFree === (kind === "wait") ? [next.milliseconds] : []),
      ...(kind === "slow" && canTell ? [this.#rules.slowMilliseconds] : []),
    ];
    return spans.map((milliseconds) => {
      const after = stateAfterTime(state, milliseconds, {
        services: this.#rules.services,
        aging: kind === "wait" ? busy : [],
      });
      return { kind, milliseconds, after };
    });
  }

  /** The state after a client has got an input. */
  #give(state: ClientSystemState, client: number, input: ClientInput): ClientSystemState {
    const { after, abandoned, readsClock } = this.#rules.reactions.to(
      state.clients[client]!,
      input,
      state.now,
    );
    const next = this.#withLate(this.#replace(state, client, after), abandoned);
    return readsClock && next.now === null ? { ...next, now: 0 } : next;
  }

  #replace(state: ClientSystemState, client: number, after: ClientState): ClientSystemState {
    const seen = this.#rules.observer?.after(state.seen, state.clients[client]!, after) ?? state.seen;
    return { ...state, clients: state.clients.with(client, after), seen };
  }
}

/** The requests that have been served, and whose replies are on their way. */
const requestsWithReplies = ({ clients }: ClientSystemState): Omit<ReadyRequest, "served">[] =>
  clients.flatMap(({ requests }, client) =>
    requests.flatMap((request) => (request.reply ? { client, request } : [])),
  );

/** Whether a client does nothing at present. */
const isIdle = (client: ClientState): boolean =>
  pendingCallOf(client) === undefined && client.requests.length + client.timers.length === 0;

const withClient = (state: ClientSystemState, client: number, after: ClientState): ClientSystemState =>
  after === state.clients[client] ? state : { ...state, clients: state.clients.with(client, after) };

const withEffect = (
  state: ClientSystemState,
  { service }: AddressedRequest,
  { after, readsClock }: ServedRequest,
): ClientSystemState => ({
  ...state,
  services: state.services.with(service, after),
  now: state.now ?? (readsClock ? 0 : null),
});
