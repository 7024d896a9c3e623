/**
 * The part of the proof for messages that actions receive. A state stands for counterparts that still have its dead messages, so
 * each of them is put back as a *ghost*, and no action may do anything with it.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { ParameterValues } from "../../../modelling/model/choice.ts";
import { draftPartAtPath } from "../../../modelling/schema/received.ts";
import type { MutableSetType } from "../../../modelling/schema/types/set.ts";
import type { SentMessageSet } from "../../../modelling/schema/types/set-drafts.ts";
import { bodyCallSource, type PlainDataActionRerunner } from "../steps/body-call.ts";
import { choiceLoopsSource } from "../steps/choice-loops.ts";
import type { CompiledDeadValueRule } from "./applied-rules.ts";
import type { DeadValueAccessWatcher } from "./dead-accesses.ts";
import { ProvedStateCache } from "./proved-states.ts";
import type { MessageFieldValues } from "./rules.ts";
import type { StateBitLayout } from "./state-map.ts";

/** The ghosts of a rule, and the states in which they do nothing. */
interface Known {
  readonly ghosts: readonly MessageFieldValues[];
  readonly states: ProvedStateCache;
}

export interface DeadMessageCheckOptions {
  readonly map: StateBitLayout;
  readonly accesses: DeadValueAccessWatcher;
  readonly before: Int32Array;
  readonly after: Int32Array;
  /** The bits of all guards. */
  readonly guards: Int32Array;
  /** Judges a call of a body that has received a ghost of this rule. `state` lacks the ghost. */
  judge(
    rule: CompiledDeadValueRule,
    step: { action: number; choice: ParameterValues; answer: unknown },
    state: Int32Array,
  ): void;
}

export class DeadMessageCheck {
  /** The rule whose ghost is in the state. */
  rule: CompiledDeadValueRule | undefined;
  readonly #options: DeadMessageCheckOptions;
  readonly #known = new Map<CompiledDeadValueRule, Known>();
  readonly #isReceived: readonly boolean[];
  /** The states in which no ghost of any rule does anything, and the bits that have mattered for some rule. */
  readonly #proved: ProvedStateCache;
  readonly #touched: Int32Array;
  readonly #state: Int32Array;
  #draft: unknown;
  /** For each of the map's draws, a function that lets its action receive the ghost. */
  #receivers: readonly (() => void)[] = [];

  constructor(options: DeadMessageCheckOptions) {
    const { map, before, guards } = options;
    this.#options = options;
    this.#isReceived = map.leaves.map((_, leaf) => map.draws.some((draw) => draw.leaf === leaf));
    this.#proved = new ProvedStateCache(guards);
    this.#touched = guards.slice();
    this.#state = before.slice();
  }

  /** Generates a statement that hands the receivers over. `before` names the words of the state; a `draft` is in scope. */
  source(runs: PlainDataActionRerunner, before: string): string {
    const { unit, instance } = runs;
    const self = unit.bind(this, "ghosts");
    const accesses = unit.bind(this.#options.accesses, "accesses");
    const receivers = this.#options.map.draws.map(({ action, parameter }) => {
      const transition = instance.transitions[action]!;
      const receive = (choice: string): string => `if (${choice}.${parameter} === ${accesses}.ghost) {
        let given;
        ${self}.received(${action}, ${choice}, ${bodyCallSource(runs, transition, choice, before)});
      }`;
      return `() => { ${choiceLoopsSource(unit, instance, transition, before, receive)} }`;
    });
    return `${self}.attach(draft, [${receivers.join(",\n")}]);`;
  }

  /** Called by generated code. */
  attach(draft: unknown, receivers: readonly (() => void)[]): void {
    this.#draft = draft;
    this.#receivers = receivers;
  }

  /** Called by generated code, after a body has received the ghost. */
  received(action: number, choice: ParameterValues, answer: unknown): void {
    const { before, after, accesses, judge } = this.#options;
    judge(this.rule!, { action, choice, answer }, this.#state);
    after.set(before);
    accesses.beginTrial();
  }

  /** Tries the ghosts of all rules whose messages are dead in the state. */
  tryAll(): void {
    const { accesses, before } = this.#options;
    if (accesses.dead.length === 0 || this.#proved.has(before)) return;
    let isProved = true;
    for (const rule of accesses.dead) if (!this.#try(rule)) isProved = false;
    if (isProved) this.#proved.add(before, this.#touched);
  }

  /** @returns whether the result stands for the states that agree in the touched bits */
  #try(rule: CompiledDeadValueRule): boolean {
    const { map, before, guards } = this.#options;
    const { part } = rule;
    if (part.kind !== "messages" || !this.#isReceived[part.leaf]) return true;
    const { ghosts, states } = getOrCreate(this.#known, rule, () => ({
      ghosts: map.messagesIn(part),
      states: new ProvedStateCache(guards),
    }));
    if (states.has(before)) return true;
    const { type, address } = map.leaves[part.leaf]!;
    const set = type as MutableSetType<MessageFieldValues, SentMessageSet<MessageFieldValues>>;
    // No counterpart has more messages than a full set.
    if (set.load(before, address).length === set.capacity) return false;
    const touched = this.#tryEach(rule, ghosts);
    states.add(before, touched);
    for (const [i, bits] of touched.entries()) this.#touched[i]! |= bits;
    return true;
  }

  /** @returns the bits on which the outcome depends */
  #tryEach(rule: CompiledDeadValueRule, ghosts: readonly MessageFieldValues[]): Int32Array {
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
        (
          draftPartAtPath(
            this.#draft,
            map.leaves[leaf]!.keys as string[],
          ) as SentMessageSet<MessageFieldValues>
        ).send(ghost);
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
