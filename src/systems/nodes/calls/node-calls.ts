/**
 * Remembers every call of a node. A node has few states compared with the system, so a few thousand real calls serve millions of steps.
 *
 * Local states and inputs are numbers (`values.ts`). For a new pair of them, `checked-run.ts` has the host replay the inputs that first
 * led to the local state and then the new input, and `outcome.ts` derives the next local state. The call is appended to a *journal*
 * that all threads read, so a thread seldom repeats another's call, and can reach any local state by replay. If a call turns out to
 * have two outcomes, `mismatch.ts` explains the difference.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { runWithoutBuiltInGuards } from "../../../modelling/model/audit/built-ins/patch.ts";
import { DictionaryFull, type InternedType } from "../../../modelling/schema/types/interned.ts";
import {
  type Effect,
  type FiredAndSetTimerNames,
  type Host,
  HostError,
  type Input,
  type Json,
  type PointFault,
  type Points,
  type Stored,
} from "../hosts/host.ts";
import { type CanonicalOutcome, runHostAndValidate } from "./checked-run.ts";
import { outcomeMismatchError, stateLeakBetweenNodesError } from "./mismatch.ts";
import { areSameOutcome, type CallOutcome, type NodeCallResult, nodeCallResultOf } from "./outcome.ts";
import type { MemoizedNodeCallRunner } from "./shared-calls.ts";
import { storedDigestsOf } from "./stored-digests.ts";
import { TimerNameTracker } from "./timer-names.ts";
import type { UnreadEntryFieldTracker } from "./unread-fields.ts";
import {
  type AddressedInput,
  type HostedNodeState,
  type LocalState,
  type LocalStateType,
  toHostInput,
} from "./values.ts";

export interface CachedNodeCall {
  readonly local: number;
  readonly input: number;
  readonly next: number;
  /** A sent message is its number as an input of the receiver. */
  readonly effects: readonly (number | Exclude<Effect, { kind: "send" }>)[];
  readonly points?: Points;
}

/**
 * An entry of the journal. Besides calls, threads share that dropping has begun, which local states must keep a message, why
 * `symmetric` is false, what JSON has lost, new names of timers, that a run has got through the script of its prepared start, and
 * that the entries so far come from a checkpoint.
 */
type Note =
  | CachedNodeCall
  | { readonly drops: true }
  | { readonly keep: number; readonly at: readonly number[] }
  | { readonly asymmetry: string }
  | { readonly lost: string }
  | { readonly timers: FiredAndSetTimerNames }
  | { readonly preparedAfterKeeps: number }
  | { readonly restored: number };

export interface NodeHostingSetup {
  readonly host: Host;
  readonly count: number;
  readonly settings: { readonly [name: string]: Json };
  readonly queues: readonly string[];
  /** Those whose budget is above 0. */
  readonly pointFaults: readonly PointFault[];
  readonly locals: LocalStateType;
  readonly inputs: InternedType<AddressedInput>;
  /** The check of the fields of log entries besides `term` and `value`; absent if no property compares log entries. */
  readonly unread: UnreadEntryFieldTracker | undefined;
}

export class NodeCallCache {
  readonly nodes: NodeHostingSetup;
  /** The known calls, by local state and input. */
  readonly known = new Map<number, Map<number, CachedNodeCall>>();
  /** What JSON has lost in any real call. */
  readonly lost = new Set<string>();
  /** Whether a call that this thread has run gave a dump. */
  hasDump = false;
  readonly timerNames = new TimerNameTracker();
  /** Gives the outcome of a call that is new to this instance. */
  recall: MemoizedNodeCallRunner = (_local, _input, run) => run();
  /** The call that first led to each local state. */
  readonly #origins = new Map<number, CachedNodeCall>();
  /** By message, the local states that ignore it but must not drop it. */
  readonly #kept = new Map<number, Set<number>>();
  /** The local states that come from a checkpoint, and their digests there. The first real call asks for those. */
  #restored: { readonly locals: readonly number[]; digests?: ReadonlyMap<string, string> } = { locals: [] };
  #drops = false;
  #asymmetry: string | undefined;
  /** The number of `keep` notes. The search is repeated after them and may no longer finish its script, so `isPrepared` is reset. */
  #keeps = 0;
  #preparedAfterKeeps = -1;
  /** The index of the next entry to read from the journal. Entry 0 is the dictionary's initial value, and no note. */
  #read = 1;

  constructor(nodes: NodeHostingSetup) {
    this.nodes = nodes;
  }

  /** What a node does with an input.  @throws HostError */
  call(local: number, input: number): CachedNodeCall {
    if (!this.known.get(local)?.has(input)) this.catchUp();
    if (!this.known.get(local)?.has(input)) this.#note(this.#make(local, input));
    return this.known.get(local)!.get(input)!;
  }

  /** The local states that some calls lead to, each once. */
  localsAfter(calls: Iterable<CachedNodeCall>): LocalState[] {
    return [...new Set(Array.from(calls, ({ next }) => next))].map((next) => this.nodes.locals.decode(next));
  }

  /** The local state of a node that is down. */
  down(node: number, stored: Stored): number {
    return internValue(this.nodes.locals, { _host: { node, stored } });
  }

  /** The input that starts a node that is down. */
  startOf(down: number): number {
    const { locals, inputs } = this.nodes;
    return internValue(inputs, nodeStartInput(this.nodes, locals.decode(down)._host));
  }

  /** The inputs that first led to a local state, from its last start. */
  historyOf(local: number): number[] {
    const history: number[] = [];
    for (let call = this.#origins.get(local); call; call = this.#origins.get(call.local))
      history.push(call.input);
    return history.reverse();
  }

  /** Whether a real node that gets the inputs of `history` and then that of `call` has the outcome of `call`. Nothing is remembered. */
  agrees(history: readonly number[], call: CachedNodeCall): boolean {
    return areSameOutcome(this.#run(call.local, history, call.input).outcome, this.#outcomeOf(call));
  }

  /** Requires that {@link agrees} is true. The history must consist of known calls.  @throws HostError if the outcome differs */
  confirm(history: readonly number[], call: CachedNodeCall): void {
    const found = this.#run(call.local, history, call.input).outcome;
    if (areSameOutcome(found, this.#outcomeOf(call))) return;
    // An earlier call of the history may already have had another outcome. The error should name the first such call.
    let local = history.length === 0 ? call.local : this.#downBefore(history[0]!);
    for (const [i, input] of history.entries()) {
      const earlier = this.known.get(local)!.get(input)!;
      const { outcome } = this.#run(local, history.slice(0, i), input);
      if (!areSameOutcome(outcome, this.#outcomeOf(earlier)))
        throw this.#mismatch(earlier, history.slice(0, i), outcome);
      local = earlier.next;
    }
    throw this.#mismatch(call, history, found);
  }

  /**
   * Like {@link confirm}, but a node that fails must also fail in a new process. Otherwise an earlier node of the process has caused
   * the failure, for example by a set-up that works only once.
   */
  confirmAlone(history: readonly number[], call: CachedNodeCall): void {
    const { host, locals } = this.nodes;
    const { node, failure } = locals.decode(call.next)._host;
    if (failure !== undefined) host.endProcess?.();
    this.confirm(history, call);
    if (failure === undefined) return;
    const given = this.#hostInputs([...history, call.input]);
    if (runWithoutBuiltInGuards(() => host.succeedsAlone?.(given)))
      throw stateLeakBetweenNodesError(node, failure);
  }

  #downBefore(start: number): number {
    const { node, stored } = this.nodes.inputs.decode(start) as Extract<AddressedInput, { kind: "start" }>;
    return this.down(node, stored);
  }

  /** The error for a call that has had another outcome after `history`. */
  #mismatch(call: CachedNodeCall, history: readonly number[], found: CallOutcome): HostError {
    const { locals, inputs } = this.nodes;
    const decoded = (numbers: readonly number[]): AddressedInput[] =>
      numbers.map((one) => inputs.decode(one));
    return outcomeMismatchError(this.nodes, {
      local: locals.decode(call.local),
      histories: [decoded(this.historyOf(call.local)), decoded(history)],
      input: inputs.decode(call.input),
      outcomes: [this.#outcomeOf(call), found],
    });
  }

  #outcomeOf({ next, effects, points }: CachedNodeCall): CallOutcome {
    const { locals, inputs } = this.nodes;
    const values = effects.map((effect) => (typeof effect === "number" ? inputs.decode(effect) : effect));
    return {
      next: locals.decode(next),
      effects: values as CallOutcome["effects"],
      ...(points && { points }),
    };
  }

  *all(): Generator<CachedNodeCall> {
    for (const calls of this.known.values()) yield* calls.values();
  }

  /** Whether steps drop ignored messages. */
  get drops(): boolean {
    return this.#drops;
  }

  startDropping(): void {
    this.#note({ drops: true });
  }

  /** Why the first timer fires at any node although the model says `symmetric`, if it does. */
  get asymmetry(): string | undefined {
    return this.#asymmetry;
  }

  noteAsymmetry(asymmetry: string): void {
    this.#note({ asymmetry });
  }

  /** Whether a run of the latest search has got through the script of its prepared start. */
  get isPrepared(): boolean {
    return this.#preparedAfterKeeps === this.#keeps;
  }

  notePrepared(): void {
    if (!this.isPrepared) this.#note({ preparedAfterKeeps: this.#keeps });
  }

  /** Notes in the journal what JSON has lost in a real call.  @returns its argument */
  noteLost(report: NodeCallResult): NodeCallResult {
    for (const lost of report.lost ?? []) if (!this.lost.has(lost)) this.#note({ lost });
    return report;
  }

  /** Forbids some local states to drop a message. */
  keep(message: number, at: readonly number[]): void {
    this.#note({ keep: message, at });
  }

  isKept(local: number, message: number): boolean {
    return this.#kept.get(message)?.has(local) ?? false;
  }

  /** Reads what any thread has added to the journal. */
  catchUp(): void {
    const { dictionary } = this.nodes.locals.journal;
    while (this.#read < dictionary.size) {
      const note = JSON.parse(dictionary.textOf(this.#read++)) as Note;
      if ("drops" in note) this.#drops = true;
      else if ("asymmetry" in note) this.#asymmetry = note.asymmetry;
      else if ("lost" in note) this.lost.add(note.lost);
      else if ("timers" in note) this.timerNames.add(note.timers);
      else if ("preparedAfterKeeps" in note) this.#preparedAfterKeeps = note.preparedAfterKeeps;
      else if ("restored" in note) this.#restored = { locals: [...this.#origins.keys()] };
      else if ("keep" in note) {
        this.#keeps++;
        for (const local of note.at) getOrCreate(this.#kept, note.keep, () => new Set()).add(local);
      } else this.#learn(note);
    }
  }

  #learn(call: CachedNodeCall): void {
    const calls = getOrCreate(this.known, call.local, () => new Map<number, CachedNodeCall>());
    const known = calls.get(call.input);
    // Two threads may have made the same call. The journal's first outcome counts.
    if (known && areSameOutcome(this.#outcomeOf(known), this.#outcomeOf(call))) return;
    if (known) throw this.#mismatch(known, this.historyOf(call.local), this.#outcomeOf(call));
    calls.set(call.input, call);
    if (!this.#origins.has(call.next)) this.#origins.set(call.next, call);
  }

  #note(note: Note): void {
    if (this.nodes.locals.journal.dictionary.numberOf(JSON.stringify(note)) === undefined)
      throw new DictionaryFull("there is no room for more calls");
    this.catchUp();
  }

  #make(local: number, input: number): CachedNodeCall {
    const { locals, inputs, queues } = this.nodes;
    const run = (): NodeCallResult => this.#run(local, this.historyOf(local), input);
    const { outcome, timers } = this.recall(locals.decode(local), inputs.decode(input), run);
    if (timers && !this.timerNames.has(timers)) this.#note({ timers });
    const { next, effects, points } = outcome;
    for (const effect of effects)
      if (effect.kind === "job" && !queues.includes(effect.queue))
        throw new HostError(
          `a node has a job for a queue that the model lacks: give it queues: ${JSON.stringify([...queues, effect.queue])}`,
        );
    const numbered = effects.map((effect) =>
      effect.kind === "message" ? internValue(inputs, effect) : effect,
    );
    return { local, input, next: internValue(locals, next), effects: numbered, ...(points && { points }) };
  }

  #run(local: number, history: readonly number[], input: number): NodeCallResult {
    const { host, locals, count, unread } = this.nodes;
    const all = this.#hostInputs([...history, input]);
    const before = locals.decode(local);
    const result = this.#withStoredDigest(runHostAndValidate(host, all, count));
    unread?.check(before, all.at(-1)!, result);
    this.hasDump ||= "digest" in result && result.digest !== undefined;
    return this.noteLost(nodeCallResultOf(before, all.at(-1)!, result));
  }

  #hostInputs(numbers: readonly number[]): Input[] {
    return numbers.map((number) => toHostInput(this.nodes.inputs.decode(number)));
  }

  #withStoredDigest(result: CanonicalOutcome): CanonicalOutcome {
    if ("failure" in result || result.digest === undefined) return result;
    const restored = this.#restored;
    restored.digests ??= storedDigestsOf(this.nodes, restored.locals, (local) =>
      this.#hostInputs(this.historyOf(local)),
    );
    const stored = restored.digests.get(result.digest);
    return stored === undefined ? result : { ...result, digest: stored };
  }
}

/** The input that starts a node from what it has stored. */
export function nodeStartInput(
  { count, settings, pointFaults }: Pick<NodeHostingSetup, "count" | "settings" | "pointFaults">,
  { node, stored }: Pick<HostedNodeState, "node" | "stored">,
): Input {
  return {
    kind: "start",
    node,
    nodes: count,
    stored,
    settings,
    ...(pointFaults.length > 0 && { points: pointFaults }),
  };
}

/** Whether a call changes nothing and has no effect, even with a fault. */
export const isNoOpCall = ({ local, next, effects, points }: CachedNodeCall): boolean =>
  next === local && effects.length === 0 && points === undefined;

/** @throws DictionaryFull, which ends a search at its memory limit */
export function internValue<V>(type: InternedType<V>, value: V): number {
  const number = type.numberOf(value);
  if (number < 0) throw new DictionaryFull("there is no room for more values");
  return number;
}
