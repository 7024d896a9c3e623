/** The connection to the Redis-compatible server through which machines share a simulation or a search. */

import type { Queue, QueueEvents, Worker } from "bullmq";
import type { Redis } from "ioredis";
import { UsageError } from "../process/usage-error.ts";

/** Both packages are optional, and are loaded only for `--queue`. */
interface Packages {
  readonly bullmq: typeof import("bullmq");
  readonly ioredis: Pick<typeof import("ioredis"), "Redis">;
}

/** How long a lost connection is retried, and at which interval. */
const PATIENCE_MILLISECONDS = 10_000;
const RETRY_MILLISECONDS = 500;
/** The prefix of all keys and channels on the server. */
export const PREFIX = "muchado";
/** A worker must renew the lock of its job within this time, or the job goes to another worker. */
const LOCK_MILLISECONDS = 10_000;
/** After losing this many workers, the job itself is the likely cause. */
const MOST_LOSSES = 10;

const retryStrategy = (times: number): number | null =>
  times * RETRY_MILLISECONDS > PATIENCE_MILLISECONDS ? null : RETRY_MILLISECONDS;

export class Server {
  /** The address, without a password. */
  readonly name: string;
  readonly #url: string;
  readonly #packages: Packages;
  readonly #speaker: Redis;
  readonly #listener: Redis;
  readonly #hearers = new Map<string, (message: unknown) => void>();
  readonly #lost = new AbortController();

  private constructor(url: string, name: string, packages: Packages) {
    this.#url = url;
    this.name = name;
    this.#packages = packages;
    const connection = (): Redis =>
      new packages.ioredis.Redis(url, { lazyConnect: true, maxRetriesPerRequest: null, retryStrategy });
    [this.#speaker, this.#listener] = [connection(), connection()];
    this.#listener.on("message", (channel: string, text: string) => this.#hear(channel, text));
  }

  /**
   * @param option the option that gave the address, for messages
   * @throws UsageError if the address is malformed, or no server answers
   */
  static async connect(option: string, url: string): Promise<Server> {
    const server = new Server(url, nameOf(option, url), await loadPackages(option));
    for (const connection of [server.#speaker, server.#listener]) {
      let why = "";
      connection.on("error", (error: NodeJS.ErrnoException) => {
        why ||= error.message || (error.code ?? "");
      });
      try {
        await connection.connect();
        await connection.ping();
      } catch (error) {
        server.#speaker.disconnect();
        server.#listener.disconnect();
        throw new UsageError(refusal(option, server.name, why || (error as Error).message));
      }
      connection.on("end", () => server.#lost.abort(new Error(`${server.name} went away`)));
    }
    return server;
  }

  /** Aborted, with an error as its reason, when the server has not answered for a while. */
  get lost(): AbortSignal {
    return this.#lost.signal;
  }

  /** Publishes a message on a channel. */
  say(channel: string, message: object): void {
    this.#speaker.publish(`${PREFIX}:${channel}`, JSON.stringify(message)).catch(() => {});
  }

  /** Subscribes to a channel. The messages are not validated. */
  async listen(channel: string, hear: (message: unknown) => void): Promise<void> {
    this.#hearers.set(`${PREFIX}:${channel}`, hear);
    await this.#listener.subscribe(`${PREFIX}:${channel}`);
  }

  /** Unsubscribes from a channel. */
  leave(channel: string): void {
    this.#hearers.delete(`${PREFIX}:${channel}`);
    this.#listener.unsubscribe(`${PREFIX}:${channel}`).catch(() => {});
  }

  #hear(channel: string, text: string): void {
    let message: unknown;
    try {
      message = JSON.parse(text);
    } catch {
      // Muchado publishes only JSON, so this is another program's message.
      return;
    }
    this.#hearers.get(channel)?.(message);
  }

  /** Whether the server drops keys when it is full, as far as it tells. */
  async evictsKeys(): Promise<boolean> {
    const info = await this.#speaker.info("memory").catch(() => "");
    return /^maxmemory_policy:allkeys/m.test(info) && /^maxmemory:[1-9]/m.test(info);
  }

  /** Opens a connection that does not reconnect. */
  connectOnce(): Redis {
    return quiet(new this.#packages.ioredis.Redis(this.#url, { retryStrategy: () => null }));
  }

  /** Opens a job queue. */
  queue<Job>(name: string): Queue<Job> {
    return quiet(new this.#packages.bullmq.Queue<Job>(name, { ...this.#options, skipMetasUpdate: true }));
  }

  /** Opens the events of a job queue, from the first one on. */
  events(name: string): QueueEvents {
    return quiet(new this.#packages.bullmq.QueueEvents(name, { ...this.#options, lastEventId: "0-0" }));
  }

  /**
   * Starts to process jobs, `concurrency` at a time. If `carryOut` returns `undefined`, the job goes back into the
   * queue.
   */
  worker<Job, Result>(
    name: string,
    concurrency: number,
    carryOut: (job: Job) => Promise<Result | undefined>,
  ): Worker {
    const { Worker, WaitingError } = this.#packages.bullmq;
    const worker = quiet(
      new Worker<Job, Result>(
        name,
        async (job, token) => {
          const result = await carryOut(job.data);
          if (result !== undefined) return result;
          await job.moveToWait(token);
          throw new WaitingError();
        },
        {
          ...this.#options,
          concurrency,
          lockDuration: LOCK_MILLISECONDS,
          stalledInterval: LOCK_MILLISECONDS / 2,
          maxStalledCount: MOST_LOSSES,
          runRetryDelay: RETRY_MILLISECONDS,
          autorun: false,
        },
      ),
    );
    // If its first connection is reset, a running worker retries without ever yielding to timers or signals.
    worker
      .waitUntilReady()
      .then(() => worker.run())
      .catch(() => {});
    return worker;
  }

  /** Removes a queue with all that is in it. */
  async remove(name: string): Promise<void> {
    const queue = this.queue(name);
    await queue.obliterate({ force: true });
    await queue.close();
  }

  get #options() {
    return { prefix: PREFIX, connection: { url: this.#url, retryStrategy } };
  }
}

/** Ignores an emitter's errors, which would otherwise end the process. The two main connections detect a lost server. */
function quiet<T extends { on(event: "error", hear: () => void): unknown }>(emitter: T): T {
  emitter.on("error", () => {});
  return emitter;
}

function nameOf(option: string, url: string): string {
  const address = URL.canParse(url) ? new URL(url) : undefined;
  if (address === undefined || !["redis:", "rediss:"].includes(address.protocol) || address.hostname === "")
    throw new UsageError(
      `${option}: it takes the address of a Redis server, such as redis://127.0.0.1:6379, and not ${JSON.stringify(url.replace(/\/\/[^/]*@/, "//…@"))}`,
    );
  return `${address.protocol}//${address.host}${address.pathname}`;
}

function refusal(option: string, name: string, why: string): string {
  if (/NOAUTH|WRONGPASS/.test(why))
    return `${option}: ${name} wants another password, which is given as redis://:PASSWORD@HOST`;
  return `${option}: no Redis server answers at ${name} (${why}); \`redis-server\` starts one`;
}

async function loadPackages(option: string): Promise<Packages> {
  try {
    const [bullmq, ioredis] = await Promise.all([import("bullmq"), import("ioredis")]);
    return { bullmq, ioredis };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_MODULE_NOT_FOUND") throw error;
    throw new UsageError(`${option} needs packages that are not installed: npm install bullmq ioredis`);
  }
}
