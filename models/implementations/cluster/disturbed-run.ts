/**
 * A program on servers that are killed and started again, under a network that drops, delays and repeats. Each client has a server of its own,
 * and lives on when that is killed.
 */

import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type { ProgramCall } from "../../../src/systems/language/load.ts";
import { History, type Subject } from "./history.ts";
import { ServerGroup } from "./server-group.ts";
import { ServerLog } from "./server-log.ts";

const MIN_SERVERS = 3;
/** In milliseconds. */
const HEARTBEAT = 50;
const LONGEST_DELAY = 10;
const PATIENCE = 50;
const FIRST_REST = 250;
/** How often a client asks its server before an operation has failed. */
const TRIES = 12;
/** Of a hundred datagrams. */
const LOST = 10;
const REPEATED = 10;

export interface Disturbance extends Subject {
  /** How many calls are to return, those of all clients together. */
  readonly requests: number;
  readonly kills: number;
  readonly seconds: number;
  readonly seed: number;
  readonly out: string;
}

/** @returns the exit code: that of `muchado linearize`, or 2 if not all was done in time */
export async function runDisturbed(disturbance: Disturbance): Promise<number> {
  const { requests, seed, out } = disturbance;
  const run = new DisturbedRun(disturbance);
  await run.toTheEnd();
  const { answered, givenUp } = run.history;
  const wanted = answered < requests ? ` of ${requests}` : "";
  const figures = `${answered}${wanted} calls answered, ${givenUp} given up, ${run.killed} servers killed`;
  process.stdout.write(
    `${figures}; seed ${seed}; history, events and what the servers stored are in ${out}\n`,
  );
  const verdict = run.history.judge(join(out, "history.jsonl"));
  return verdict === 0 && answered < requests ? 2 : verdict;
}

class DisturbedRun {
  readonly history: History;
  killed = 0;
  readonly #disturbance: Disturbance;
  readonly #random: () => number;
  readonly #isOver = new AbortController();
  readonly #logs: ServerLog[] = [];

  constructor(disturbance: Disturbance) {
    this.history = new History(disturbance);
    this.#disturbance = disturbance;
    this.#random = lehmer(disturbance.seed);
  }

  async toTheEnd(): Promise<void> {
    const { program, seconds, out } = this.#disturbance;
    const { objects, workloads } = program;
    const servers = await ServerGroup.open({
      count: Math.max(MIN_SERVERS, workloads.length),
      objects,
      folder: out,
      heartbeat: HEARTBEAT,
      fate: (_, deliver) => this.#disturb(deliver),
    });
    const timer = setTimeout(() => this.#isOver.abort(), seconds * 1000);
    try {
      await servers.startAll();
      const clients = workloads.map((workload, id) => this.#runClient(servers, id, workload));
      const failures = await Promise.all(
        [this.#killSome(servers), ...clients].map((one) => this.#failureOf(one)),
      );
      for (const failure of failures) if (failure !== undefined) throw failure;
    } finally {
      clearTimeout(timer);
      this.#isOver.abort();
      await servers.close();
      for (const log of this.#logs) log.close();
    }
  }

  /** What somebody ends with who goes wrong; then it is over for all. */
  async #failureOf(one: Promise<void>): Promise<unknown> {
    try {
      await one;
    } catch (error) {
      if (this.#isOver.signal.aborted) return undefined;
      this.#isOver.abort();
      return error;
    }
    return undefined;
  }

  /** A client makes its calls over and over again, each one of several. */
  async #runClient(
    servers: ServerGroup,
    id: number,
    workload: readonly (readonly ProgramCall[])[],
  ): Promise<void> {
    const { program, requests } = this.#disturbance;
    const logs = new Map<string, ServerLog>();
    for (const object of program.objects)
      logs.set(object, await this.#open(id + 1, servers.portOf(object, id)));
    const client = program.client(id + 1, (object) => logs.get(object)!);
    let failures = 0;
    for (let step = 0; this.history.answered < requests; step++) {
      const call = this.#oneOf(workload[step % workload.length]!);
      failures = (await this.history.record(id + 1, client, call)) ? 0 : failures + 1;
      // Who gives up would only be in the way of the others if it called again at once.
      const longest = failures === 0 ? 0 : FIRST_REST * 2 ** Math.min(failures, 4);
      await pause(this.#random() * longest, undefined, { signal: this.#isOver.signal });
    }
  }

  async #open(client: number, port: number): Promise<ServerLog> {
    const log = await ServerLog.open({
      client,
      port,
      patience: PATIENCE,
      tries: TRIES,
      signal: this.#isOver.signal,
      disturb: (deliver) => this.#disturb(deliver),
      random: this.#random,
    });
    this.#logs.push(log);
    return log;
  }

  /** Kills one server after another, spread evenly over the calls, and starts each again. */
  async #killSome(servers: ServerGroup): Promise<void> {
    const { requests, kills } = this.#disturbance;
    while (this.killed < kills && !this.#isOver.signal.aborted) {
      if (this.history.answered * (kills + 1) < requests * (this.killed + 1)) {
        await pause(5);
        continue;
      }
      const id = Math.floor(this.#random() * servers.count);
      await servers.kill(id);
      this.killed++;
      await pause(this.#random() * 10 * HEARTBEAT);
      await servers.start(id);
    }
  }

  #disturb(deliver: () => void): void {
    const chance = this.#random() * 100;
    if (chance < LOST) return;
    const late = (): void => {
      if (!this.#isOver.signal.aborted) deliver();
    };
    const times = chance < LOST + REPEATED ? 2 : 1;
    for (let time = 0; time < times; time++) setTimeout(late, this.#random() * LONGEST_DELAY);
  }

  #oneOf<T>(values: readonly T[]): T {
    return values[Math.floor(this.#random() * values.length)]!;
  }
}

/** Numbers in 0..1; the same for the same seed (Park and Miller 1988). */
function lehmer(seed: number): () => number {
  const modulus = 2 ** 31 - 1;
  let state = (seed % (modulus - 1)) + 1;
  return () => {
    state = (state * 48271) % modulus;
    return state / modulus;
  };
}
