/** The `env` of one node, which turns what the node does into effects. */

import { isDeepStrictEqual } from "node:util";
import { thrownText } from "../../../../modelling/model/thrown.ts";
import { showValue } from "../../../../modelling/schema/drafts/errors.ts";
import { hasSameJsonText } from "../../../../modelling/schema/plain/same.ts";
import type { Effect, Input, Json, Stored } from "../host.ts";
import type { Env, Harness } from "./harness.ts";
import { Unsendable, type WireCodec } from "./wire.ts";
import type { VirtualClock } from "./world/clock.ts";

export type NodeStartInput = Extract<Input, { kind: "start" }>;

export interface NodeContext {
  readonly harness: Harness<unknown>;
  readonly wire: WireCodec;
  readonly clock: VirtualClock;
  /** Takes an effect. */
  readonly emit: (effect: Effect) => void;
  /** Passes a point of the fault `fail`. */
  readonly fails: (name: string) => boolean;
  /** Reports a mistake of the harness, and throws. */
  readonly refuse: (problem: string, origin?: unknown) => never;
}

/** The request of `env.call`, or its reply. Both have the same id. */
type Envelope =
  { readonly call: string; readonly request: Json } | { readonly call: string; readonly reply: Json };

/** The job of `env.storeLater`. The wire never gives a harness's own job this shape. */
type Write = { readonly $store: Stored };

const DISK = "disk";

/**
 * The stored key that counts the starts after which a node has used `env.call`, random numbers or the clock. With it, the ids
 * of calls, random numbers and times do not repeat after a crash. Other nodes do without it, which keeps more states equal.
 */
const STARTS = "$starts";

export const nodeStartCountIn = (stored: Stored): number => Number(stored[STARTS] ?? 0);

const WITH_EFFECTS = [
  "send",
  "trySend",
  "call",
  "store",
  "storeUnsynced",
  "sync",
  "storeLater",
  "later",
  "answer",
] as const;

type Member = readonly [name: string, value: object];

type Deferring = Pick<Env, "trySend" | "storeLater" | "later">;
type OfFaults = Pick<Env, "storeUnsynced" | "sync" | "fails">;

export class NodeEnv {
  readonly env: Env;
  readonly #around: NodeContext;
  readonly #stored: { [key: string]: Json };
  readonly #pending = new Map<string, { readonly sent: Json; readonly resolve: (reply: unknown) => void }>();
  /** For each write of `env.storeLater` that is under way, in order, what resumes the code that waits for it. */
  readonly #writing: (() => void)[] = [];
  readonly #earlierStarts: number;
  readonly #first: Pick<Env, "peers" | "settings">;
  /** The objects and functions of `env`, which is frozen. */
  readonly #members: readonly Member[];
  #calls = 0;
  #hasWrittenUnsynced = false;

  constructor({ node, nodes, stored, settings }: NodeStartInput, around: NodeContext) {
    this.#around = around;
    this.#stored = Object.assign(Object.create(null), stored);
    this.#earlierStarts = nodeStartCountIn(stored);
    const peers = Array.from({ length: nodes }, (_, id) => id).filter((id) => id !== node);
    this.#first = { peers, settings };
    const { wire, clock } = around;
    const decoded = (): Env["stored"] =>
      Object.fromEntries(
        this.#storedEntries()
          .filter(([key]) => key !== STARTS)
          .map(([key, json]) => [key, wire.decode(json)]),
      );
    const listed: Omit<Env, keyof Deferring | keyof OfFaults> = {
      id: node,
      nodes,
      peers: [...peers],
      settings: JSON.parse(JSON.stringify(settings)),
      get stored() {
        return decoded();
      },
      send: (to: number, message: unknown) =>
        around.emit(this.#sending(to, this.#encode(message, "message"), message)),
      call: <Reply>(to: number, request: unknown) => this.#call(to, request) as Promise<Reply>,
      store: (values: Env["stored"]) => this.#store(this.#encodeValues(values, "store")),
      answer: (id: number, result: unknown) =>
        around.emit({ kind: "answer", id, result: this.#encode(result, "result", "display") }),
      fire(hasDelay = (_: number) => true) {
        const timer = clock.timers.find(({ delay }) => hasDelay(delay));
        if (timer !== undefined) clock.fire(timer);
        return timer !== undefined;
      },
      advance(milliseconds: number) {
        if (!(milliseconds >= 0 && milliseconds < Infinity))
          around.refuse(`env.advance takes milliseconds, and got ${showValue(milliseconds)}`);
        clock.ahead += milliseconds;
      },
    };
    // Were these enumerable, a node that keeps a copy of `env` would not have the dumps that its checkpoints know.
    for (const [name, value] of Object.entries({ ...this.#deferring(), ...this.#ofFaults() }))
      Object.defineProperty(listed, name, { value, writable: true });
    for (const name of WITH_EFFECTS) Reflect.set(listed, name, this.#watched(name, (listed as Env)[name]));
    this.env = Object.freeze(listed as Env);
    this.#members = Object.getOwnPropertyNames(listed)
      .filter((name) => name !== "stored")
      .map((name): Member => [name, Reflect.get(listed, name)])
      .filter(([, value]) => Object(value) === value);
  }

  /** A library that takes `env` for its transport or storage may pass a payload or a callback as a further argument. */
  #watched(name: string, method: (...given: never[]) => unknown): unknown {
    return new Proxy(method, {
      apply: (_, __, given: never[]) => {
        if (given.slice(method.length).some((one) => one !== undefined))
          this.#around.wire.lost.add(`the further arguments of env.${name}`);
        try {
          return method(...given);
        } catch (error) {
          // The library may catch this as an error of its transport. Only a full stack is its own fault.
          if (!thrownText(error).includes("call stack"))
            this.#around.refuse(`env.${name} fails with ${thrownText(error)}`, error);
          this.#around.wire.lost.add(`a call of env.${name} during which the stack was full`);
          throw error;
        }
      },
    });
  }

  /** The members of `env` whose outcome comes as a later input. */
  #deferring(): Deferring {
    const { harness, wire, emit, refuse } = this.#around;
    return {
      trySend: (to, message) => {
        if (harness.sendFailed === undefined)
          refuse("the node uses env.trySend, but the harness has no `sendFailed(node, message, peer, env)`");
        emit({ ...this.#sending(to, this.#encode(message, "message"), message), canFail: true });
      },
      storeLater: (values) => {
        const job: Write = { $store: this.#encodeValues(values, "storeLater") };
        emit({
          kind: "job",
          queue: DISK,
          job,
          text: `store ${JSON.stringify(wire.display(values, "values"))}`,
        });
        return new Promise((resolve) => this.#writing.push(resolve));
      },
      later: (queue, job) => {
        if (typeof queue !== "string")
          refuse(`env.later takes the name of a queue first, and got ${showValue(queue)}`);
        if (harness.work === undefined)
          refuse("the node uses env.later, but the harness has no `work(node, job, queue, env)`");
        emit({ kind: "job", queue, job: this.#encode(job, "job") });
      },
    };
  }

  /** The members of `env` for writes that fail or are lost. */
  #ofFaults(): OfFaults {
    const { emit, fails, refuse } = this.#around;
    return {
      storeUnsynced: (values) => {
        this.#hasWrittenUnsynced = true;
        this.#store(this.#encodeValues(values, "storeUnsynced"), { unsynced: true });
      },
      sync: () => emit({ kind: "sync" }),
      fails: (name) =>
        typeof name === "string"
          ? fails(name)
          : refuse(`env.fails takes the name of a write, and got ${showValue(name)}`),
    };
  }

  /** Whether code may be waiting for `env.storeLater`. No dump can show what that code holds. */
  get isWriting(): boolean {
    return this.#writing.length > 0;
  }

  /** All that can make `env` behave differently later, as plain data. */
  state(): string {
    const pending = [...this.#pending.values()].map(({ sent }) => sent);
    return JSON.stringify([
      this.env.id,
      this.env.nodes,
      this.#first.settings,
      this.#storedEntries(),
      this.#earlierStarts,
      this.#calls,
      pending,
    ]);
  }

  /** The objects of `env` by name, split by whether the node has changed them. */
  members(): { readonly [kind in "unchanged" | "changed"]: Member[] } {
    const found: ReturnType<NodeEnv["members"]> = { unchanged: [], changed: [] };
    for (const [name, value] of this.#members) {
      const isUnchanged =
        typeof value === "function"
          ? Object.keys(value).length === 0
          : isSameInOrder(value, Reflect.get(this.#first, name));
      found[isUnchanged ? "unchanged" : "changed"].push([name, value]);
    }
    return found;
  }

  /** The effect that counts this start, if that has become necessary. It must precede the other effects of the call. */
  countStart(hasUsedWorld: boolean): Effect[] {
    // This store syncs. After an unsynced write, it would save that write from a crash, so it comes before the first.
    const isNeeded = hasUsedWorld || this.#calls > 0 || this.#hasWrittenUnsynced;
    if (!isNeeded || nodeStartCountIn(this.#stored) > this.#earlierStarts) return [];
    const values = { [STARTS]: this.#earlierStarts + 1 };
    Object.assign(this.#stored, values);
    return [{ kind: "store", values }];
  }

  /** The functions that resume the code that waits for replies. */
  waiting(): unknown[] {
    return [...this.#pending.values()].map(({ resolve }) => resolve);
  }

  /** Gives a message to the harness, or a reply to the call that waits for it. */
  async deliver(node: unknown, json: Json, from: number): Promise<void> {
    const { harness, wire } = this.#around;
    const envelope = (json as { readonly $rpc?: Envelope } | null)?.$rpc;
    if (envelope === undefined || Object.keys(json!).length > 1)
      await harness.receive(node, wire.decode(json), from, this.env);
    else if ("request" in envelope) {
      const result: unknown = harness.receive(node, wire.decode(envelope.request), from, this.env);
      // Awaiting a plain value would let a later store overtake the reply.
      const reply = typeof Object(result).then === "function" ? await result : result;
      const message = { $rpc: { call: envelope.call, reply: this.#encode(reply, "reply") } };
      const text = `reply ${envelope.call} ${JSON.stringify(wire.display(reply, "reply"))}`;
      this.#around.emit({ kind: "send", to: from, message, text });
    } else {
      this.#pending.get(envelope.call)?.resolve(wire.decode(envelope.reply));
      this.#pending.delete(envelope.call);
    }
  }

  /** Gives a job to the harness, or finishes the earliest write of `env.storeLater`. */
  work(node: unknown, job: Json, queue: string): unknown {
    const { harness, wire } = this.#around;
    const values = (job as Partial<Write> | null)?.$store;
    if (values === undefined || Object.keys(job!).length > 1)
      return harness.work?.(node, wire.decode(job), queue, this.env);
    this.#store(values);
    return this.#writing.shift()?.();
  }

  #sending(to: number, message: Json, shown: unknown, title?: string): Extract<Effect, { kind: "send" }> {
    const { harness, wire, refuse } = this.#around;
    if (!Number.isInteger(to) || to < 0 || to >= this.env.nodes)
      refuse(`a message goes to ${showValue(to)}, but nodes are the numbers from 0 to ${this.env.nodes - 1}`);
    let text = harness.text?.(shown);
    if (title !== undefined) text = `${title} ${text ?? JSON.stringify(wire.display(shown, "request"))}`;
    return { kind: "send", to, message, ...(text !== undefined && { text: String(text) }) };
  }

  #call(to: number, request: unknown): Promise<unknown> {
    const call = `${this.#earlierStarts + 1}.${++this.#calls}`;
    const message = { $rpc: { call, request: this.#encode(request, "request") } };
    this.#around.emit(this.#sending(to, message, request, `call ${call}`));
    return new Promise((resolve) => this.#pending.set(call, { sent: [to, message], resolve }));
  }

  #encodeValues(given: Env["stored"], method: keyof Env): Stored {
    if (typeof given !== "object" || given === null || Symbol.iterator in given)
      this.#around.refuse(`env.${method} takes an object such as { term: 2 }, and got ${showValue(given)}`);
    const entries = this.#around.wire
      .entriesOf(given)
      .map(([key, value]) => [key, this.#encode(value ?? null, key)] as const);
    return Object.fromEntries(entries);
  }

  #store(values: Stored, how: { readonly unsynced?: true } = {}): void {
    this.#around.emit({ kind: "store", values, ...how });
    for (const [key, json] of Object.entries(values))
      if (json === null) delete this.#stored[key];
      else this.#stored[key] = json;
  }

  #storedEntries(): [string, Json][] {
    return Object.entries(this.#stored).sort(([a], [b]) => (a < b ? -1 : 1));
  }

  #encode(value: unknown, path: string, how: "encode" | "display" = "encode"): Json {
    try {
      return this.#around.wire[how](value, path);
    } catch (error) {
      if (error instanceof Unsendable) this.#around.refuse(error.message);
      throw error;
    }
  }
}

/** The order of keys is state too. */
const isSameInOrder = (one: unknown, other: unknown): boolean =>
  isDeepStrictEqual(one, other) && hasSameJsonText(one, other);
