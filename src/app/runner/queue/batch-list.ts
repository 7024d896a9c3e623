/**
 * All that a simulation keeps at the server: one list of the batches of runs that nobody has taken. It expires unless its
 * coordinator renews it, so a killed simulation leaves nothing behind. Workers report on a channel.
 */

import type { RunRange, RunRangeReport } from "../../../search/simulate/tally.ts";
import type { QueueServer } from "./server.ts";

const LIFE_SECONDS = 60;

export interface WorkerIdentity {
  readonly name: string;
  readonly threads: number;
}

/** A worker's report on a batch. It repeats `working` while it has one. A batch that it `left` must be done again. */
export type SimulationBatchReport =
  | ({ readonly kind: "working" | "left" } & RunRange)
  | ({ readonly kind: "failed"; readonly why: string } & RunRange)
  | ({ readonly kind: "done"; readonly by: WorkerIdentity } & RunRangeReport);

export class SimulationBatchQueue {
  readonly #server: QueueServer;
  readonly #channel: string;
  readonly #key: string;

  constructor(server: QueueServer, id: string) {
    this.#server = server;
    this.#channel = `runs:${id}`;
    this.#key = `${server.prefix}:simulation:${id}`;
  }

  /** Adds batches at the end, or at the front if they are overdue. */
  put(batches: readonly RunRange[], { isOverdue = false } = {}): void {
    if (batches.length === 0) return;
    const texts = batches.map(({ from, to }) => JSON.stringify({ from, to }));
    const push = [isOverdue ? "lpush" : "rpush", this.#key, ...texts];
    void this.#server.ask((redis) => redis.multi([push, ["expire", this.#key, LIFE_SECONDS]]).exec());
  }

  /** The first runs of the batches that wait; `undefined` if the server is lost. It renews the list. */
  async waiting(): Promise<ReadonlySet<number> | undefined> {
    void this.#server.ask((redis) => redis.expire(this.#key, LIFE_SECONDS));
    const texts = await this.#server.ask((redis) => redis.lrange(this.#key, 0, -1));
    return texts && new Set(texts.map((text) => (JSON.parse(text) as RunRange).from));
  }

  /** Takes the first batch; `undefined` if there is none. */
  async take(): Promise<RunRange | undefined> {
    const text = await this.#server.ask((redis) => redis.lpop(this.#key));
    return text ? (JSON.parse(text) as RunRange) : undefined;
  }

  report(report: SimulationBatchReport): Promise<unknown> {
    return this.#server.say(this.#channel, report);
  }

  listen(hear: (report: SimulationBatchReport) => void): Promise<void> {
    return this.#server.listen(this.#channel, (message) => hear(Object(message) as SimulationBatchReport));
  }

  async remove(): Promise<void> {
    this.#server.leave(this.#channel);
    await this.#server.ask((redis) => redis.del(this.#key));
  }
}
