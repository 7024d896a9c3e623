/** Decides whether calls can still end once faults stop. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { foreignCodeCallHooks } from "../../../modelling/model/foreign-code.ts";
import type { ClientStep, ClientStepGenerator } from "./client-steps.ts";
import { type ClientSystemState, isCutOff, pendingCallOf, type ValueNumbers } from "./state.ts";

/** Other clients may begin calls too, since one of these may release a lock. */
const STEPS_WITHOUT_FAULTS = ["serve", "reply", "timer", "wait", "call", "arrive"] as const;

export class CallProgressSearch {
  readonly #steps: ClientStepGenerator;
  readonly #numbers: ValueNumbers;
  /** By client and state, whether the call that the client is in can end. */
  readonly #known = new Map<number, Map<string, boolean>>();

  constructor(steps: ClientStepGenerator, numbers: ValueNumbers) {
    this.#steps = steps;
    this.#numbers = numbers;
  }

  /**
   * Whether some run without faults ends the call of a client, by a result or an exception. A run that the bound `requests` cuts off
   * might do so, and counts. The search is depth-first and tries the client's own steps first, so it seldom has to turn back.
   */
  canEnd(first: ClientSystemState, client: number): boolean {
    const known = getOrCreate(this.#known, client, () => new Map<string, boolean>());
    const visited = new Set<string>();
    const path = [{ key: "", next: [first].values() as Iterator<ClientSystemState> }];
    while (path.length > 0) {
      const { done, value: state } = path.at(-1)!.next.next();
      if (done) {
        path.pop();
        continue;
      }
      const isOver = isCutOff(state) || pendingCallOf(state.clients[client]!) === undefined;
      const key = isOver ? "" : this.#keyOf(state);
      if (isOver || known.get(key)) {
        for (const one of path) known.set(one.key, true);
        return true;
      }
      if (known.has(key) || visited.has(key)) continue;
      visited.add(key);
      foreignCodeCallHooks.onReturn();
      path.push({ key, next: this.#successorsOf(state, client) });
    }
    for (const key of visited) known.set(key, false);
    return false;
  }

  /** The observer has no say in what can happen. */
  #keyOf(state: ClientSystemState): string {
    return this.#numbers.keyOf({ ...state, seen: "" });
  }

  *#successorsOf(state: ClientSystemState, client: number): Generator<ClientSystemState> {
    const others: ClientStep[] = [];
    for (const kind of STEPS_WITHOUT_FAULTS)
      for (const step of this.#steps.of(kind, state))
        if (step.client === client) yield step.after;
        else others.push(step);
    for (const { after } of others) yield after;
  }
}
