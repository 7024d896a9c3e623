/** An object of a program, as one of its clients works on it: a log that all of them share, and what this one has invoked. */

import type { CompiledAdo } from "./compile/flow.ts";
import {
  type InvokedMethod,
  type OperationRequest,
  type RuntimeError,
  runMethodLog,
} from "./compile/run-procedure.ts";
import { failValue, type Value } from "./compile/values.ts";

type Invocation = InvokedMethod["request"];

/** A method that was invoked. Its client and its number tell it from all others in the log. */
export interface LogEntry {
  /** From 1. */
  readonly client: number;
  /** From 1; later ones of a client have larger numbers. */
  readonly number: number;
  /** Which method it is, with its arguments. */
  readonly text: string;
}

/**
 * A replicated log, as one client reaches it. Where an operation fails, it answers `undefined`; it may have taken effect, or do so later.
 * An operation that rejects ends the call that wants it.
 */
export interface ReplicatedLog {
  /** Makes the client the only one who can append, until another one pulls. Answers what the log holds, committed or not. */
  pull(): Promise<readonly LogEntry[] | undefined>;
  /**
   * Appends the entries, in their order, unless they are there, and commits them; only where nobody else has pulled. Answers the log up to
   * the last of them.
   */
  push(entries: readonly LogEntry[]): Promise<readonly LogEntry[] | undefined>;
}

export interface ReplicatedObjectOptions {
  readonly type: CompiledAdo;
  readonly log: ReplicatedLog;
  /** The client that works on it. */
  readonly me: number;
  /** Whether the program sees nothing of a method but what a push answers. */
  readonly trustsPushesOnly: boolean;
}

export class ReplicatedObject {
  readonly #options: ReplicatedObjectOptions;
  /** The log that the client continues; none where it does not own the object. */
  #adopted: readonly LogEntry[] | undefined;
  /** What it has invoked there, and not heard to be committed. */
  #invoked: readonly LogEntry[] = [];
  #count = 0;
  #isPreempted = false;

  constructor(options: ReplicatedObjectOptions) {
    this.#options = options;
  }

  /** What an operation of the client answers. */
  async answer(request: OperationRequest): Promise<Value | RuntimeError> {
    switch (request.kind) {
      case "pull":
        return this.#pull();
      case "invoke":
        return this.#invoke(request);
      case "push":
        return this.#push();
    }
  }

  async #pull(): Promise<Value | RuntimeError> {
    this.#adopted = await this.#options.log.pull();
    this.#invoked = [];
    this.#isPreempted = false;
    if (this.#adopted === undefined) return failValue;
    const done = this.#replay(this.#adopted);
    return done.kind === "fault" ? done : done.state;
  }

  #invoke(invocation: Invocation): Value | RuntimeError {
    if (this.#adopted === undefined) return failValue;
    const entry = { client: this.#options.me, number: ++this.#count, text: textOf(invocation) };
    this.#invoked = [...this.#invoked, entry];
    const done = this.#replay([...this.#adopted, ...this.#invoked]);
    return done.kind === "fault" ? done : done.answer;
  }

  /**
   * A client that pushes again may own nothing any more, and would push for ever. Where the program cannot tell, it pulls anew and sends the
   * same entries: that is as if its pull had taken until now.
   */
  async #push(): Promise<Value | RuntimeError> {
    const { log, trustsPushesOnly } = this.#options;
    if (this.#invoked.length === 0) return failValue;
    if (this.#isPreempted && trustsPushesOnly && (await log.pull()) === undefined) return failValue;
    const committed = await log.push(this.#invoked);
    this.#isPreempted = committed === undefined;
    if (committed === undefined) return failValue;
    this.#adopted = committed;
    this.#invoked = [];
    const done = this.#replay(committed);
    return done.kind === "fault" ? done : done.answer;
  }

  /** The state of the object behind a log, and the answer of the log's last method. */
  #replay(log: readonly LogEntry[]): ReturnType<typeof runMethodLog> {
    const { type } = this.#options;
    return runMethodLog(type, type.initialStates[0]!, log.map(parseInvocation));
  }
}

function textOf({ method, arguments: given, request }: Invocation): string {
  return JSON.stringify(request === undefined ? [method, given] : [method, given, request]);
}

function parseInvocation({ client, text }: LogEntry): InvokedMethod {
  const [method, given, request] = JSON.parse(text) as [string, Value[], Value?];
  const invocation: Invocation = { kind: "invoke", object: 0, method, arguments: given };
  return { me: client, request: request === undefined ? invocation : { ...invocation, request } };
}
