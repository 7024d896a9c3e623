/**
 * The part of the proof for messages that actions receive. A state stands for twins that still have its dead messages, so
 * each of them is put back as a *ghost*, and no action may do anything with it.
 */

import { type Bits, bitsOf } from "../../schema/drafts/bits.ts";
import { entry } from "../../schema/plain/entry.ts";
import { partAt } from "../../schema/received.ts";
import type { SetPlace } from "../../schema/types/set.ts";
import type { Sent } from "../../schema/types/set-drafts.ts";
import { bodyCall, type PlainReruns } from "../steps/body-call.ts";
import { choiceLoops } from "../steps/choice-loops.ts";
import { Interner } from "../steps/interner.ts";
import type { AppliedRule } from "./applied-rules.ts";
import type { DeadAccesses } from "./dead-accesses.ts";
import type { Fields } from "./rules.ts";
import type { StateMap } from "./state-map.ts";
import type { Choice } from "./watched-call.ts";

/** The states in which the ghosts of a rule are known to do nothing, by the bits that have ever mattered for that. */
interface Known {
  readonly ghosts: readonly Fields[];
  readonly mask: Int32Array;
  bits: Bits;
  states: Interner;
  isProved: boolean[];
}

export interface GhostOptions {
  readonly map: StateMap;
  readonly accesses: DeadAccesses;
  readonly before: Int32Array;
  readonly after: Int32Array;
  /** The bits of all guards. */
  readonly guards: Int32Array;
  /** Judges a call of a body that has received a ghost of this rule. `state` lacks the ghost. */
  judge(
    rule: AppliedRule,
    step: { action: number; choice: Choice; answer: unknown },
    state: Int32Array,
  ): void;
}

const MAX_BYTES = 2 ** 24;

function nothingKnown(mask: Int32Array): Pick<Known, "bits" | "states" | "isProved"> {
  const bits = bitsOf(mask);
  return { bits, states: new Interner(bits.length), isProved: [] };
}

export class Ghosts {
  /** The rule whose ghost is in the state. */
  rule: AppliedRule | undefined;
  readonly #options: GhostOptions;
  readonly #known = new Map<AppliedRule, Known>();
  readonly #isReceived: readonly boolean[];
  readonly #key: Int32Array;
  readonly #state: Int32Array;
  #draft: unknown;
  /** For each of the map's draws, a function that lets its action receive the ghost. */
  #receivers: readonly (() => void)[] = [];

  constructor(options: GhostOptions) {
    const { map, before } = options;
    this.#options = options;
    this.#isReceived = map.leaves.map((_, leaf) => map.draws.some((draw) => draw.leaf === leaf));
    this.#key = before.slice();
    this.#state = before.slice();
  }

  /** Generates a statement that hands the receivers over. `before` names the words of the state; a `draft` is in scope. */
  source(runs: PlainReruns, before: string): string {
    const { unit, instance } = runs;
    const [self, accesses] = [unit.bind(this, "ghosts"), unit.bind(this.#options.accesses, "accesses")];
    const receivers = this.#options.map.draws.map(({ action, parameter }) => {
      const transition = instance.transitions[action]!;
      const receive = (choice: string): string => `if (${choice}.${parameter} === ${accesses}.ghost) {
        let given;
        ${self}.received(${action}, ${choice}, ${bodyCall(runs, transition, choice, before)});
      }`;
      return `() => { ${choiceLoops(unit, instance, transition, before, receive)} }`;
    });
    return `${self}.attach(draft, [${receivers.join(",\n")}]);`;
  }

  /** Called by generated code. */
  attach(draft: unknown, receivers: readonly (() => void)[]): void {
    this.#draft = draft;
    this.#receivers = receivers;
  }

  /** Called by generated code, after a body has received the ghost. */
  received(action: number, choice: Choice, answer: unknown): void {
    const { before, after, accesses, judge } = this.#options;
    judge(this.rule!, { action, choice, answer }, this.#state);
    after.set(before);
    accesses.beginTrial();
  }

  /** Tries the ghosts of a rule whose messages are dead in the state. */
  try(rule: AppliedRule): void {
    const { map, before, guards } = this.#options;
    const { part } = rule;
    if (part.kind !== "messages" || !this.#isReceived[part.leaf]) return;
    const known = entry(this.#known, rule, () => ({
      ghosts: map.messagesIn(part),
      mask: guards.slice(),
      ...nothingKnown(guards),
    }));
    for (let i = 0; i < known.bits.length; i++)
      this.#key[i] = before[known.bits[i]!.word]! & known.bits[i]!.mask;
    const id = known.states.intern(this.#key);
    if (known.isProved[id] === true) return;
    const { type, address } = map.leaves[part.leaf]!;
    const set = type as SetPlace<Fields, Sent<Fields>>;
    // No twin has more messages than a full set.
    known.isProved[id] = false;
    if (set.load(before, address).length === set.capacity) return;
    const touched = this.#tryEach(rule, known.ghosts);
    known.isProved[id] = true;
    if (touched.every((bits, i) => (bits & ~known.mask[i]!) === 0) && known.states.bytes < MAX_BYTES) return;
    for (const [i, bits] of touched.entries()) known.mask[i]! |= bits;
    Object.assign(known, nothingKnown(known.mask));
  }

  /** @returns the bits on which the outcome depends */
  #tryEach(rule: AppliedRule, ghosts: readonly Fields[]): Int32Array {
    const { map, before, after, accesses } = this.#options;
    const { leaf } = rule.part;
    const touched = new Int32Array(before.length);
    this.#state.set(before);
    const writes = accesses.writes.slice();
    this.rule = rule;
    accesses.suspect(rule);
    try {
      for (const ghost of ghosts) {
        after.set(this.#state);
        (partAt(this.#draft, map.leaves[leaf]!.keys as string[]) as Sent<Fields>).send(ghost);
        before.set(after);
        accesses.ghost = ghost;
        accesses.touched.fill(0);
        accesses.writes.fill(-1);
        accesses.beginTrial();
        for (const [i, draw] of map.draws.entries()) if (draw.leaf === leaf) this.#receivers[i]!();
        for (const [i, bits] of accesses.touched.entries()) touched[i]! |= bits;
        if (accesses.broken || accesses.countReads > 0) this.received(-1, {}, false);
      }
    } finally {
      accesses.ghost = undefined;
      accesses.writes.set(writes);
      accesses.overwritten.fill(0);
      before.set(this.#state);
      after.set(before);
    }
    this.rule = undefined;
    accesses.endCall();
    return touched;
  }
}
