/** The connection to the Redis-compatible server through which machines share a run. */

import type { Redis } from "ioredis";
import { waitForAbort } from "../../../search/explore/paths/interruptible.ts";
import { ServiceError, UsageError } from "../process/usage-error.ts";
import { parseQueueAddress, type QueueAddress, URL_ESCAPES_HINT } from "./address.ts";
import { expireKeysOfScripts } from "./expiring-keys.ts";

/** How long a server may be unreachable or silent. */
const PATIENCE_SECONDS = 10;
const RETRY_MILLISECONDS = 500;

const retryStrategy = (times: number): number | null =>
  times * RETRY_MILLISECONDS > 1000 * PATIENCE_SECONDS ? null : RETRY_MILLISECONDS;

interface ConnectionOptions {
  readonly lazyConnect?: boolean;
  readonly maxRetriesPerRequest?: null;
  readonly retryStrategy: (times: number) => number | null;
}

export class QueueServer {
  /** The address, without a password. */
  readonly name: string;
  readonly database: number;
  /** What all keys and channels begin with. */
  readonly prefix: string;
  readonly #open: (options: ConnectionOptions) => Redis;
  readonly #connections = new Set<Redis>();
  readonly #speaker: Redis;
  readonly #listener: Redis;
  readonly #hearers = new Map<string, (message: unknown) => void>();
  readonly #lost = new AbortController();

  private constructor({ url, name, database, prefix }: QueueAddress, Client: typeof Redis) {
    [this.name, this.database, this.prefix] = [name, database, prefix];
    // The check for readiness needs INFO, which a server may deny.
    this.#open = (options) =>
      new Client(url, { enableReadyCheck: false, disconnectTimeout: 100, ...options });
    const lasting = { lazyConnect: true, maxRetriesPerRequest: null, retryStrategy };
    [this.#speaker, this.#listener] = [this.#connection(lasting), this.#connection(lasting)];
    expireKeysOfScripts(this.#speaker);
    this.#listener.on("message", (channel: string, text: string) => this.#hear(channel, text));
  }

  /**
   * @param option the option that gave the address, for messages
   * @throws UsageError if the address is malformed, or no server takes the connection; ServiceError if it is silent
   */
  static async connect(option: string, url: string): Promise<QueueServer> {
    const server = new QueueServer(parseQueueAddress(option, url), await loadClient(option));
    server.#watchForSilence();
    for (const connection of [server.#speaker, server.#listener]) {
      let refused: Error | undefined;
      connection.on("error", (error: Error) => {
        refused ??= error;
      });
      try {
        await connection.connect();
        await connection.ping();
      } catch (error) {
        refused ??= error as Error;
      }
      server.lost.throwIfAborted();
      if (refused !== undefined) {
        const error = new UsageError(refusal(option, server.name, refused));
        server.#giveUp(error);
        throw error;
      }
      connection.on("end", () => server.#giveUp(server.goneError));
    }
    return server;
  }

  /** Aborted, with an error as its reason, when the server has not answered for a while, or refuses what is needed. */
  get lost(): AbortSignal {
    return this.#lost.signal;
  }

  /** How BullMQ reaches the server. Its check of the version needs INFO, which a server may deny. */
  get bullOptions(): { connection: Redis; prefix: string; skipVersionCheck: true } {
    return { connection: this.#speaker, prefix: this.prefix, skipVersionCheck: true };
  }

  /** Why a connection has ended. */
  get goneError(): Error {
    return this.lost.aborted ? this.lost.reason : new ServiceError(`${this.name} went away`);
  }

  /** The server's own words for a command that it refused; any other error as it is. */
  explained(error: unknown): unknown {
    if (!isReply(error)) return error;
    // A transaction says only that one of its commands failed.
    const { message } = (error as { previousErrors?: Error[] }).previousErrors?.[0] ?? error;
    const what = /\bOOM\b/.test(message) ? "is full: raise its maxmemory" : "refuses a command";
    return new ServiceError(`${this.name} ${what} (${message})`);
  }

  /** Runs commands. It answers `undefined` once the server is lost, which it is if it refuses them. */
  async ask<Answer>(
    commands: (redis: Redis) => Promise<Answer>,
    redis = this.#speaker,
  ): Promise<Answer | undefined> {
    try {
      return this.lost.aborted ? undefined : await commands(redis);
    } catch (error) {
      this.noteError(error);
      return undefined;
    }
  }

  /** Waits for work of BullMQ, or until the server is lost: commands that wait for a connection to come back never fail. */
  async waitFor(work: Promise<unknown>): Promise<void> {
    const ended = new AbortController();
    void work.catch(this.noteError).then(() => ended.abort());
    await waitForAbort(AbortSignal.any([ended.signal, this.lost]));
  }

  /** Gives the server up if the error is its refusal of a command. One that is loading has restarted, and is back soon. */
  readonly noteError = (error: unknown): void => {
    if (isReply(error) && !error.message.startsWith("LOADING")) this.#giveUp(this.explained(error) as Error);
  };

  /** Publishes a message on a channel.  @returns how many listen to it */
  say(channel: string, message: object): Promise<number | undefined> {
    return this.ask((redis) => redis.publish(`${this.prefix}:${channel}`, JSON.stringify(message)));
  }

  /** Subscribes to a channel. The messages are not validated.  @throws ServiceError if the server is lost */
  async listen(channel: string, hear: (message: unknown) => void): Promise<void> {
    this.#hearers.set(`${this.prefix}:${channel}`, hear);
    await this.ask((redis) => redis.subscribe(`${this.prefix}:${channel}`), this.#listener);
    this.lost.throwIfAborted();
  }

  /** Unsubscribes from a channel. */
  leave(channel: string): void {
    this.#hearers.delete(`${this.prefix}:${channel}`);
    this.#listener.unsubscribe(`${this.prefix}:${channel}`).catch(() => {});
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
    return this.#connection({ retryStrategy: () => null });
  }

  #connection(options: ConnectionOptions): Redis {
    const connection = this.#open(options);
    // An error without a listener would end the process.
    connection.on("error", () => {});
    connection.on("end", () => this.#connections.delete(connection));
    this.#connections.add(connection);
    if (this.lost.aborted) connection.disconnect();
    return connection;
  }

  /** Counts the seconds in which a ping stays unanswered. Elapsed time would mislead: this process may have been busy. */
  #watchForSilence(): void {
    let isWaiting = false;
    let silentSeconds = 0;
    const heard = (): void => {
      [isWaiting, silentSeconds] = [false, 0];
    };
    const timer = setInterval(() => {
      if (!isWaiting) this.#speaker.ping().then(heard, heard);
      isWaiting = true;
      if (++silentSeconds < PATIENCE_SECONDS) return;
      const isConnected = ["connect", "ready"].includes(this.#speaker.status);
      this.#giveUp(
        isConnected
          ? new ServiceError(`${this.name} has not answered for ${PATIENCE_SECONDS} s`)
          : this.goneError,
      );
    }, 1000).unref();
    void waitForAbort(this.lost).then(() => clearInterval(timer));
  }

  /** Closes all connections, so that whatever waits for an answer fails. */
  #giveUp(reason: Error): void {
    this.#lost.abort(reason);
    for (const connection of this.#connections) connection.disconnect();
  }
}

const isReply = (error: unknown): error is Error => error instanceof Error && error.name === "ReplyError";

function refusal(option: string, name: string, error: NodeJS.ErrnoException): string {
  const why = error.message || (error.code ?? "");
  // A server that does not know a command repeats its arguments.
  if (/NOAUTH|WRONGPASS|\bauth\b/i.test(why))
    return `${option}: ${name} wants another password, which is given as redis://:PASSWORD@HOST; ${URL_ESCAPES_HINT}`;
  if (isReply(error)) return `${option}: ${name} refuses the connection (${why})`;
  return `${option}: no Redis server answers at ${name} (${why}); \`redis-server\` starts one`;
}

/** The package is optional, and is loaded only for `--queue`. */
async function loadClient(option: string): Promise<typeof Redis> {
  try {
    return (await import("ioredis")).Redis;
  } catch (error) {
    // In the bundle this is a call of `require`, whose code lacks the prefix `ERR_`.
    if (!(error as NodeJS.ErrnoException).code?.endsWith("MODULE_NOT_FOUND")) throw error;
    throw new UsageError(`${option} needs a package that is not installed: npm install ioredis`);
  }
}
