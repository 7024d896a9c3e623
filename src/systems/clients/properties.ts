/** The properties of a model of clients: the built-in ones, and the user's tests. */

import { getOrCreate } from "../../base/get-or-create.ts";
import type { Vocabulary } from "../../modelling/model/model.ts";
import type { Answer, Property } from "../../modelling/model/property.ts";
import type { Json } from "../nodes/hosts/host.ts";
import { ABORTED } from "./hosts/client.ts";
import { type ClientOptions, type ClientsView, type ClientView, requireCalls } from "./options.ts";
import type { ClientStepGenerator } from "./steps/client-steps.ts";
import type { CallProgressSearch } from "./steps/progress.ts";
import type { LoneCallRunner, ServicesAndClock } from "./steps/run-alone.ts";
import type { NamedService } from "./steps/service-effects.ts";
import { type ClientCall, type ClientState, type ClientSystemState, pendingCallOf } from "./steps/state.ts";
import { callText } from "./steps/step-text.ts";

export interface ClientPropertyContext<Draft> {
  readonly words: Vocabulary<Draft>;
  read(draft: Draft): ClientSystemState;
  readonly services: readonly NamedService[];
  readonly steps: ClientStepGenerator;
  readonly alone: LoneCallRunner;
  readonly progress: CallProgressSearch;
}

export const hasSucceeded = ({ result }: ClientCall): boolean =>
  result !== undefined && "value" in result && result.value !== ABORTED;

export function clientProperties<Draft>(
  { object, invariants = {}, atEnd = {}, sometimes = {}, without = [] }: ClientOptions,
  { words, read, services, steps, alone, progress }: ClientPropertyContext<Draft>,
): { readonly [name: string]: Property<Draft> } {
  const always = (test: (state: ClientSystemState) => Answer) => words.always((s) => test(read(s)));
  const somewhere = (test: (state: ClientSystemState) => boolean) => words.sometimes((s) => test(read(s)));
  const tester = new UserTestRunner(services, alone);
  const each = (
    tests: typeof invariants,
    make: (test: (state: ClientSystemState) => Answer) => Property<Draft>,
  ) =>
    Object.fromEntries(
      Object.entries(tests).map(([name, test]) => [name, make((state) => tester.answer(test, state))]),
    );
  return {
    "no-trap": always(noClientFails),
    ...(object && { linearizable: always(({ seen }) => typeof seen !== "string" || seen) }),
    ...each(invariants, always),
    ...each(atEnd, (test) => always((state) => !steps.isEnd(state) || test(state))),
    ...(!without.includes("calls-end") && { "calls-end": always((state) => callsCanEnd(state, progress)) }),
    // A history in which every call throws is linearizable, and a run that never ends passes every test of the end.
    succeeds: somewhere(({ clients }) => clients.some(({ calls }) => calls.some(hasSucceeded))),
    ...(Object.keys(atEnd).length > 0 && { ends: somewhere((state) => steps.isEnd(state)) }),
    ...each(sometimes, (test) => somewhere((state) => test(state) === true)),
  };
}

function noClientFails({ clients }: ClientSystemState): Answer {
  const failed = clients.find(({ failure }) => failure !== undefined);
  return failed === undefined || `c${failed.id} failed: ${failed.failure}`;
}

function callsCanEnd(state: ClientSystemState, progress: CallProgressSearch): Answer {
  const stuck = state.clients.find((client, i) => pendingCallOf(client) && !progress.canEnd(state, i));
  return (
    stuck === undefined ||
    `c${stuck.id}'s ${callText(pendingCallOf(stuck)!)} can never end, even without further faults`
  );
}

/** An operation that a test has run throws. */
class FailedRun extends Error {}

/** Gives the user's tests their view of a state. */
class UserTestRunner {
  readonly #services: readonly NamedService[];
  readonly #alone: LoneCallRunner;
  readonly #ofServices = new WeakMap<object, unknown>();
  readonly #ofClients = new WeakMap<ClientState, ClientView>();

  constructor(services: readonly NamedService[], alone: LoneCallRunner) {
    this.#services = services;
    this.#alone = alone;
  }

  answer(test: (view: ClientsView) => Answer, state: ClientSystemState): Answer {
    try {
      const answer: unknown = test(this.#viewOf(state));
      if (typeof answer === "boolean" || typeof answer === "string") return answer;
      const why =
        answer instanceof Promise ? "it cannot be async, and `run` needs no `await`" : `it returns ${answer}`;
      throw new TypeError(`a test must return true, false or a message, but ${why}`);
    } catch (error) {
      if (error instanceof FailedRun) return error.message;
      throw error;
    }
  }

  #viewOf(state: ClientSystemState): ClientsView {
    const views = this.#services.map(({ name, service }, i) => {
      const part = state.services[i]!;
      return [name, getOrCreate(this.#ofServices, part, () => frozen(service.view(part.current)))];
    });
    const clients = state.clients.map((client) =>
      getOrCreate(this.#ofClients, client, () => viewOfClient(client)),
    );
    let surroundings: ServicesAndClock = state;
    let id = clients.length;
    const run = (operation: string, ...args: Json[]): Json => {
      const [call] = requireCalls("run", [[operation, ...args]]);
      const { result, ...after } = this.#alone.run(surroundings, ++id, call!);
      surroundings = after;
      if ("error" in result)
        throw new FailedRun(`a later ${callText({ operation, args })} fails: ${result.error}`);
      return structuredClone(result.value);
    };
    return { services: Object.fromEntries(views), clients, run };
  }
}

const viewOfClient = ({ id, notes, calls, isDown }: ClientState): ClientView =>
  frozen({
    id,
    notes,
    calls: calls.map(({ result, ...call }) => ({ ...call, ...result })),
    isDown: isDown === true,
  });

/** Freezes the lists and objects in a view, which all later tests share. Bytes cannot be frozen. */
function frozen<V>(value: V): V {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
  for (const part of Object.values(value)) frozen(part);
  return Object.freeze(value);
}
