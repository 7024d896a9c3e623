/**
 * Moves pieces between a partition's workers (`search/explore/kernel/partition-router.ts`) and the network, on the main
 * thread.
 */

import { MessageChannel } from "node:worker_threads";
import {
  type OutgoingStates,
  type PartitionId,
  type PartitionRouterSetup,
  PartitionTrafficIndex,
} from "../explore/kernel/partition-router.ts";
import { allocateSharedWords } from "../explore/steps/words.ts";

/** Pieces that may wait for each worker; the rest stays in the inbox, which slows the senders down. */
const MAX_WAITING = 8;

export class PartitionNetworkGateway {
  /** One for each worker. */
  readonly routers: readonly PartitionRouterSetup[];
  readonly #channels: readonly MessageChannel[];
  readonly #traffic = allocateSharedWords(PartitionTrafficIndex.length);
  #sent = 0;
  #isClosed = false;
  #sleepers: (() => void)[] = [];

  /** @param send never rejects */
  constructor(partitionId: PartitionId, workers: number, send: (outgoing: OutgoingStates) => Promise<void>) {
    this.#channels = Array.from({ length: workers }, () => new MessageChannel());
    this.routers = this.#channels.map(({ port2 }) => ({ partitionId, traffic: this.#traffic, port: port2 }));
    for (const { port1 } of this.#channels) {
      port1.on("message", async (outgoing: OutgoingStates | null) => {
        if (outgoing !== null) {
          this.#sent++;
          await send(outgoing);
          Atomics.sub(this.#traffic, PartitionTrafficIndex.unsent, 1);
        }
        this.#lookAgain();
      });
    }
  }

  /** Pieces sent less pieces received. */
  get balance(): number {
    return this.#sent - this.#read("given");
  }

  /** Hands a piece and its buffer to the next worker, and resolves when there is room for another. */
  async deliver(piece: Int32Array): Promise<void> {
    if (this.#isClosed) return;
    const workers = this.#channels.length;
    this.#channels[this.#read("given") % workers]!.port1.postMessage(piece, [piece.buffer as ArrayBuffer]);
    Atomics.add(this.#traffic, PartitionTrafficIndex.given, 1);
    this.wakeWorkers();
    await this.#until(() => this.#read("given") - this.#read("taken") < MAX_WAITING * workers);
  }

  /** Waits until the level is expanded and all its successors are sent; `false` if the search has ended instead. */
  expanded(): Promise<boolean> {
    return this.#until(() => this.#read("idleAt") > 0 && this.#read("unsent") === 0);
  }

  /** Waits in the same way until all delivered states are looked up. */
  settled(): Promise<boolean> {
    return this.#until(() => this.#read("idleAt") === this.#read("given") + 1);
  }

  /** Lets the next level begin, and resolves when the workers can take pieces of it. */
  async advance(): Promise<void> {
    Atomics.store(this.#traffic, PartitionTrafficIndex.mayAdvance, 1);
    this.wakeWorkers();
    await this.#until(() => this.#read("mayAdvance") === 0);
  }

  wakeWorkers(): void {
    Atomics.add(this.#traffic, PartitionTrafficIndex.wakeUps, 1);
    Atomics.notify(this.#traffic, PartitionTrafficIndex.wakeUps);
  }

  /** Called when the search has ended. */
  close(): void {
    this.#isClosed = true;
    for (const { port1 } of this.#channels) port1.close();
    this.#lookAgain();
  }

  #read(word: keyof typeof PartitionTrafficIndex): number {
    return Atomics.load(this.#traffic, PartitionTrafficIndex[word]);
  }

  async #until(holds: () => boolean): Promise<boolean> {
    while (!this.#isClosed && !holds()) await new Promise<void>((wake) => this.#sleepers.push(wake));
    return !this.#isClosed;
  }

  #lookAgain(): void {
    for (const wake of this.#sleepers.splice(0)) wake();
  }
}
