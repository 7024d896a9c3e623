/** Memoizes the steps of nodes: the compiled code runs only the first time for each state and input. */

import { HandlerCallCache, type OutcomesByCall } from "./call-memo.ts";
import type { CrashPrefixSelector } from "./crash-point.ts";
import { type PackedNodeBits, packedBitsOf } from "./node-place.ts";
import {
  type CallEffect,
  type CompiledNodeRunner,
  type HandlerCall,
  NO_EFFECTS,
  type NodeAndDiskDrafts,
} from "./node-runner.ts";
import { Trap } from "./trap.ts";

/** The result of a handler for one state and input. */
interface Outcome {
  /** The packed bits of the node and of its durable state, if they changed. */
  readonly after: readonly number[] | undefined;
  readonly effects: readonly CallEffect[];
  readonly trap: Trap | undefined;
}

const IDLE: Outcome = { after: undefined, effects: NO_EFFECTS, trap: undefined };

export class MemoizedNodeSteps {
  /**
   * Whether a crash during any call so far would matter. The search tries a state's actions before its faults, so the flag is
   * set before a crash needs it.
   */
  canBeCut = false;
  readonly #runner: CompiledNodeRunner;
  readonly #prefixesOf: CrashPrefixSelector;
  readonly #memo = new HandlerCallCache<Outcome>();
  /** For each node, the bits of its latest state and the cached calls for them. Most calls follow one on the same state. */
  readonly #last: { bits: number[]; calls: OutcomesByCall<Outcome> }[] = [];
  /** A spare array for the bits of the current state. */
  #free: number[] = [];

  constructor(runner: CompiledNodeRunner, prefixesOf: CrashPrefixSelector) {
    this.#runner = runner;
    this.#prefixesOf = prefixesOf;
  }

  /** Calls a handler, or restarts a crashed node with it.  @throws Trap, possibly after changing part of the drafts */
  take(drafts: NodeAndDiskDrafts, call: HandlerCall, isRestart: boolean): readonly CallEffect[] {
    const node = packedBitsOf(drafts.node);
    const disk = drafts.disk && packedBitsOf(drafts.disk);
    // Plain data serves to confirm a few steps, so it bypasses the memo.
    if (node === undefined) return this.#runUncached(drafts, call, isRestart);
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
    let [effects, trap]: [readonly CallEffect[], Trap | undefined] = [NO_EFFECTS, undefined];
    try {
      effects = this.#runUncached(drafts, call, isRestart);
    } catch (error) {
      if (!(error instanceof Trap)) throw error;
      trap = error;
    }
    const after: number[] = [];
    load(after, call.at, node, disk);
    const isChanged = after.some((bits, i) => bits !== before[i]);
    const isIdle = !isChanged && effects === NO_EFFECTS && trap === undefined;
    const outcome = isIdle ? IDLE : { after: isChanged ? after : undefined, effects, trap };
    this.#memo.keep(calls, { handler: call.handler, input }, outcome);
    if (trap) throw trap;
    return effects;
  }

  /** The effects that a handler would have, in order. It changes no draft. */
  previewEffects(drafts: NodeAndDiskDrafts, call: HandlerCall): readonly CallEffect[] {
    const node = packedBitsOf(drafts.node);
    if (node === undefined) return this.#runner.previewEffects(drafts.node, call);
    load(this.#free, call.at, node, drafts.disk && packedBitsOf(drafts.disk));
    const known = this.#callsFor(this.#free)
      .get(call.handler)
      ?.get(call.message ?? call.values.join());
    return known && !known.trap ? known.effects : this.#runner.previewEffects(drafts.node, call);
  }

  #callsFor(before: number[]): OutcomesByCall<Outcome> {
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

  #runUncached(drafts: NodeAndDiskDrafts, call: HandlerCall, isRestart: boolean): readonly CallEffect[] {
    const effects = isRestart ? this.#runner.restart(drafts, call) : this.#runner.call(drafts, call);
    this.canBeCut ||= this.#prefixesOf(effects, call).length > 0;
    return effects;
  }
}

function load(bits: number[], at: number, node: PackedNodeBits, disk: PackedNodeBits | undefined): void {
  bits[0] = at;
  node.load(bits, 1);
  disk?.load(bits, 1 + node.words.length);
}
