/** Tracks whether the clients' calls remain linearizable with respect to a specification. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import {
  afterAbandonment,
  afterInvocation,
  afterReturn,
  afterWithdrawal,
  clientRoleHash,
  type Possibilities,
  possibilitiesOf,
  possibleResults,
  renameClients,
} from "../../../specifications/history/linearizability/possibilities.ts";
import type { SequentialObject } from "../../../specifications/history/operations/sequential-object.ts";
import type { Value as HistoryValue } from "../../../specifications/history/operations/value.ts";
import type { CompiledAdo } from "../compile/flow.ts";
import { printState } from "../compile/print-state.ts";
import { callOf, specificationOf } from "../compile/specification.ts";
import { isAborted, isFail, printValue, type Value } from "../compile/values.ts";
import type { CallEvent } from "./attempts.ts";
import type { ClientState } from "./client.ts";

/** The states of the specification that explain the calls so far, or a message if none does. */
export type ObserverState = Possibilities<readonly Value[]> | string;

/** The parts of a state that a claim reads besides the objects. Each is replaced as a whole. */
export interface ClaimState {
  readonly clients: { [name: string]: ClientState };
  seen?: ObserverState;
}

/** Compares the clients' calls with a specification. It ignores procedures that the specification has no method for. */
export class CallObserver {
  readonly first: ObserverState;
  readonly #ado: CompiledAdo;
  readonly #object: SequentialObject<readonly Value[]>;
  /** The interned events, by their JSON and by the identity of equal events. */
  readonly #events = new Map<string | CallEvent, CallEvent>();
  readonly #after = new Map<ObserverState, Map<CallEvent | number, ObserverState>>();
  #lastEvent: CallEvent | undefined;

  constructor(ado: CompiledAdo) {
    this.#ado = ado;
    this.#object = specificationOf(ado);
    this.first = possibilitiesOf(ado.initialStates);
  }

  sees({ procedure }: CallEvent): boolean {
    return this.#ado.methods.has(procedure);
  }

  /** The interned event that equals `event`; `undefined` if the observer ignores it. */
  intern(event: CallEvent): CallEvent | undefined {
    return this.#ado.methods.has(event.procedure)
      ? getOrCreate(this.#events, event, () => getOrCreate(this.#events, JSON.stringify(event), () => event))
      : undefined;
  }

  /** Records the event of the current step. States hold no history, so `explain-calls.ts` replays a trace and collects these events. */
  recordEvent(event: CallEvent | undefined): void {
    this.#lastEvent = event;
  }

  get lastEvent(): CallEvent | undefined {
    return this.#lastEvent;
  }

  /** Empties the caches. */
  forget(): void {
    this.#events.clear();
    this.#after.clear();
  }

  /** The observer's state after an event. The result is cached by the event's identity. */
  after(seen: ObserverState, event: CallEvent): ObserverState {
    return this.#memo(seen, event, (known) => this.#observe(known, event));
  }

  /** The observer's state after a client crashes, during a call or between two. */
  crashed(seen: ObserverState, me: number): ObserverState {
    return this.#memo(seen, me, (known) => afterAbandonment(known, this.#object, me));
  }

  /** The observer's state with client c renamed to `nameOf(c)`. No argument, answer or state may name a client. */
  renamed(seen: ObserverState, nameOf: (client: number) => number): ObserverState {
    if (typeof seen === "string")
      return seen.replace(/^c(\d+)/, (_, client: string) => `c${nameOf(Number(client))}`);
    return renameClients(seen, nameOf);
  }

  /** A hash of a client's role in the observer's state, independent of client numbers. */
  signOf(seen: ObserverState, client: number): number {
    return typeof seen === "string" ? Number(seen.startsWith(`c${client}'`)) : clientRoleHash(seen, client);
  }

  print(seen: ObserverState): string {
    if (typeof seen === "string") return seen;
    const states = new Set(seen.map(({ state }) => printState(this.#ado.fields, state)));
    const pending = [
      ...new Set(seen.flatMap(({ waiting }) => waiting.map(([me, { method }]) => `c${me}'s ${method}`))),
    ];
    const late = new Set(seen.flatMap((one) => one.abandoned.map(({ method }) => method)));
    return [
      [...states].join(" or "),
      ...(pending.length > 0 ? [`${pending.join(" and ")} pending`] : []),
      ...(late.size > 0 ? [`${[...late].join(" and ")} given up`] : []),
    ].join("; ");
  }

  #memo(
    seen: ObserverState,
    key: CallEvent | number,
    compute: (seen: Exclude<ObserverState, string>) => ObserverState,
  ): ObserverState {
    if (typeof seen === "string") return seen;
    const known = getOrCreate(this.#after, seen, () => new Map<CallEvent | number, ObserverState>());
    return getOrCreate(known, key, () => compute(seen));
  }

  #observe(
    before: Exclude<ObserverState, string>,
    { me, call, procedure, began, ended }: CallEvent,
  ): ObserverState {
    let seen = before;
    if (began !== undefined)
      seen = afterInvocation(seen, me, callOf(this.#ado, procedure, began, { me, call }));
    if (ended === undefined) return seen;
    if (isAborted(ended)) {
      const without = afterWithdrawal(seen, this.#object, me);
      return without.length > 0 ? without : `c${me}'s ${procedure} aborted, although its effect was seen`;
    }
    if (isFail(ended)) return afterAbandonment(seen, this.#object, me);
    const result = ended as unknown as HistoryValue;
    const after = afterReturn(seen, this.#object, me, result);
    if (after.length > 0) return after;
    const possible = possibleResults(seen, this.#object, me).map((value) =>
      answerText(value as unknown as Value),
    );
    return `c${me}'s ${procedure} answered ${answerText(ended)}, where ${this.#ado.name} explains only ${possible.sort().join(" or ")}`;
  }
}

export function answerText(value: Value): string {
  return Array.isArray(value) && value.length === 0 ? "nothing" : printValue(value);
}
