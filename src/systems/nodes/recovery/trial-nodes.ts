/**
 * Remembers the calls that the test of `recovers` makes. They go far beyond the bounds, so they stay out of the search's journal,
 * whose calls are all tested after the search and saved in checkpoints.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { throwIfAbandoned } from "../../../modelling/model/abandoned.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import { nodeCallResultAfterHistory, outcomeMismatchError } from "../calls/mismatch.ts";
import { type NodeCallCache, nodeStartInput } from "../calls/node-calls.ts";
import { areSameOutcome, type CallOutcome, type NodeCallResult } from "../calls/outcome.ts";
import { type AddressedInput, type LocalState, printAddressedInput } from "../calls/values.ts";
import { HostError } from "../hosts/host.ts";

/** Each comparison sends a whole history to the host. Nodes that never fall silent get thousands of inputs, and repeat a few calls. */
const MAX_COMPARED = 500;

/** A local state. Equal ones are one object. */
export interface RecoveryNodeState {
  readonly id: number;
  readonly local: LocalState;
  /** The last of the inputs that first led here. */
  readonly history: Link | undefined;
  readonly calls: Map<AddressedInput, RecoveryCallOutcome>;
}

interface Link {
  readonly input: AddressedInput;
  readonly before: Link | undefined;
}

export interface RecoveryCallOutcome {
  readonly next: RecoveryNodeState;
  /** The messages that it sends, and the jobs that it hands out. */
  readonly caused: readonly AddressedInput[];
  /** The ids of the requests that it answers. */
  readonly answered: readonly number[];
}

export class RecoveryCallCache {
  readonly #calls: NodeCallCache;
  readonly #nodes = new Map<string, RecoveryNodeState>();
  readonly #ofSearch = new Map<number, RecoveryNodeState>();
  readonly #inputs = new Map<string, AddressedInput>();
  readonly #sameInputs = new WeakMap<AddressedInput, AddressedInput>();

  constructor(calls: NodeCallCache) {
    this.#calls = calls;
  }

  get size(): number {
    return this.#nodes.size;
  }

  /** A local state of the search. */
  nodeOf(number: number): RecoveryNodeState {
    return getOrCreate(this.#ofSearch, number, () => {
      const calls = this.#calls;
      const { locals, inputs } = calls.nodes;
      calls.catchUp();
      let history: Link | undefined;
      for (const input of calls.historyOf(number)) history = { input: inputs.decode(input), before: history };
      return this.#intern(locals.decode(number), history);
    });
  }

  /** The one object for all inputs that equal this. */
  inputOf(input: AddressedInput): AddressedInput {
    return getOrCreate(this.#sameInputs, input, () =>
      getOrCreate(this.#inputs, JSON.stringify(input), () => input),
    );
  }

  startOf({ local }: RecoveryNodeState): AddressedInput {
    return this.inputOf(nodeStartInput(this.#calls.nodes, local._host));
  }

  /** @param input a result of {@link inputOf} */
  call(node: RecoveryNodeState, input: AddressedInput): RecoveryCallOutcome {
    return node.calls.get(input) ?? this.#make(node, input);
  }

  /**
   * Gives inputs to the real node, without a jump between histories that have the same dump. Beyond {@link MAX_COMPARED}
   * inputs, only the last repeat of each call is compared. Each history extends the one before, so a host can keep its node running.
   * @throws HostError if it does something else than what is remembered
   */
  confirm(start: RecoveryNodeState, inputs: readonly AddressedInput[]): void {
    let node = start;
    let history = start.history;
    const lastRepeats = new Map<RecoveryCallOutcome, [RecoveryNodeState, Link]>();
    for (const [i, input] of inputs.entries()) {
      const call = this.call(node, input);
      if (history !== node.history) {
        const last = { input, before: history };
        if (i < MAX_COMPARED) this.#requireRemembered(node, last);
        else {
          // A map keeps the order of insertion, which must be that of the histories.
          lastRepeats.delete(call);
          lastRepeats.set(call, [node, last]);
        }
      }
      node = call.next;
      const isFirstWay = node.history?.input === input && node.history.before === history;
      history = isFirstWay ? node.history : { input, before: history };
    }
    for (const repeat of lastRepeats.values()) this.#requireRemembered(...repeat);
  }

  #requireRemembered(node: RecoveryNodeState, last: Link): void {
    const { next, caused, answered } = this.call(node, last.input);
    const { outcome } = this.#run(node, listOf(last.before), last.input);
    if (hasSameJsonText([outcome.next, effectsOf(outcome)], [next.local, { caused, answered }])) return;
    this.#requireSame(node, last);
  }

  /** Runs both the first history of a node and another one, since an error must show what each of them leads to. */
  #requireSame(node: RecoveryNodeState, { input, before }: Link): void {
    const history = listOf(before);
    const histories = [listOf(node.history), history] as const;
    const outcomes = [
      this.#run(node, histories[0], input).outcome,
      this.#run(node, history, input).outcome,
    ] as const;
    if (areSameOutcome(...outcomes)) return;
    if (history.length <= MAX_COMPARED)
      throw outcomeMismatchError(this.#calls.nodes, { local: node.local, histories, input, outcomes });
    // To shorten such a history would take minutes.
    throw new HostError(
      `the dump leaves out state that matters, or a node does not do the same twice: ${roundOwnerText(node.local._host.node)} has the same dump after ${histories[0].length} and ${history.length} inputs, but then does different things with ${printAddressedInput(input)}`,
    );
  }

  #run(
    { local }: RecoveryNodeState,
    history: readonly AddressedInput[],
    input: AddressedInput,
  ): NodeCallResult {
    throwIfAbandoned();
    return this.#calls.noteLost(nodeCallResultAfterHistory(this.#calls.nodes, { local, input }, history));
  }

  #make(node: RecoveryNodeState, input: AddressedInput): RecoveryCallOutcome {
    const run = (): NodeCallResult => this.#run(node, listOf(node.history), input);
    const { outcome } = this.#calls.recall(node.local, input, run);
    const { caused, answered } = effectsOf(outcome);
    const call = {
      next: this.#intern(outcome.next, { input, before: node.history }),
      caused: caused.map((one) => this.inputOf(one)),
      answered,
    };
    node.calls.set(input, call);
    return call;
  }

  #intern(local: LocalState, history: Link | undefined): RecoveryNodeState {
    const id = this.#nodes.size;
    return getOrCreate(this.#nodes, JSON.stringify(local._host), () => ({
      id,
      local,
      history,
      calls: new Map(),
    }));
  }
}

function effectsOf({ effects }: CallOutcome): Omit<RecoveryCallOutcome, "next"> {
  return {
    caused: effects.flatMap((one) => (one.kind === "message" || one.kind === "job" ? one : [])),
    answered: effects.flatMap((one) => (one.kind === "answer" ? one.id : [])),
  };
}

function listOf(history: Link | undefined): AddressedInput[] {
  const inputs: AddressedInput[] = [];
  for (let link = history; link; link = link.before) inputs.push(link.input);
  return inputs.reverse();
}
