/** Tracks whether the calls of clients are linearizable. Its state is not the history, but the ways in which an object explains it. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import {
  initialLinearizations,
  type LinearizationCandidates,
  linearizationsAfterAbandon,
  linearizationsAfterCall,
  linearizationsAfterFailure,
  linearizationsAfterReturn,
  possibleResults,
} from "../../../specifications/history/linearizability/possibilities.ts";
import type { SequentialObject } from "../../../specifications/history/operations/sequential-object.ts";
import { printJson } from "../../nodes/calls/print-json.ts";
import type { Json } from "../../nodes/hosts/host.ts";
import { ABORTED } from "../hosts/client.ts";
import type { ClientState, ClientSystemState, ValueNumbers } from "./state.ts";

type Seen = ClientSystemState["seen"];

export class ClientCallObserver {
  readonly first: Seen;
  readonly #object: SequentialObject<unknown>;
  readonly #numbers: ValueNumbers;
  readonly #known = new Map<string, Seen>();

  constructor(object: SequentialObject<unknown>, numbers: ValueNumbers) {
    this.first = initialLinearizations([object.initial]);
    this.#object = object;
    this.#numbers = numbers;
  }

  /** The observer's state after a step of a client, in which a call may begin, and may end. */
  after(seen: Seen, before: ClientState, after: ClientState): Seen {
    if (typeof seen === "string" || (before.calls === after.calls && !after.isDown)) return seen;
    const key = [seen, before, after].map((part) => this.#numbers.of(part)).join();
    return getOrCreate(this.#known, key, () => this.#observe(seen, before, after));
  }

  #observe(
    earlier: LinearizationCandidates<unknown>,
    before: ClientState,
    { id, calls, isDown }: ClientState,
  ): Seen {
    const call = calls.at(-1);
    const begins = calls.length > before.calls.length;
    if (call === undefined || (!begins && before.calls.at(-1)!.result !== undefined)) return earlier;
    const { operation, args, result } = call;
    const seen = begins ? linearizationsAfterCall(earlier, id, { method: operation, args }) : earlier;
    if (result === undefined && !isDown) return seen;
    if (result === undefined || "error" in result) return linearizationsAfterAbandon(seen, this.#object, id);
    if (result.value === ABORTED) {
      const without = linearizationsAfterFailure(seen, this.#object, id);
      return without.length > 0 ? without : `c${id}'s ${operation} aborted, although its effect was seen`;
    }
    const left = linearizationsAfterReturn(seen, this.#object, id, result.value);
    if (left.length > 0) return left;
    const possible = possibleResults(seen, this.#object, id)
      .map((value) => printJson(value as Json))
      .sort();
    return `c${id}'s ${operation} returned ${printJson(result.value)}; expected ${possible.join(" or ")}`;
  }
}
