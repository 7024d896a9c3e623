/** A log that servers keep, as a client reaches it that is tied to one of them: it asks again and again, and gives up after a while. */

import type { Socket } from "node:dgram";
import { setTimeout as pause } from "node:timers/promises";
import type { LogEntry, ReplicatedLog } from "../../../src/systems/language/load.ts";
import { LOG_CAPACITY, pullDatagram, pushDatagram, type Reply, readReply } from "./datagrams.ts";
import { openSocket, send } from "./wire.ts";

export interface ServerLogOptions {
  readonly client: number;
  /** Where its server listens. */
  readonly port: number;
  /** After how many milliseconds without an answer it asks again. */
  readonly patience: number;
  /** How often it asks before an operation has failed. */
  readonly tries: number;
  /** Does something with a datagram, late, twice or not at all. */
  readonly disturb: (deliver: () => void) => void;
  /** Numbers in 0..1. */
  readonly random: () => number;
  /** Says that all is over: what is under way then rejects. */
  readonly signal: AbortSignal;
}

export class ServerLog implements ReplicatedLog {
  readonly #options: ServerLogOptions;
  readonly #socket: Socket;
  #pulls = 0;
  /** The one that its server leads for it; 0 before the first pull. */
  #ballot = 0;
  /** The number of the last entry that it has heard to be committed. */
  #pushed = 0;
  /** How often it was pre-empted since it last heard that something is committed. */
  #refusals = 0;
  #onReply: (reply: Reply) => void = () => {};

  private constructor(options: ServerLogOptions, socket: Socket) {
    this.#options = options;
    this.#socket = socket;
    socket.on("message", (bytes) => options.disturb(() => this.#onReply(readReply(bytes))));
  }

  static async open(options: ServerLogOptions): Promise<ServerLog> {
    return new ServerLog(options, await openSocket());
  }

  async pull(): Promise<readonly LogEntry[] | undefined> {
    const number = ++this.#pulls;
    const reply = await this.#ask(pullDatagram(this.#options.client, number), "pulled", number);
    if (reply === undefined) return undefined;
    if (reply.isFull)
      throw new Error(`there are more calls than a log has room for, ${LOG_CAPACITY} entries`);
    this.#ballot = reply.ballot;
    return reply.log;
  }

  async push(entries: readonly LogEntry[]): Promise<readonly LogEntry[] | undefined> {
    let log: readonly LogEntry[] | undefined;
    for (const entry of entries.filter(({ number }) => number > this.#pushed)) {
      const reply = await this.#ask(pushDatagram(this.#ballot, entry), "pushed", entry.number);
      if (reply === undefined) return undefined;
      this.#pushed = entry.number;
      this.#refusals = 0;
      log = reply.log;
    }
    return log;
  }

  close(): void {
    this.#socket.close();
  }

  /** What the server answers; nothing if that takes too long, or if another client has pre-empted this one. */
  async #ask(bytes: Buffer, type: Reply["type"], number: number): Promise<Reply | undefined> {
    const reply = await this.#replyTo(bytes, type, number);
    if (reply?.ballot !== 0) return reply;
    // It leaves the others some time, and more if that happens again: else nobody would ever get done.
    const { patience, random } = this.#options;
    const longest = patience * 2 ** Math.min(++this.#refusals, 5);
    await pause(random() * longest);
    return undefined;
  }

  #replyTo(bytes: Buffer, type: Reply["type"], number: number): Promise<Reply | undefined> {
    const { port, patience, tries, disturb, signal } = this.#options;
    let left = tries;
    return new Promise((resolve, reject) => {
      const settle = (reply?: Reply): void => {
        clearInterval(timer);
        signal.removeEventListener("abort", abort);
        this.#onReply = () => {};
        resolve(reply);
      };
      const abort = (): void => {
        reject(signal.reason);
        settle();
      };
      const ask = (): void => {
        if (left-- === 0) settle();
        else disturb(() => void send(this.#socket, port, bytes));
      };
      this.#onReply = (reply) => {
        if (reply.type === type && reply.number === number) settle(reply);
      };
      const timer = setInterval(ask, patience);
      signal.addEventListener("abort", abort);
      if (signal.aborted) abort();
      else ask();
    });
  }
}
