/** Steps of nodes, each made by the code the first time and remembered after that. */

import { CallMemo, type Calls } from "./call-memo.ts";
import { cutsOf } from "./crash-point.ts";
import { bitsBehind, type NodeBits } from "./node-place.ts";
import { type Effect, type HandlerCall, NOTHING, type NodeDrafts, type NodeRunner } from "./node-runner.ts";
import { Trap } from "./trap.ts";

/** What a handler makes of the state of a node and an input. */
interface Outcome {
  /** The bits of the node, then of what is stored of it, if they changed. */
  readonly after: readonly number[] | undefined;
  readonly effects: readonly Effect[];
  readonly trap: Trap | undefined;
}

const IDLE: Outcome = { after: undefined, effects: NOTHING, trap: undefined };

export class NodeSteps {
  /**
   * Whether some call has ever stored something after it did something else. Where actions are tried before faults, as they are
   * in each state, this says in time whether a crash in the middle of a call matters.
   */
  storesLate = false;
  readonly #runner: NodeRunner;
  readonly #memo = new CallMemo<Outcome>();
  /** By node, the bits of the state that it was in last, and what is known of that: most calls come in a row. */
  readonly #last: { bits: number[]; calls: Calls<Outcome> }[] = [];
  /** Where the bits of the state in hand go. */
  #free: number[] = [];

  constructor(runner: NodeRunner) {
    this.#runner = runner;
  }

  /** Calls a handler, or has a node that crashed begin again with one.  @throws Trap, with the drafts perhaps changed in part */
  take(drafts: NodeDrafts, call: HandlerCall, isRestart: boolean): readonly Effect[] {
    const node = bitsBehind(drafts.node);
    const disk = drafts.disk && bitsBehind(drafts.disk);
    // On plain data few steps are taken, to be sure of them: each call is made.
    if (node === undefined) return this.#make(drafts, call, isRestart);
    const before = this.#free;
    load(before, call.at, node, disk);
    const calls = this.#callsFor(before);
    const input = isRestart ? undefined : (call.message ?? call.values.join());
    const known = calls.get(call.handler)?.get(input);
    if (known !== undefined) {
      if (known.after) {
        node.store(known.after, 1);
        disk?.store(known.after, 1 + node.words.length);
      }
      if (known.trap) throw known.trap;
      return known.effects;
    }
    let [effects, trap]: [readonly Effect[], Trap | undefined] = [NOTHING, undefined];
    try {
      effects = this.#make(drafts, call, isRestart);
    } catch (error) {
      if (!(error instanceof Trap)) throw error;
      trap = error;
    }
    const after: number[] = [];
    load(after, call.at, node, disk);
    const isChanged = after.some((bits, i) => bits !== before[i]);
    const isIdle = !isChanged && effects === NOTHING && trap === undefined;
    const outcome = isIdle ? IDLE : { after: isChanged ? after : undefined, effects, trap };
    this.#memo.keep(calls, { handler: call.handler, input }, outcome);
    if (trap) throw trap;
    return effects;
  }

  /** What a handler does, in order; the drafts stay as they are. */
  probe(drafts: NodeDrafts, call: HandlerCall): readonly Effect[] {
    const node = bitsBehind(drafts.node);
    if (node === undefined) return this.#runner.probe(drafts.node, call);
    load(this.#free, call.at, node, drafts.disk && bitsBehind(drafts.disk));
    const known = this.#callsFor(this.#free)
      .get(call.handler)
      ?.get(call.message ?? call.values.join());
    return known && !known.trap ? known.effects : this.#runner.probe(drafts.node, call);
  }

  #callsFor(before: number[]): Calls<Outcome> {
    const at = before[0]!;
    const last = this.#last[at];
    if (last === undefined) {
      this.#free = [];
      const calls = this.#memo.callsFor(before);
      this.#last[at] = { bits: before, calls };
      return calls;
    }
    if (last.bits.some((bits, i) => bits !== before[i])) {
      last.calls = this.#memo.callsFor(before);
      this.#free = last.bits;
      last.bits = before;
    }
    return last.calls;
  }

  #make(drafts: NodeDrafts, call: HandlerCall, isRestart: boolean): readonly Effect[] {
    const effects = isRestart ? this.#runner.restart(drafts, call) : this.#runner.call(drafts, call);
    this.storesLate ||= cutsOf(effects).length > 0;
    return effects;
  }
}

function load(bits: number[], at: number, node: NodeBits, disk: NodeBits | undefined): void {
  bits[0] = at;
  node.load(bits, 1);
  disk?.load(bits, 1 + node.words.length);
}
