/** Builds a history incrementally from calls and their outcomes. */

import type { History, Operation } from "./history.ts";
import type { Value } from "./value.ts";

/** A history that stands in a text. */
export interface HistoryWithTextOffsets {
  readonly history: History;
  /** By position in the history, where that event begins in the text. */
  readonly offsets: readonly number[];
  /** The calls that certainly did not take effect. */
  readonly failed: readonly FailedCall[];
}

/** What a client calls. */
export interface ClientCall {
  readonly client: string;
  readonly instance?: string;
  readonly method: string;
  readonly args: readonly Value[];
}

/** A call that certainly did not take effect, and never will. */
export interface FailedCall extends ClientCall {
  /** Position of the invocation. */
  readonly invoked: number;
}

/** Makes a history from its events, told in their order. */
export class HistoryRecorder {
  readonly #operations: Operation[] = [];
  readonly #failed: FailedCall[] = [];
  readonly #inFlight = new Map<string, ClientCall & { invoked: number }>();
  #position = 0;

  /** The call of `client` that has not ended. */
  inFlight(client: string): ClientCall | undefined {
    return this.#inFlight.get(client);
  }

  /** @throws RangeError if the client has an operation in flight */
  invoke(call: ClientCall): void {
    const invoked = this.#position++;
    const previous = this.#inFlight.get(call.client);
    if (previous !== undefined) {
      throw new RangeError(
        `client ${call.client} has two operations in flight: it called ${call.method} at ${invoked}, ` +
          `while ${previous.method}, called at ${previous.invoked}, had not returned`,
      );
    }
    this.#inFlight.set(call.client, { ...call, invoked });
  }

  /** The client's operation returned `result`. */
  complete(client: string, result: Value): void {
    const call = this.#end(client);
    this.#operations.push({ kind: "complete", ...call, returned: this.#position++, result });
  }

  /** The client stopped waiting: its operation may take effect now, later or never. */
  abandon(client: string): void {
    const call = this.#end(client);
    this.#operations.push({ kind: "pending", ...call, abandoned: this.#position++ });
  }

  /** The client's operation is known not to have taken effect, and never will. */
  cancel(client: string): void {
    this.#failed.push(this.#end(client));
    this.#position++;
  }

  /** The history so far, by invocation; operations in flight are pending. */
  history(): History {
    const inFlight = [...this.#inFlight.values()].map((call): Operation => ({ kind: "pending", ...call }));
    return [...this.#operations, ...inFlight].sort((a, b) => a.invoked - b.invoked);
  }

  /** The calls that were cancelled so far, in the order in which they ended. */
  failed(): readonly FailedCall[] {
    return this.#failed;
  }

  #end(client: string): ClientCall & { invoked: number } {
    const call = this.#inFlight.get(client);
    if (call === undefined)
      throw new RangeError(`client ${client} has no operation in flight at ${this.#position}`);
    this.#inFlight.delete(client);
    return call;
  }
}
