/** Tracks whether the clients' calls remain linearizable with respect to a specification. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import {
  clientRoleHash,
  initialLinearizations,
  type LinearizationCandidates,
  linearizationsAfterAbandon,
  linearizationsAfterCall,
  linearizationsAfterFailure,
  linearizationsAfterReturn,
  possibleResults,
  renameClients,
} from "../../../specifications/history/linearizability/possibilities.ts";
import type { SequentialObject } from "../../../specifications/history/operations/sequential-object.ts";
import type { Value as HistoryValue } from "../../../specifications/history/operations/value.ts";
import type { CompiledAdo } from "../compile/flow.ts";
import { printFieldValues } from "../compile/print-state.ts";
import { adoAsSequentialObject, encodeSpecificationCall } from "../compile/specification.ts";
import { isAborted, isFail, printValue, type Value } from "../compile/values.ts";
import type { CallBeginOrEndEvent } from "./attempts.ts";
import type { ClientState } from "./client.ts";

/** The states of the specification that explain the calls so far, or a message if none does. */
export type CallObserverState = LinearizationCandidates<readonly Value[]> | string;

/** The parts of a state that a claim reads besides the objects. Each is replaced as a whole. */
export interface StateReadByClaim {
  readonly clients: { [name: string]: ClientState };
  seen?: CallObserverState;
}

/** Compares the clients' calls with a specification. It ignores procedures that the specification has no method for. */
export class LinearizabilityObserver {
  readonly first: CallObserverState;
  readonly #ado: CompiledAdo;
  readonly #object: SequentialObject<readonly Value[]>;
  /** The interned events, by their JSON and by the identity of equal events. */
  readonly #events = new Map<string | CallBeginOrEndEvent, CallBeginOrEndEvent>();
  readonly #after = new Map<CallObserverState, Map<CallBeginOrEndEvent | number, CallObserverState>>();
  #lastEvent: CallBeginOrEndEvent | undefined;

  constructor(ado: CompiledAdo) {
    this.#ado = ado;
    this.#object = adoAsSequentialObject(ado);
    this.first = initialLinearizations(ado.initialStates);
  }

  sees({ procedure }: CallBeginOrEndEvent): boolean {
    return this.#ado.methods.has(procedure);
  }

  /** The interned event that equals `event`; `undefined` if the observer ignores it. */
  intern(event: CallBeginOrEndEvent): CallBeginOrEndEvent | undefined {
    return this.#ado.methods.has(event.procedure)
      ? getOrCreate(this.#events, event, () => getOrCreate(this.#events, JSON.stringify(event), () => event))
      : undefined;
  }

  /** Records the event of the current step. States hold no history, so `explain-calls.ts` replays a trace and collects these events. */
  recordEvent(event: CallBeginOrEndEvent | undefined): void {
    this.#lastEvent = event;
  }

  get lastEvent(): CallBeginOrEndEvent | undefined {
    return this.#lastEvent;
  }

  /** Empties the caches. */
  forget(): void {
    this.#events.clear();
    this.#after.clear();
  }

  /** The observer's state after an event. The result is cached by the event's identity. */
  after(seen: CallObserverState, event: CallBeginOrEndEvent): CallObserverState {
    return this.#memo(seen, event, (known) => this.#observe(known, event));
  }

  /** The observer's state after a client crashes, during a call or between two. */
  crashed(seen: CallObserverState, me: number): CallObserverState {
    return this.#memo(seen, me, (known) => linearizationsAfterAbandon(known, this.#object, me));
  }

  /** The observer's state with client c renamed to `nameOf(c)`. No argument, answer or state may name a client. */
  renamed(seen: CallObserverState, nameOf: (client: number) => number): CallObserverState {
    if (typeof seen === "string")
      return seen.replace(/^c(\d+)/, (_, client: string) => `c${nameOf(Number(client))}`);
    return renameClients(seen, nameOf);
  }

  /** A hash of a client's role in the observer's state, independent of client numbers. */
  signOf(seen: CallObserverState, client: number): number {
    return typeof seen === "string" ? Number(seen.startsWith(`c${client}'`)) : clientRoleHash(seen, client);
  }

  print(seen: CallObserverState): string {
    if (typeof seen === "string") return seen;
    const states = new Set(seen.map(({ state }) => printFieldValues(this.#ado.fields, state)));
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
    seen: CallObserverState,
    key: CallBeginOrEndEvent | number,
    compute: (seen: Exclude<CallObserverState, string>) => CallObserverState,
  ): CallObserverState {
    if (typeof seen === "string") return seen;
    const known = getOrCreate(
      this.#after,
      seen,
      () => new Map<CallBeginOrEndEvent | number, CallObserverState>(),
    );
    return getOrCreate(known, key, () => compute(seen));
  }

  #observe(
    before: Exclude<CallObserverState, string>,
    { me, call, procedure, began, ended }: CallBeginOrEndEvent,
  ): CallObserverState {
    let seen = before;
    if (began !== undefined)
      seen = linearizationsAfterCall(
        seen,
        me,
        encodeSpecificationCall(this.#ado, procedure, began, { me, call }),
      );
    if (ended === undefined) return seen;
    if (isAborted(ended)) {
      const without = linearizationsAfterFailure(seen, this.#object, me);
      return without.length > 0 ? without : `c${me}'s ${procedure} aborted, although its effect was seen`;
    }
    if (isFail(ended)) return linearizationsAfterAbandon(seen, this.#object, me);
    const result = ended as unknown as HistoryValue;
    const after = linearizationsAfterReturn(seen, this.#object, me, result);
    if (after.length > 0) return after;
    const possible = possibleResults(seen, this.#object, me).map((value) =>
      callResultText(value as unknown as Value),
    );
    return `c${me}'s ${procedure} answered ${callResultText(ended)}, where ${this.#ado.name} explains only ${possible.sort().join(" or ")}`;
  }
}

export function callResultText(value: Value): string {
  return Array.isArray(value) && value.length === 0 ? "nothing" : printValue(value);
}
