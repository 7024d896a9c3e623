/**
 * One machine's connection to a search at a Redis server. Each partition and the coordinator have a list as their inbox. A
 * subscription shows that a machine is there. No connection is ever made again, since that could lose a message or repeat it.
 */

import { setTimeout as wait } from "node:timers/promises";
import type { Redis } from "ioredis";
import { Packr } from "msgpackr";
import type { CoordinatorLink, PartitionLink } from "../../distribute/messages.ts";
import { PREFIX, type Server } from "./server.ts";

type Role = "coordinator" | "partition";

/** With more messages in an inbox, senders wait. */
const LONGEST_INBOX = 64;
const INBOX_MILLISECONDS = 5;
const PRESENCE_MILLISECONDS = 200;

const packr = new Packr({ useRecords: false, moreTypes: true, variableMapSize: true });

export class Exchange {
  readonly #id: string;
  readonly #partitions: number;
  readonly #sender: Redis;
  readonly #receiver: Redis;
  readonly #presence: Redis;

  constructor(server: Server, id: string, partitions: number) {
    this.#id = id;
    this.#partitions = partitions;
    this.#sender = server.connectOnce();
    this.#receiver = server.connectOnce();
    this.#presence = server.connectOnce();
    // A machine that cannot send or receive any more must not seem to be there.
    for (const connection of this.#connections) connection.on("end", () => this.#close());
  }

  /** Whether a connection is lost. */
  get isClosed(): boolean {
    return this.#connections.some(({ status }) => status === "end");
  }

  async coordinate(): Promise<CoordinatorLink> {
    await this.#presence.subscribe(this.#key("coordinator"));
    return {
      receive: () => this.#receive("reports"),
      order: async (order) => {
        const pushes = this.#inboxes().map((inbox) => ["rpush", inbox, packr.pack(order)]);
        await this.#together(pushes);
      },
    };
  }

  /** Takes the next free partition; `undefined` if all are taken. */
  async takeSeat(): Promise<{ readonly index: number; readonly link: PartitionLink } | undefined> {
    await this.#presence.subscribe(this.#key("partition"));
    const index = (await this.#sender.incr(this.#key("seats"))) - 1;
    if (index >= this.#partitions) return undefined;
    const link: PartitionLink = {
      receive: () => this.#receive(index),
      report: async (report) => {
        await this.#sender.rpush(this.#key("reports"), packr.pack({ from: index, report }));
      },
      send: async (to, piece) => {
        let length = await this.#sender.rpush(this.#key(to), packr.pack(piece));
        while (length > LONGEST_INBOX) {
          await wait(INBOX_MILLISECONDS);
          length = await this.#sender.llen(this.#key(to));
        }
      },
    };
    return { index, link };
  }

  /** Resolves when a machine that took a partition is gone. Meanwhile, `onLook` hears how many partitions are still free. */
  async partitionLost(onLook: (free: number) => void): Promise<void> {
    for (; ; await wait(PRESENCE_MILLISECONDS)) {
      const { seated, present } = await this.#count("partition");
      // The coordinator's own machine has a seat, unless the server has lost its keys.
      if (present < seated || seated === 0) return;
      onLook(this.#partitions - seated);
    }
  }

  async coordinatorGone(): Promise<void> {
    while ((await this.#count("coordinator")).present > 0) await wait(PRESENCE_MILLISECONDS);
  }

  /** Disconnects. Without a coordinator the search is over, and it first removes what is left of that. */
  async leave(): Promise<void> {
    try {
      await this.#presence.unsubscribe();
      if ((await this.#count("coordinator")).present === 0)
        await this.#sender.unlink(...this.#inboxes(), this.#key("reports"), this.#key("seats"));
    } catch {
      // Then the server is away.
    }
    this.#close();
  }

  get #connections(): Redis[] {
    return [this.#sender, this.#receiver, this.#presence];
  }

  #close(): void {
    for (const connection of this.#connections) connection.disconnect();
  }

  async #count(role: Role): Promise<{ readonly seated: number; readonly present: number }> {
    const commands = [
      ["get", this.#key("seats")],
      ["pubsub", "NUMSUB", this.#key(role)],
    ];
    const [seats, [, present]] = (await this.#together(commands)) as [string | null, [string, number]];
    return { seated: Math.min(this.#partitions, Number(seats)), present: Number(present) };
  }

  /** Runs commands as one transaction. */
  async #together(commands: unknown[][]): Promise<unknown[]> {
    return (await this.#sender.multi(commands).exec())!.map(([error, answer]) => {
      if (error) throw error;
      return answer;
    });
  }

  async #receive<Message>(inbox: number | "reports"): Promise<Message> {
    const [, bytes] = (await this.#receiver.blpopBuffer(this.#key(inbox), 0))!;
    return packr.unpack(bytes) as Message;
  }

  #inboxes(): string[] {
    return Array.from({ length: this.#partitions }, (_, index) => this.#key(index));
  }

  #key(name: number | Role | "reports" | "seats"): string {
    return `${PREFIX}:search:${this.#id}:${name}`;
  }
}
