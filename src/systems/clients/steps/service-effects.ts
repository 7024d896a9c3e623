/** What requests and time do to services. The results are remembered, since the same few recur. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { thrownText } from "../../../modelling/model/thrown.ts";
import { toPlainJsonValue } from "../../../modelling/schema/plain/json.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { CLOCK_START_MILLISECONDS } from "../../nodes/hosts/epoch.ts";
import { HostError } from "../../nodes/hosts/host.ts";
import {
  type Service,
  type ServiceReply,
  type ServiceRequest,
  UnsupportedRequestError,
} from "../services/service.ts";
import { type AddressedRequest, type ServiceState, sortedByJson, type ValueNumbers } from "./state.ts";

export interface NamedService {
  readonly name: string;
  readonly service: Service;
}

export interface ServedRequest {
  readonly after: ServiceState;
  readonly reply: ServiceReply;
  readonly readsClock: boolean;
  readonly changesState: boolean;
}

/** What the effect of a request depends on, besides the state of its service. */
export interface ServingCircumstances {
  readonly now: number;
  /** Whether a later read may be stale. */
  readonly keepsEarlier: boolean;
}

export class ServiceEffects {
  readonly all: readonly NamedService[];
  readonly #numbers: ValueNumbers;
  readonly #served = new Map<string, ServedRequest | null>();
  readonly #later = new Map<string, ServiceState>();

  constructor(all: readonly NamedService[], numbers: ValueNumbers) {
    this.all = all;
    this.#numbers = numbers;
  }

  /** A client's request with the service that it is for.  @throws HostError if there is none */
  address(request: ServiceRequest, caller: number): AddressedRequest {
    const index = this.all.findIndex(({ name, service }) => service.accepts(request, name));
    if (index >= 0) {
      const isSigned = request.kind === "call" && this.all[index]!.service.needsCaller?.(request);
      return { service: index, request: isSigned ? { ...request, caller } : request };
    }
    const names = this.all.map(({ name }) => name).join(", ");
    const what =
      request.kind === "http"
        ? `sends ${request.method} ${request.url}`
        : `calls ${request.service}.${request.method}`;
    throw new HostError(
      `a client ${what}, which none of the services takes (${names}): add one for it to \`services\``,
    );
  }

  /** The effect of a request; `null` while it has to wait.  @throws HostError if the service does not model it */
  serve(
    before: ServiceState,
    { service, request }: AddressedRequest,
    { now, keepsEarlier }: ServingCircumstances,
  ): ServedRequest | null {
    const key = `${service} ${this.#numbers.of(before)} ${this.#numbers.of(request)} ${now} ${keepsEarlier}`;
    return getOrCreate(this.#served, key, () => {
      const { name, service: own } = this.all[service]!;
      const copy = structuredClone(before.current);
      let readsClock = false;
      const readClock = (): number => {
        readsClock = true;
        return CLOCK_START_MILLISECONDS + now;
      };
      try {
        const reply = own.serve(copy, request, readClock);
        if (reply === undefined) return null;
        const current = toPlainJsonValue(copy, `the state of ${name}`);
        const after = changedTo(before, current, keepsEarlier && own.mayBeStale !== undefined);
        return { after, reply, readsClock, changesState: after !== before };
      } catch (error) {
        if (error instanceof UnsupportedRequestError) throw new HostError(`${name}: ${error.message}`);
        throw new HostError(
          `the service ${name} throws on ${own.requestText(request)}: ${thrownText(error)}`,
          { cause: error },
        );
      }
    });
  }

  /** The replies that earlier states give to a read which may be stale, and the current state does not. */
  staleReplies(state: ServiceState, read: AddressedRequest, now: number): ServiceReply[] {
    if (state.earlier.length === 0 || !this.all[read.service]!.service.mayBeStale?.(read.request)) return [];
    const replies = [state.current, ...state.earlier].flatMap((current) => {
      try {
        return this.serve({ current, earlier: [] }, read, { now, keepsEarlier: false })?.reply ?? [];
      } catch (error) {
        // The read may name a table that did not exist yet.
        if (error instanceof HostError) return [];
        throw error;
      }
    });
    return [...new Map(replies.map((reply) => [this.#numbers.of(reply), reply])).values()].slice(1);
  }

  afterTime(before: ServiceState, service: number, milliseconds: number): ServiceState {
    const own = this.all[service]!.service;
    if (own.passTime === undefined) return before;
    return getOrCreate(this.#later, `${service} ${this.#numbers.of(before)} ${milliseconds}`, () => {
      const copy = structuredClone(before.current);
      own.passTime!(copy, milliseconds);
      return changedTo(before, copy, before.earlier.length > 0);
    });
  }
}

function changedTo(before: ServiceState, current: unknown, keepsEarlier: boolean): ServiceState {
  if (hasSameJsonText(before.current, current)) return before;
  const earlier = keepsEarlier ? [...before.earlier, before.current] : [];
  return { current, earlier: sortedByJson(earlier.filter((one) => !hasSameJsonText(one, current))) };
}
