/** The state of a system of clients and services, as plain data that is never changed. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { LinearizationCandidates } from "../../../specifications/history/linearizability/possibilities.ts";
import type { Json } from "../../nodes/hosts/host.ts";
import type { CallResult } from "../hosts/client-host.ts";
import type { FailureKind, ServiceReply, ServiceRequest } from "../services/service.ts";
import { emptyHistoryOf } from "./histories.ts";

export interface ClientSystemState {
  readonly clients: readonly ClientState[];
  readonly services: readonly ServiceState[];
  /** The requests whose clients no longer wait for them, and that can still arrive. They are sorted. */
  readonly late: readonly AddressedRequest[];
  /** Milliseconds. The clock stands still at `null` until a client or a service reads it, which keeps more states equal. */
  readonly now: number | null;
  /** The ways in which the model's object explains the calls so far, or why none does. Empty without an object. */
  readonly seen: LinearizationCandidates<unknown> | string;
}

export interface ClientState {
  readonly id: number;
  /** The name of its history. */
  readonly history: string;
  readonly calls: readonly ClientCall[];
  readonly requests: readonly OpenRequest[];
  /** The earliest comes first. */
  readonly timers: readonly PendingTimer[];
  readonly notes: { readonly [name: string]: Json };
  /** How many of its timers have fired since its latest call began, while the clock was running. */
  readonly ticks: number;
  /** The service that it cannot reach at present, and how its requests fail. */
  readonly outage?: { readonly service: number; readonly how: FailureKind } | undefined;
  /** Set once it has crashed or failed. */
  readonly isDown?: true;
  readonly failure?: string;
  /** Set once it has exceeded the bound `requests`, by a request or timer with this id. No run goes on from there. */
  readonly cutAt?: number;
}

export interface ClientCall {
  readonly operation: string;
  readonly args: readonly Json[];
  /** Absent while the call is under way. */
  readonly result?: CallResult;
}

export interface AddressedRequest {
  /** An index into the services. */
  readonly service: number;
  readonly request: ServiceRequest;
}

export interface OpenRequest extends AddressedRequest {
  readonly id: number;
  readonly isRetry?: true;
  /** The milliseconds by which other clients' sleeps have overtaken it. */
  readonly age: number;
  /** Set once it has been served, while the reply is on its way. */
  readonly reply?: ServiceReply;
}

export interface PendingTimer {
  readonly id: number;
  readonly delay: number;
  /** The milliseconds until it is due. */
  readonly left: number;
  readonly isWeak?: true;
}

export interface ServiceState {
  readonly current: unknown;
  /** The states that it has had before, sorted. They are kept only while a read can still be stale. */
  readonly earlier: readonly unknown[];
}

export const newClientState = (id: number): ClientState => ({
  id,
  history: emptyHistoryOf(id),
  calls: [],
  requests: [],
  timers: [],
  notes: {},
  ticks: 0,
});

/** The call that a client is in, if any. */
export function pendingCallOf({ calls, isDown }: ClientState): ClientCall | undefined {
  const last = calls.at(-1);
  return isDown || last?.result !== undefined ? undefined : last;
}

export const isCutOff = ({ clients }: ClientSystemState): boolean =>
  clients.some(({ cutAt }) => cutAt !== undefined);

/** The values in the order of their JSON. */
export const sortedByJson = <V>(values: readonly V[]): V[] =>
  values
    .map((value) => [JSON.stringify(value), value] as const)
    .sort(([a], [b]) => Number(a > b) - Number(a < b))
    .map(([, value]) => value);

/** Numbers plain values by their JSON. That is quick for an object that it has seen before, so the numbers serve as keys of caches. */
export class ValueNumbers {
  readonly #byObject = new WeakMap<object, number>();
  readonly #byText = new Map<string, number>();

  of(value: object | string): number {
    const byText = (): number => getOrCreate(this.#byText, JSON.stringify(value), () => this.#byText.size);
    return typeof value === "string" ? byText() : getOrCreate(this.#byObject, value, byText);
  }

  /** A text that is equal for equal states. */
  keyOf({ clients, services, late, now, seen }: ClientSystemState): string {
    return `${[...clients, ...services, late, seen].map((part) => this.of(part))} ${now}`;
  }
}
