/** What an input does to the state of a client. The results are remembered, since the same few recur. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import type { CallResult, ClientInput, ClientOutcome } from "../hosts/client-host.ts";
import type { ClientHistories, HistoryEntry } from "./histories.ts";
import type { ServiceEffects } from "./service-effects.ts";
import type { AddressedRequest, ClientState, ValueNumbers } from "./state.ts";

export interface ClientReaction {
  readonly after: ClientState;
  /** The requests that it gives up before they have been served. */
  readonly abandoned: readonly AddressedRequest[];
  readonly ended: CallResult | undefined;
  readonly readsClock: boolean;
  /** Whether it does nothing but send further requests. Nobody can then tell when it got the input. */
  readonly onlySends: boolean;
  /** Whether all that happens is that its SDK tries the same request again. */
  readonly onlyRetries: boolean;
}

export interface ClientReactionContext {
  readonly histories: ClientHistories;
  readonly services: ServiceEffects;
  readonly numbers: ValueNumbers;
  /** The bound `requests`. */
  readonly maxInputs: number;
}

export class ClientReactions {
  readonly #rules: ClientReactionContext;
  readonly #known = new Map<string, ClientReaction>();

  constructor(rules: ClientReactionContext) {
    this.#rules = rules;
  }

  /** @throws HostError */
  to(client: ClientState, input: ClientInput, now: number | null): ClientReaction {
    const { numbers } = this.#rules;
    const what = input.kind === "call" ? numbers.of(input) : input.id;
    const reply = input.kind === "reply" ? numbers.of(input.reply) : "";
    const key = `${numbers.of(client)} ${input.kind} ${what} ${reply} ${now}`;
    return getOrCreate(this.#known, key, () => this.#react(client, input, now));
  }

  #react(client: ClientState, input: ClientInput, now: number | null): ClientReaction {
    const { histories, maxInputs } = this.#rules;
    // A closed loop has a short history. But if the clock runs, its turns still lead to ever new states.
    const ticks = input.kind === "call" ? 0 : client.ticks + Number(input.kind === "timer" && now !== null);
    if (input.kind !== "call" && (ticks > maxInputs || this.#inputsSinceCall(client) >= maxInputs))
      return {
        after: { ...client, cutAt: input.id },
        abandoned: [],
        ended: undefined,
        readsClock: false,
        onlySends: true,
        onlyRetries: false,
      };
    const entry = this.#entryAfter(client, input, now ?? 0);
    const { closed = [], requests, timers, ended, notes = {}, readsClock = false, failure } = entry.outcome;
    const isLeft = ({ id }: { readonly id: number }): boolean => input.kind === "call" || id !== input.id;
    const others = {
      ...client,
      requests: client.requests.filter(isLeft),
      timers: client.timers.filter(isLeft),
    };
    const calls =
      input.kind === "call"
        ? [...client.calls, { operation: input.operation, args: input.args }]
        : client.calls;
    const history = histories.continuationOf(entry);
    const after: ClientState =
      failure === undefined
        ? {
            ...client,
            history,
            calls: ended ? calls.with(-1, { ...calls.at(-1)!, result: ended }) : calls,
            ...this.#waitsAfter(others, entry.outcome),
            notes,
            ticks: ended ? 0 : ticks,
          }
        : { ...stoppedClient(client), calls, failure };
    const onlySends =
      !(timers || ended || readsClock || failure) &&
      closed.length === 0 &&
      hasSameJsonText(notes, client.notes);
    return {
      after,
      abandoned: others.requests.flatMap(({ id, service, request, reply }) =>
        closed.includes(id) && !reply ? { service, request } : [],
      ),
      ended,
      readsClock,
      onlySends,
      onlyRetries: onlySends && requests?.length === 1 && requests[0]!.isRetry === true,
    };
  }

  /**
   * A client cannot tell the reply to an unnoticed retry from a reply to the first attempt, so both lead to one history. That does not hold
   * for a reply which the SDK answers with another retry, since it counts those.
   */
  #entryAfter({ history }: ClientState, input: ClientInput, now: number): HistoryEntry {
    const { histories } = this.#rules;
    const shorter = input.kind === "reply" ? histories.withoutUnnoticedRetries(history, input.id) : history;
    const entry = histories.after(shorter, input, now);
    return entry.outcome.isUnnoticed ? histories.after(history, input, now) : entry;
  }

  #inputsSinceCall({ history }: ClientState): number {
    const entries = this.#rules.histories.entriesOf(history);
    return entries.length - 1 - entries.findLastIndex(({ input }) => input.kind === "call");
  }

  #waitsAfter(
    client: ClientState,
    { closed = [], requests = [], timers = [] }: ClientOutcome,
  ): Pick<ClientState, "requests" | "timers"> {
    const isOpen = ({ id }: { readonly id: number }): boolean => !closed.includes(id);
    const sent = requests.map((one) => ({
      ...one,
      ...this.#rules.services.address(one.request, client.id),
      age: 0,
    }));
    const started = timers.map((timer) => ({ ...timer, left: timer.delay }));
    return {
      requests: [...client.requests.filter(isOpen), ...sent],
      timers: [...client.timers.filter(isOpen), ...started].sort((a, b) => a.left - b.left),
    };
  }
}

/** A client that does nothing more. Its history no longer matters, but properties still see its calls and notes. */
export const stoppedClient = ({ id, calls, notes }: ClientState): ClientState => ({
  id,
  history: "",
  calls,
  requests: [],
  timers: [],
  notes,
  ticks: 0,
  isDown: true,
});
