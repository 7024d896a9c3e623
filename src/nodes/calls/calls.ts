/**
 * Remembers every call of a node. A node has few states compared with the system, so a few thousand real calls serve
 * millions of steps.
 *
 * Local states and inputs are numbers. Each real call is appended to a journal that all threads read, so no thread repeats
 * another's call, and each can reach any local state by replaying the calls that first led to it.
 */

import { showOwner } from "../../ado/ado-r.ts";
import { entry } from "../../schema/plain/entry.ts";
import { isSame } from "../../schema/plain/same.ts";
import { DictionaryFull, type InternedType } from "../../schema/types/interned.ts";
import { type Effect, type Host, HostError, type Input, type Json, type Stored } from "../hosts/host.ts";
import { checkedRun, type Result, sha256Of } from "./checked-run.ts";
import { differenceOf } from "./difference.ts";
import { type Delivery, inputOf, type Local, type LocalType, printDelivery } from "./values.ts";

export interface Call {
  readonly local: number;
  readonly input: number;
  readonly next: number;
  /** A sent message is its number as an input of the receiver. */
  readonly effects: readonly (number | Exclude<Effect, { kind: "send" }>)[];
}

/** An entry of the journal: a call, the switch that turns dropping on, or local states that must not drop a message. */
type Note = Call | { readonly drops: true } | { readonly keep: number; readonly at: readonly number[] };

export interface Nodes {
  readonly host: Host;
  readonly count: number;
  readonly settings: { readonly [name: string]: Json };
  readonly locals: LocalType;
  readonly inputs: InternedType<Delivery>;
}

export class Calls {
  readonly nodes: Nodes;
  /** The known calls, by local state and input. */
  readonly known = new Map<number, Map<number, Call>>();
  /** The call that first led to each local state. */
  readonly #origins = new Map<number, Call>();
  /** By message, the local states that ignore it but must not drop it. */
  readonly #kept = new Map<number, Set<number>>();
  #drops = false;
  /** The first entry of a dictionary is its initial value. */
  #read = 1;

  constructor(nodes: Nodes) {
    this.nodes = nodes;
  }

  /** What a node does with an input.  @throws HostError */
  call(local: number, input: number): Call {
    if (!this.known.get(local)?.has(input)) this.catchUp();
    if (!this.known.get(local)?.has(input)) this.#note(this.#make(local, input));
    return this.known.get(local)!.get(input)!;
  }

  /** The local state of a node that is down. */
  down(node: number, stored: Stored): number {
    return numberIn(this.nodes.locals, { _host: { node, stored } });
  }

  /** The input that starts a node that is down. */
  startOf(down: number): number {
    const { locals, inputs, count, settings } = this.nodes;
    const { node, stored } = locals.decode(down)._host;
    return numberIn(inputs, { kind: "start", node, nodes: count, stored, settings });
  }

  /** The inputs that first led to a local state, from its last start. */
  historyOf(local: number): number[] {
    const history: number[] = [];
    for (let call = this.#origins.get(local); call; call = this.#origins.get(call.local))
      history.push(call.input);
    return history.reverse();
  }

  /** Whether a node that has got `history` does with an input what a call says. Nothing is remembered. */
  agrees(history: readonly number[], call: Call): boolean {
    return isSame(this.#run(call.local, history, call.input), this.#outcomeOf(call));
  }

  /** The error for a call that has another outcome after `history`: the one that is `found`, or else that of a new run. */
  mismatch(
    call: Call,
    history: readonly number[],
    found = this.#run(call.local, history, call.input),
  ): HostError {
    const { locals, inputs } = this.nodes;
    const print = (number: number): string => printDelivery(inputs.decode(number));
    const list = ([, ...numbers]: readonly number[]): string => `[${numbers.map(print).join(", ")}]`;
    const who = showOwner(locals.decode(call.local)._host.node);
    const first = this.historyOf(call.local);
    const how = differenceOf(this.#outcomeOf(call), found) ?? "it differs only now and then";
    return new HostError(
      !isSame(history, first) && this.agrees(first, call)
        ? `the dump leaves out state that matters: ${who} has the same dump after ${list(first)} and after ${list(history)}, but then does different things with ${print(call.input)}: ${how}`
        : `${who} does not do the same twice with ${print(call.input)} after ${list(first)}: ${how}. Does it use a variable that outlives the node, a clock, randomness, addresses or the order of a hash map, or does its dump leave something out?`,
    );
  }

  #outcomeOf({ next, effects }: Call): Outcome {
    const { locals, inputs } = this.nodes;
    const values = effects.map((effect) => (typeof effect === "number" ? inputs.decode(effect) : effect));
    return { next: locals.decode(next), effects: values as Outcome["effects"] };
  }

  *all(): Generator<Call> {
    for (const calls of this.known.values()) yield* calls.values();
  }

  /** Whether steps drop ignored messages. */
  get drops(): boolean {
    return this.#drops;
  }

  startDropping(): void {
    this.#note({ drops: true });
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
      else if ("keep" in note)
        for (const local of note.at) entry(this.#kept, note.keep, () => new Set()).add(local);
      else this.#learn(note);
    }
  }

  #learn(call: Call): void {
    const calls = entry(this.known, call.local, () => new Map<number, Call>());
    const known = calls.get(call.input);
    if (known) throw this.mismatch(known, this.historyOf(call.local), this.#outcomeOf(call));
    calls.set(call.input, call);
    if (!this.#origins.has(call.next)) this.#origins.set(call.next, call);
  }

  #note(note: Note): void {
    if (this.nodes.locals.journal.dictionary.numberOf(JSON.stringify(note)) === undefined)
      throw new DictionaryFull("there is no room for more calls");
    this.catchUp();
  }

  #make(local: number, input: number): Call {
    const { locals, inputs } = this.nodes;
    const { next, effects } = this.#run(local, this.historyOf(local), input);
    const numbered = effects.map((effect) => (effect.kind === "message" ? numberIn(inputs, effect) : effect));
    return { local, input, next: numberIn(locals, next), effects: numbered };
  }

  #run(local: number, history: readonly number[], input: number): Outcome {
    const { host, locals, inputs, count } = this.nodes;
    const all = [...history, input].map((number) => asInput(inputs.decode(number)));
    return outcomeOf(locals.decode(local), all.at(-1)!, checkedRun(host, all, count));
  }
}

/** Hosts get the same object for the same input, so they can cache by it. */
const asInputs = new WeakMap<Delivery, Input>();
const asInput = (delivery: Delivery): Input => entry(asInputs, delivery, () => inputOf(delivery));

/** Whether a call changes nothing and has no effect. */
export const isIgnored = ({ local, next, effects }: Call): boolean => next === local && effects.length === 0;

/** What is stored after some effects. */
export function storedAfter(stored: Stored, effects: readonly (Effect | number)[]): Stored {
  const writes = effects.flatMap((effect) =>
    typeof effect !== "number" && effect.kind === "store" ? [effect.values] : [],
  );
  if (writes.length === 0) return stored;
  const all = Object.entries<Json>(Object.assign({}, stored, ...writes)).filter(
    ([, value]) => value !== null,
  );
  return Object.fromEntries(all.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** A call in values. A send is the input of its receiver. */
interface Outcome {
  readonly next: Local;
  readonly effects: readonly (Extract<Delivery, { kind: "message" }> | Exclude<Effect, { kind: "send" }>)[];
}

function outcomeOf({ _host: before }: Local, input: Input, result: Result): Outcome {
  const { node } = before;
  if ("failure" in result)
    return { next: { _host: { node, stored: {}, failure: result.failure } }, effects: [] };
  let { stored } = before;
  const effects = result.effects.flatMap((effect): Outcome["effects"] => {
    if (effect.kind === "send") {
      const { kind: _kind, ...sent } = effect;
      return [{ kind: "message", from: node, ...sent }];
    }
    const was = stored;
    stored = storedAfter(was, [effect]);
    // Storing what is stored already is no effect, so the input may still count as ignored.
    return effect.kind === "store" && isSame(was, stored) ? [] : [effect];
  });
  const identity = result.digest ?? sha256Of((before.identity ?? "") + JSON.stringify(input));
  return { next: { ...result.observed, _host: { node, stored, identity } }, effects };
}

/** @throws DictionaryFull, which ends a search at its memory limit */
export function numberIn<V>(type: InternedType<V>, value: V): number {
  const number = type.numberOf(value);
  if (number < 0) throw new DictionaryFull("there is no room for more values");
  return number;
}
