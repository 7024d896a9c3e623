/**
 * One machine's connection to a search at a Redis server. Each partition and the coordinator have a list as their
 * inbox. A subscription shows that a machine is alive, and the key `seats` counts the claims for partitions. A lost
 * connection is never reopened, since that could lose or repeat a message. The keys expire unless the
 * coordinator renews them.
 */

import { setTimeout as wait } from "node:timers/promises";
import type { Redis } from "ioredis";
import { Packr } from "msgpackr";
import type {
  CoordinatorCommand,
  CoordinatorLink,
  PartitionLink,
  ReceivedPartitionReport,
  StateBatchMessage,
} from "../../../search/distribute/messages.ts";
import { UsageError } from "../process/usage-error.ts";
import { DATABASE_MISMATCH_MESSAGE } from "./announcement.ts";
import type { QueueServer } from "./server.ts";

type Role = "coordinator" | "partition";

/** With more messages in an inbox, senders wait. */
const LONGEST_INBOX = 64;
const INBOX_MILLISECONDS = 5;
const PRESENCE_MILLISECONDS = 200;
/** How long a machine that leaves waits for the server. */
const LEAVING_MILLISECONDS = 5000;

const LIFE_SECONDS = 600;

const packr = new Packr({ useRecords: false, moreTypes: true, variableMapSize: true });

/** The commands that put a message into an inbox. */
const pushCommands = (inbox: string, message: object): unknown[][] => [
  ["rpush", inbox, packr.pack(message)],
  ["expire", inbox, LIFE_SECONDS],
];

export class RedisExchange {
  readonly #prefix: string;
  readonly #partitions: number;
  readonly #sender: Redis;
  readonly #receiver: Redis;
  readonly #presence: Redis;
  readonly #ended: Promise<unknown>;
  /** All pieces for a full inbox share one wait. */
  readonly #waitsForRoom = new Map<number, Promise<void>>();

  constructor(server: Pick<QueueServer, "connectOnce" | "prefix">, id: string, partitions: number) {
    this.#prefix = `${server.prefix}:search:${id}`;
    this.#partitions = partitions;
    this.#sender = server.connectOnce();
    this.#receiver = server.connectOnce();
    this.#presence = server.connectOnce();
    const ends = this.#connections.map((connection) => new Promise((end) => connection.once("end", end)));
    this.#ended = Promise.all(ends);
    // A machine that cannot send or receive any more must not seem to be there.
    void Promise.race(ends).then(() => this.#close());
  }

  /** Whether a connection is lost. */
  get isClosed(): boolean {
    return this.#connections.some(({ status }) => status === "end");
  }

  async coordinate(): Promise<CoordinatorLink> {
    await this.#presence.subscribe(this.#key("coordinator"));
    await this.#sender.set(this.#key("seats"), 0, "EX", LIFE_SECONDS);
    let failure: ReceivedPartitionReport | undefined;
    let hear = (_: ReceivedPartitionReport): void => {};
    this.#presence.once("message", (_, text: string) => {
      failure = JSON.parse(text) as ReceivedPartitionReport;
      hear(failure);
    });
    return {
      receive: async () =>
        failure ??
        new Promise((resolve, reject) => {
          hear = resolve;
          this.#receive<ReceivedPartitionReport>("reports").then(resolve, reject);
        }),
      order: async (order) => {
        const pushes = this.#inboxes().flatMap((inbox) => pushCommands(inbox, order));
        // A machine that is behind would read the order only after all pieces in its inbox.
        const warning = order.kind === "stop" ? [["publish", this.#key("partition"), "stop"]] : [];
        await this.#together([...pushes, ...warning]);
      },
    };
  }

  /**
   * Claims the next free partition; `undefined` if there is none.
   * @throws UsageError if the search is in another database
   */
  async claimPartition(): Promise<{ readonly index: number; readonly link: PartitionLink } | undefined> {
    if ((await this.#sender.exists(this.#key("seats"))) === 0) {
      if ((await this.#count("coordinator")) === 0) return undefined;
      throw new UsageError(DATABASE_MISMATCH_MESSAGE);
    }
    await this.#presence.subscribe(this.#key("partition"));
    const index = (await this.#sender.incr(this.#key("seats"))) - 1;
    if (index >= this.#partitions) return undefined;
    let isStopping = false;
    this.#presence.once("message", () => {
      isStopping = true;
    });
    const link: PartitionLink = {
      receive: async () => {
        for (;;) {
          const message = await this.#receive<CoordinatorCommand | StateBatchMessage>(index);
          if (!isStopping || message.kind !== "piece") return message;
        }
      },
      report: async (report) => {
        const reported: ReceivedPartitionReport = { from: index, report };
        // A server that is full stores nothing, but still publishes.
        if (report.kind === "failed")
          await this.#sender.publish(this.#key("coordinator"), JSON.stringify(reported));
        else await this.#together(pushCommands(this.#key("reports"), reported));
      },
      send: async (to, piece) => {
        const [length] = await this.#together(pushCommands(this.#key(to), piece));
        if (Number(length) <= LONGEST_INBOX) return;
        if (!this.#waitsForRoom.has(to)) this.#waitsForRoom.set(to, this.#waitForRoom(to));
        await this.#waitsForRoom.get(to);
      },
    };
    return { index, link };
  }

  /** Resolves when a machine that took a partition is gone. Meanwhile, `onPoll` hears how many partitions are still free. */
  async partitionLost(onPoll: (free: number) => void): Promise<void> {
    for (; ; await wait(PRESENCE_MILLISECONDS)) {
      // A machine subscribes before it claims a partition, so the claims are counted first.
      const claimed = Math.min(this.#partitions, Number(await this.#sender.get(this.#key("seats"))));
      const present = await this.#count("partition");
      // The coordinator's own machine has claimed a partition, unless the server has lost its keys.
      if (present < claimed || claimed === 0) return;
      onPoll(this.#partitions - claimed);
      await this.#together(this.#keys().map((key) => ["expire", key, LIFE_SECONDS]));
    }
  }

  async coordinatorGone(): Promise<void> {
    while ((await this.#count("coordinator")) > 0) await wait(PRESENCE_MILLISECONDS);
  }

  /** Disconnects. If the coordinator is gone, the search is over, so it first removes the search's keys. */
  async leave(): Promise<void> {
    const deadline = setTimeout(() => this.#close(), LEAVING_MILLISECONDS);
    try {
      await this.#presence.unsubscribe();
      if ((await this.#count("coordinator")) === 0) await this.#sender.unlink(...this.#keys());
    } catch {
      // The server is unreachable.
    }
    clearTimeout(deadline);
    this.#close();
    // Until then, whatever waits for a message keeps the states in memory.
    await this.#ended;
  }

  async #waitForRoom(inbox: number): Promise<void> {
    do await wait(INBOX_MILLISECONDS);
    while ((await this.#sender.llen(this.#key(inbox))) > LONGEST_INBOX);
    this.#waitsForRoom.delete(inbox);
  }

  get #connections(): Redis[] {
    return [this.#sender, this.#receiver, this.#presence];
  }

  #close(): void {
    for (const connection of this.#connections) connection.disconnect();
  }

  /** The number of connected machines in a role. */
  async #count(role: Role): Promise<number> {
    const [, present] = await this.#sender.pubsub("NUMSUB", this.#key(role));
    return Number(present);
  }

  /** Runs commands as one transaction.  @throws the error of the first one that fails */
  async #together(commands: unknown[][]): Promise<unknown[]> {
    const answers = await this.#sender
      .multi(commands)
      .exec()
      .catch((error: { previousErrors?: Error[] }) => {
        throw error.previousErrors?.[0] ?? error;
      });
    for (const [error] of answers!) if (error) throw error;
    return answers!.map(([, answer]) => answer);
  }

  async #receive<Message>(inbox: number | "reports"): Promise<Message> {
    const [, bytes] = (await this.#receiver.blpopBuffer(this.#key(inbox), 0))!;
    return packr.unpack(bytes) as Message;
  }

  #keys(): string[] {
    return [...this.#inboxes(), this.#key("reports"), this.#key("seats")];
  }

  #inboxes(): string[] {
    return Array.from({ length: this.#partitions }, (_, index) => this.#key(index));
  }

  #key(name: number | Role | "reports" | "seats"): string {
    return `${this.#prefix}:${name}`;
  }
}
