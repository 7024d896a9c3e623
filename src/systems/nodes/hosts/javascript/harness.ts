/** What a JavaScript harness exports as `node`, and what its handlers get. */

import { didYouMean } from "../../../../base/suggestion.ts";
import { HostError, type Json } from "../host.ts";

/** The world of one node. Every handler of the node gets the same object. */
export interface Env {
  /** Its number, from 0. */
  readonly id: number;
  readonly nodes: number;
  /** The numbers of the other nodes. Each node has a list of its own, which it may change. */
  readonly peers: number[];
  /** The model's `settings`. */
  readonly settings: { readonly [name: string]: Json };
  /** What it has stored so far, also before a crash. */
  readonly stored: { readonly [key: string]: unknown };
  /** Sends a copy of the message. */
  send(to: number, message: unknown): void;
  /** Sends like `send`. If it is the latest such message to that node, `sendFailed` may get it back, even if it arrives. */
  trySend(to: number, message: unknown): void;
  /** Sends a request, and resolves to what `receive` returns at the other node. It stays pending while no reply comes. */
  call<Reply = unknown>(to: number, request: unknown): Promise<Reply>;
  /** Writes all these keys at once, durably. `null` and `undefined` delete a key. */
  store(values: { readonly [key: string]: unknown }): void;
  /** Writes like `store`, without a sync. A crash loses any number of the latest such writes, until `sync` or `store` is called. */
  storeUnsynced(values: { readonly [key: string]: unknown }): void;
  /** Makes all writes so far durable. */
  sync(): void;
  /** Whether the write of this name must return an error. Only the fault `fail` makes it true. */
  fails(name: string): boolean;
  /** Stores as a later step of the queue `disk`, and resolves then. Other inputs can come first, and a crash loses the write. */
  storeLater(values: { readonly [key: string]: unknown }): Promise<void>;
  /** Has `work` called with a copy of the job, as a later step and in order within the queue. A crash loses the job. */
  later(queue: string, job: unknown): void;
  /** Answers the client of a request. */
  answer(id: number, result: unknown): void;
  /**
   * Fires the earliest pending timer of the node whose delay in milliseconds passes the test, and moves the clock to its time.
   * @returns whether there was one
   */
  fire(hasDelay?: (delay: number) => boolean): boolean;
  /** Lets time pass before the call ends. All timers that become due fire, in order. */
  advance(milliseconds: number): void;
}

/** An `Observation` in JavaScript's own values. Further fields show in traces. */
export interface Observed {
  readonly term?: number | bigint | undefined;
  readonly leads?: boolean | undefined;
  readonly log?: readonly { readonly term: number | bigint; readonly value?: unknown }[] | undefined;
  readonly compacted?: number | bigint | undefined;
  readonly committed?: number | bigint | undefined;
  readonly applied?: number | bigint | readonly unknown[] | undefined;
  readonly members?:
    | {
        readonly voters: readonly number[];
        readonly outgoing?: readonly number[] | undefined;
        readonly learners?: readonly number[] | undefined;
      }
    | undefined;
  readonly paxos?: ObservedPaxos | undefined;
  readonly [name: string]: unknown;
}

type Ballot = number | bigint | readonly (number | bigint)[] | null | undefined;

/** A `PaxosReport` in JavaScript's own values. */
export type ObservedPaxos = {
  readonly promise: Ballot;
  readonly leads: boolean;
  readonly compacted?: number | bigint | undefined;
  readonly decided: number | bigint;
} & (
  | { readonly accepted: Ballot; readonly log: readonly unknown[] }
  | { readonly slots: readonly ({ readonly ballot?: Ballot; readonly value?: unknown } | null | undefined)[] }
);

/** Any handler may be asynchronous. A call ends when no microtask, tick or immediate is left, even if its promise is pending. */
export interface Harness<Node> {
  /** Makes a node, at first and after each crash. */
  start(env: Env): Node | Promise<Node>;
  receive(node: Node, message: unknown, from: number, env: Env): unknown;
  /** A handler for each timer of the model. Without `timers`, each of them is `env.fire()`. */
  readonly timers?: { readonly [name: string]: (node: Node, env: Env) => unknown };
  request?(node: Node, request: Json, id: number, env: Env): unknown;
  /** Does a job of `env.later`. */
  work?(node: Node, job: unknown, queue: string, env: Env): unknown;
  /** Tells the node that a message of `env.trySend` has failed. */
  sendFailed?(node: Node, message: unknown, peer: number, env: Env): unknown;
  observe(node: Node, env: Env): Observed | Promise<Observed>;
  /** A value that shows the whole state of the node, in place of its object graph and clock. The delays of its timers are added. */
  dump?(node: Node): unknown;
  /** How traces show a message. */
  text?(message: unknown): string;
  /** The classes whose instances occur in messages and stored values. Their constructors are not called. */
  readonly classes?: readonly (abstract new (
    ...given: never[]
  ) => unknown)[];
}

/** Returns the harness. With it, TypeScript infers the type of the node from `start`. */
export function defineNode<Node>(harness: Harness<Node>): Harness<Node> {
  return harness;
}

const REQUIRED = ["start", "receive", "observe"];
const FUNCTIONS = [...REQUIRED, "request", "work", "sendFailed", "dump", "text"];
const MEMBERS = [...FUNCTIONS, "timers", "classes"];

/** Validates what a file exports as `node`.  @throws HostError if it is missing or malformed */
export function asHarness(node: unknown, file: string): Harness<unknown> {
  const problem = problemOf(node);
  if (problem !== undefined) throw new HostError(`${file}: ${problem}`);
  return node as Harness<unknown>;
}

function problemOf(node: unknown): string | undefined {
  if (typeof node !== "object" || node === null)
    return "no harness is exported; write `export const node = defineNode({ start, receive, observe })`";
  const members = node as { readonly [name: string]: unknown };
  const unknown = Object.keys(members).find((name) => !MEMBERS.includes(name));
  if (unknown !== undefined)
    return `a harness has no \`${unknown}\`; ${didYouMean(unknown, MEMBERS) ?? `it can have ${MEMBERS.join(", ")}`}`;
  const missing = REQUIRED.find((name) => members[name] === undefined);
  if (missing !== undefined) return `the harness lacks \`${missing}\``;
  const isFunction = (value: unknown): boolean => typeof value === "function";
  const wrong = FUNCTIONS.find((name) => members[name] !== undefined && !isFunction(members[name]));
  if (wrong !== undefined) return `\`${wrong}\` must be a function`;
  const { timers = {}, classes = [] } = members;
  if (typeof timers !== "object" || timers === null || !Object.values(timers).every(isFunction))
    return "`timers` must have a function for each name, as in { election(node, env) { … } }";
  if (!Array.isArray(classes) || !classes.every(isFunction)) return "`classes` must be a list of classes";
  const names = [...new Set(classes)].map(({ name }) => name);
  const repeated = names.find((name, i) => names.indexOf(name) < i);
  if (repeated === undefined) return undefined;
  return `two of its \`classes\` are named ${repeated}, and a message keeps only that name: encode one of them yourself`;
}
