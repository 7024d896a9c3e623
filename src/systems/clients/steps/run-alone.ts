/** Runs an operation of the real code by itself and without faults, for the set-up and for properties. */

import type { CallResult } from "../hosts/client-host.ts";
import { type ClientReactionContext, ClientReactions } from "./client-reactions.ts";
import { ClientStepGenerator, type WorkloadCall } from "./client-steps.ts";
import { type ClientSystemState, newClientState } from "./state.ts";

/** What outlasts a client. */
export type ServicesAndClock = Pick<ClientSystemState, "services" | "now">;

/** A call that is alone has one run, so it can be much longer than those of the workload. */
const MAX_INPUTS = 500;

/** The steps of a run in which requests are served in their order, and time passes when nothing else can happen. */
const ORDER = ["call", "serve", "timer", "wait"] as const;

export class LoneCallRunner {
  readonly #reactions: ClientReactions;
  readonly #rules: ClientReactionContext;

  constructor(rules: ClientReactionContext) {
    this.#rules = rules;
    this.#reactions = new ClientReactions({ ...rules, maxInputs: MAX_INPUTS });
  }

  /** Has a new client with this number make one call. */
  run(
    { services, now }: ServicesAndClock,
    id: number,
    [operation, ...args]: WorkloadCall,
  ): ServicesAndClock & { readonly result: CallResult } {
    const steps = new ClientStepGenerator({
      services: this.#rules.services,
      reactions: this.#reactions,
      observer: undefined,
      callsOf: ({ calls }) => (calls.length === 0 ? [{ kind: "call", operation, args }] : []),
      failures: [],
      slowMilliseconds: 0,
      seesEnds: false,
    });
    let state: ClientSystemState = { clients: [newClientState(id)], services, now, late: [], seen: [] };
    for (let count = 0; count < ORDER.length * MAX_INPUTS; count++) {
      const { calls, failure } = state.clients[0]!;
      const result = failure === undefined ? calls[0]?.result : { error: failure };
      if (result !== undefined) return { services: state.services, now: state.now, result };
      const kind = ORDER.find((one) => steps.of(one, state).length > 0);
      if (kind === undefined) break;
      state = steps.of(kind, state)[0]!.after;
    }
    return { services: state.services, now: state.now, result: { error: "it does not end" } };
  }
}
