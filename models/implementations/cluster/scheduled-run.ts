/**
 * Servers that do what a counterexample of the model says: each timer runs out, each datagram arrives and each server ends when it is
 * their turn. After that the network is as it should be, and a client reads what the others have set.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ProgramClient, ReplicatedLog } from "../../../src/systems/language/load.ts";
import { replacements } from "../mutants.ts";
import { datagramOf } from "./datagrams.ts";
import { History, type Subject } from "./history.ts";
import { ServerLog, type ServerLogOptions } from "./server-log.ts";
import { buildServer, ServerProcess } from "./server-process.ts";
import { Wire } from "./wire.ts";

/** In milliseconds. */
const LONGEST_WAIT = 20_000;
const PATIENCE = 100;
const NEVER = 2 ** 31 - 1;

/** A message as the model has it. */
interface Message {
  readonly type: string;
  readonly ballot?: number;
  readonly from?: number;
  readonly to?: number;
  readonly log?: readonly unknown[];
  readonly length?: number;
  readonly client?: number;
}

interface Step {
  readonly action: string;
  readonly label: string;
  readonly choice: { readonly at?: number; readonly message?: Message; readonly point?: CrashPoint };
}

interface CrashPoint {
  readonly at: number;
  readonly during?: {
    readonly call: { readonly handler: string; readonly message?: Message };
    readonly effects: readonly { readonly kind: string }[];
  };
}

/** On its way to a server. */
interface Datagram {
  readonly to: number;
  readonly bytes: Buffer;
}

interface Trace {
  readonly target: string;
  readonly bounds: { readonly nodes: number; readonly clients: number };
  readonly trace: { readonly steps: readonly Step[] };
}

/** The program is a store with one object. */
export interface Schedule extends Subject {
  /** The file of the trace. */
  readonly file: string;
  readonly out: string;
}

/** @returns the exit code of `muchado linearize`  @throws Error where the servers do not do as the trace says */
export async function runScheduled(schedule: Schedule): Promise<number> {
  const { file, out } = schedule;
  const { target, bounds, trace } = read(file);
  const replace = replacements.get(target) ?? [];
  const program = buildServer(join(out, "build"), { nodes: bounds.nodes, replace });
  const run = await ScheduledRun.open(schedule, { program, nodes: bounds.nodes });
  try {
    for (const [i, step] of trace.steps.entries()) {
      process.stdout.write(`${String(i + 1).padStart(3)}  ${step.label}\n`);
      await run.take(step);
    }
    await run.read(bounds.clients);
  } finally {
    await run.close();
  }
  return run.history.judge(join(out, "history.jsonl"));
}

/** A call of a handler. */
interface Call {
  readonly handler: string;
  readonly at: number;
  readonly message?: Message | undefined;
}

class ScheduledRun {
  readonly history: History;
  readonly #subject: Subject;
  readonly #servers: readonly ServerProcess[];
  readonly #wire: Wire;
  /** All that servers have sent each other: a datagram may arrive again. */
  readonly #held: readonly Datagram[];
  readonly #free: () => void;
  readonly #logs: ServerLog[] = [];
  readonly #isOver = new AbortController();

  private constructor(
    subject: Subject,
    parts: { servers: readonly ServerProcess[]; wire: Wire; held: readonly Datagram[]; free: () => void },
  ) {
    this.history = new History(subject);
    this.#subject = subject;
    this.#servers = parts.servers;
    this.#wire = parts.wire;
    this.#held = parts.held;
    this.#free = parts.free;
  }

  static async open(schedule: Schedule, { program, nodes }: { program: string; nodes: number }) {
    const held: Datagram[] = [];
    let isFree = false;
    const wire = await Wire.open(nodes, (datagram, deliver) => {
      if (isFree) deliver();
      else held.push(datagram);
    });
    const { peers } = wire;
    const servers = wire.ports.map(
      (port, id) => new ServerProcess({ program, id, folder: schedule.out, heartbeat: 0, port, peers }),
    );
    await Promise.all(servers.map((server) => server.start()));
    const free = (): void => {
      isFree = true;
    };
    return new ScheduledRun(schedule, { servers, wire, held, free });
  }

  async take({ action, choice: { at, message, point } }: Step): Promise<void> {
    if (point) return this.#crash(point);
    const acting = at ?? message!.to!;
    await this.#call({ handler: action, at: acting, message });
    await this.#servers[acting]!.rests();
  }

  /** Lets the network be, and has a new client read what each of the others has set. */
  async read(clients: number): Promise<void> {
    // Who led before may learn only now that its entries are stored, and tell its clients.
    for (const { to, bytes } of this.#held)
      if (datagramOf(bytes).type === "accepted") await this.#wire.deliver(to, bytes);
    for (const server of this.#servers) await server.rests();
    await within(PATIENCE, () => undefined);
    this.#free();
    const me = clients + 1;
    const options = { client: me, patience: PATIENCE, signal: AbortSignal.timeout(LONGEST_WAIT) };
    const reader = await this.#client(this.#wire.ports, options);
    for (let client = 0; client < clients; client++) await this.#record(me, reader, "get", keyOf(client));
  }

  async close(): Promise<void> {
    this.#isOver.abort();
    await Promise.all(this.#servers.map((server) => server.kill()));
    for (const log of this.#logs) log.close();
    this.#wire.close();
  }

  async #call({ handler, at, message }: Call): Promise<void> {
    const server = this.#servers[at]!;
    if (handler === "on_election_timeout") return server.tell("election");
    if (handler === "on_heartbeat_timeout") return server.tell("heartbeat");
    if (message!.type === "request") {
      const me = message!.client! + 1;
      const options = { client: me, patience: NEVER, signal: this.#isOver.signal };
      const client = await this.#client([this.#wire.ports[at]!], options);
      void this.#record(me, client, "set", keyOf(message!.client!), "x");
      return;
    }
    const isSought = ({ to, bytes }: Datagram): boolean => to === at && isSame(bytes, message!);
    const found = await within(LONGEST_WAIT, () => this.#held.find(isSought));
    if (found === undefined) throw new Error(`no server has sent what ${handler} is to receive`);
    await this.#wire.deliver(at, found.bytes);
  }

  async #crash({ at, during }: CrashPoint): Promise<void> {
    const server = this.#servers[at]!;
    if (during) {
      const stored = during.effects.filter(({ kind }) => kind === "persist").length;
      server.tell(`end persist ${stored + 1}`);
      await server.rests();
      let hasEnded = false;
      void server.ended.then(() => {
        hasEnded = true;
      });
      await this.#call({ ...during.call, at });
      if (!(await within(LONGEST_WAIT, () => hasEnded || undefined)))
        throw new Error(`server n${at + 1} stores nothing in ${during.call.handler}`);
    } else await server.kill();
    await server.start();
  }

  /** A client that has no server lead: it asks some of them, one after another, whoever leads. */
  async #client(
    ports: readonly number[],
    options: Pick<ServerLogOptions, "client" | "patience" | "signal">,
  ): Promise<ProgramClient> {
    const once = {
      ...options,
      tries: 1,
      random: Math.random,
      disturb: (deliver: () => void): void => deliver(),
    };
    const logs = await Promise.all(ports.map((port) => ServerLog.open({ ...once, port })));
    this.#logs.push(...logs);
    const log: ReplicatedLog = {
      pull: async () => [],
      async push(entries) {
        for (const one of logs) {
          const committed = await one.push(entries);
          if (committed !== undefined) return committed;
        }
        return undefined;
      },
    };
    return this.#subject.program.client(options.client, () => log);
  }

  /** A call that is not answered before all is over stays without an end. */
  async #record(
    me: number,
    client: ProgramClient,
    procedure: string,
    ...given: readonly string[]
  ): Promise<void> {
    await this.history.record(me, client, { procedure, arguments: given }).catch(() => {});
  }
}

/** @throws Error if it is no trace of the model in JSON */
function read(file: string): Trace {
  const text = readFileSync(file, "utf8");
  if (!text.startsWith("{")) throw new Error(`${file} is not JSON: have it written with --trace-format json`);
  const trace = JSON.parse(text) as Trace;
  if (!trace.target?.startsWith("multi-paxos-c"))
    throw new Error(`${file} is no trace of multi-paxos-c or one of its mutants`);
  return trace;
}

/** Each client sets a key of its own. */
const keyOf = (client: number): string => String.fromCharCode(97 + client);

function isSame(bytes: Buffer, message: Message): boolean {
  const { type, from, ballot, length } = datagramOf(bytes);
  return (
    type === message.type &&
    from === message.from &&
    ballot === message.ballot &&
    length === (message.log?.length ?? message.length ?? 0)
  );
}

/** Looks again and again until there is something, for some milliseconds. */
async function within<T>(milliseconds: number, look: () => T | undefined): Promise<T | undefined> {
  for (const end = Date.now() + milliseconds; Date.now() < end;) {
    const found = look();
    if (found !== undefined) return found;
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
  return look();
}
