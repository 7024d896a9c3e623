/** A cluster after its last fault: the nodes that are up get all messages in order, and finish all jobs. */

import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { firstPendingInput } from "../calls/open-inputs.ts";
import type { AddressedInput, LocalState } from "../calls/values.ts";
import type { RecoveryCallCache, RecoveryNodeState } from "./trial-nodes.ts";

/** So many inputs for each node may follow from one timer or request. The others wait, for some nodes never fall silent. */
const MAX_FOLLOWING = 100;

/** Where a recovery begins. */
export interface RecoveryStartState {
  /** By node; `undefined` if it is down for good. */
  readonly nodes: readonly (RecoveryNodeState | undefined)[];
  /** The messages under way; `undefined` if they are lost. */
  readonly messages: readonly AddressedInput[] | undefined;
}

export interface InputAtNode {
  readonly at: number;
  readonly input: AddressedInput;
}

export class FaultFreeCluster {
  readonly up: readonly number[];
  /** The nodes that have heard a leader of their term: its message has changed them, or they have answered it. */
  readonly led = new Set<number>();
  /** The nodes that have got a message from a leader of their term, whatever they have done with it. */
  readonly reached = new Set<number>();
  /** The leaders that have lost their office, in order, each with the input at which it did. */
  readonly deposed: (InputAtNode & { readonly term: number })[] = [];
  readonly answered = new Set<number>();
  /** A node that has failed. No input is given after that. */
  failed: number | undefined;
  readonly #known: RecoveryCallCache;
  readonly #nodes: (RecoveryNodeState | undefined)[];
  #due: InputAtNode[] = [];

  constructor(known: RecoveryCallCache, { nodes, messages }: RecoveryStartState) {
    this.#known = known;
    this.#nodes = [...nodes];
    this.up = nodes.flatMap((node, at) => (node === undefined ? [] : at));
    for (const at of this.up) {
      const { identity, open = [] } = this.localOf(at)._host;
      if (identity === undefined) this.#due.push({ at, input: known.startOf(nodes[at]!) });
      for (const input of open)
        if (input.kind === "job" || messages === undefined || nodes[input.peer] === undefined)
          this.#due.push({ at, input: known.inputOf(input) });
    }
    for (const input of messages ?? []) this.#due.push({ at: input.to!, input: known.inputOf(input) });
  }

  /** By node; `undefined` if it is down for good. */
  get locals(): (LocalState | undefined)[] {
    return this.#nodes.map((node) => node?.local);
  }

  /** Whether no input is due. Some nodes never fall silent. */
  get isSilent(): boolean {
    return this.#due.length === 0;
  }

  /** A text that comes again only if the nodes and the inputs that are due are as before, and no further request has an answer. */
  get key(): string {
    return JSON.stringify([this.#nodes.map((node) => node?.id), this.#due, this.answered.size]);
  }

  localOf(at: number): LocalState {
    return this.#nodes[at]!.local;
  }

  /** Gives the inputs that are due, and those that follow from them.  @returns all that it has given */
  settle(...more: InputAtNode[]): InputAtNode[] {
    const due = this.#due;
    const most = MAX_FOLLOWING * this.up.length;
    due.push(...more);
    const given: InputAtNode[] = [];
    let next = 0;
    while (next < due.length && given.length < most && this.failed === undefined) {
      const one = due[next++]!;
      if (!this.#isStill(one)) continue;
      this.#give(one);
      given.push(one);
    }
    this.#due = due.slice(next);
    return given;
  }

  /** A node that is down gets nothing, and only its latest send to a peer can fail. */
  #isStill({ at, input }: InputAtNode): boolean {
    if (this.#nodes[at] === undefined) return false;
    return (
      input.kind !== "sendFailed" ||
      hasSameJsonText(firstPendingInput(this.localOf(at)._host.open, input.peer), input)
    );
  }

  #give({ at, input }: InputAtNode): void {
    const before = this.#nodes[at]!;
    const { next, caused, answered } = this.#known.call(before, input);
    this.#nodes[at] = next;
    const { term, leads, _host } = next.local;
    if (_host.failure !== undefined) this.failed = at;
    const sender = input.kind === "message" ? this.#nodes[input.from]?.local : undefined;
    if (sender?.leads && sender.term === term) {
      this.reached.add(at);
      if (next !== before || caused.length > 0) this.led.add(at);
    }
    if (before.local.leads && !leads) this.deposed.push({ at, input, term: before.local.term ?? 1 });
    for (const id of answered) this.answered.add(id);
    for (const one of caused) {
      const to = one.to ?? at;
      const failure = this.#nodes[to] === undefined && firstPendingInput(_host.open, to);
      this.#due.push(failure ? { at, input: this.#known.inputOf(failure) } : { at: to, input: one });
    }
  }
}
