/**
 * Routes states between one worker and the other machines of a distributed search. Each machine keeps one partition of
 * the states. The worker collects the states of other partitions in pieces and posts them to the main thread, which
 * also hands it the pieces that arrive (`search/distribute/gateway.ts`).
 */

import { type MessagePort, receiveMessageOnPort } from "node:worker_threads";
import type { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import { eachWordSource } from "../steps/word-source.ts";
import { allocateOffHeapWords } from "../steps/words.ts";

/** Indices of the words that the workers of a partition share with its main thread. */
export const PartitionTrafficIndex = {
  /** Pieces that were handed to workers, and how many of them the workers have processed. */
  given: 0,
  taken: 1,
  /** Pieces that workers have posted and that have not left the machine. */
  unsent: 2,
  /** `taken` + 1 when the workers last had nothing to do; 0 until they have expanded the level. */
  idleAt: 3,
  /** Set when all partitions have finished the level, until the workers begin the next one. */
  mayAdvance: 4,
  /** The main thread increments it to wake the workers. */
  wakeUps: 5,
  length: 6,
} as const;

/** Identifies one of the `count` partitions of a distributed search. */
export interface PartitionId {
  readonly index: number;
  readonly count: number;
}

/**
 * What a worker needs for its router. On `port` it posts an {@link OutgoingStates}, or `null` when it has changed `traffic`.
 */
export interface PartitionRouterSetup {
  readonly partitionId: PartitionId;
  readonly traffic: Int32Array;
  /** @internal The declarations must compile without the types of Node. */
  readonly port: MessagePort;
}

/** A piece for partition `to`. Its first word is 1 if properties must be evaluated on its states; their words follow. */
export interface OutgoingStates {
  readonly to: number;
  readonly piece: Int32Array;
}

/** Smaller pieces cost more for each state. */
const PIECE_WORDS = 2 ** 17;
/** With more unsent pieces than this, the workers wait for the network. */
const MAX_UNSENT = 32;
/** A timeout is needed, because not everything that stops a search wakes the workers. */
const IDLE_MILLISECONDS = 100;
const CONGESTED_MILLISECONDS = 2;

export class PartitionRouter {
  readonly #task: PartitionRouterSetup;
  readonly #words: number;
  /** Words of the states in a full piece. */
  readonly #size: number;
  /**
   * Two buffers for each partition, one for each value of a piece's first word, and how many of their words are in use.
   */
  readonly #lanes: Int32Array;
  readonly #filled: Int32Array;

  constructor(task: PartitionRouterSetup, words: number) {
    this.#task = task;
    this.#words = words;
    this.#size = Math.ceil(PIECE_WORDS / words) * words;
    this.#lanes = allocateOffHeapWords(2 * task.partitionId.count * this.#size);
    this.#filled = allocateOffHeapWords(2 * task.partitionId.count);
  }

  /**
   * Generates code that sends the state in `w` away and returns, if another partition owns it. The hash is of the
   * unfolded words, since each machine has its own dictionaries. It differs from the tag, so that a partition's states
   * fill its table evenly.
   */
  exitSource(unit: GeneratedCodeUnit, isRelevant: string): string {
    const { index, count } = this.#task.partitionId;
    const words = this.#words;
    const [lanes, filled] = [unit.bind(this.#lanes, "lanes"), unit.bind(this.#filled, "filled")];
    return `{
      let h = 0x1b873593;
      ${eachWordSource(words, (i) => `h = Math.imul(h ^ w[${i}], 0x2c1b3c6d); h ^= h >>> 14;`)}
      const to = (Math.imul(h, 0x297a2d39) >>> 12) % ${count};
      if (to !== ${index}) {
        const lane = 2 * to + (${isRelevant} ? 1 : 0), at = lane * ${this.#size} + ${filled}[lane];
        ${eachWordSource(words, (i) => `${lanes}[at + ${i}] = w[${i}];`)}
        if ((${filled}[lane] += ${words}) === ${this.#size}) ${unit.bind(this.#post, "postPiece")}(lane);
        return;
      }
    }`;
  }

  readonly #post = (lane: number): void => {
    const { port, traffic } = this.#task;
    const piece = new Int32Array(1 + this.#filled[lane]!);
    piece[0] = lane % 2;
    piece.set(this.#lanes.subarray(lane * this.#size, lane * this.#size + this.#filled[lane]!), 1);
    this.#filled[lane] = 0;
    Atomics.add(traffic, PartitionTrafficIndex.unsent, 1);
    port.postMessage({ to: lane >> 1, piece } satisfies OutgoingStates, [piece.buffer]);
  };

  /** Posts the pieces that are not full. */
  flush(): void {
    for (const [lane, filled] of this.#filled.entries()) if (filled > 0) this.#post(lane);
  }

  /**
   * Passes the pieces that have arrived to `accept`.
   * @returns whether the worker may expand more states; after a short wait `false`, if the network is behind
   */
  takeIn(accept: (piece: Int32Array) => void): boolean {
    const { port, traffic } = this.#task;
    while (
      Atomics.load(traffic, PartitionTrafficIndex.taken) < Atomics.load(traffic, PartitionTrafficIndex.given)
    ) {
      const arrived = receiveMessageOnPort(port);
      if (arrived === undefined) break;
      accept(arrived.message as Int32Array);
      Atomics.add(traffic, PartitionTrafficIndex.taken, 1);
      port.postMessage(null);
    }
    if (Atomics.load(traffic, PartitionTrafficIndex.unsent) <= MAX_UNSENT) return true;
    Atomics.wait(
      traffic,
      PartitionTrafficIndex.wakeUps,
      traffic[PartitionTrafficIndex.wakeUps]!,
      CONGESTED_MILLISECONDS,
    );
    return false;
  }

  /** Called when all workers are idle. Returns whether the next level may begin; if not, it first waits for a wake-up. */
  mayAdvance(): boolean {
    const { port, traffic } = this.#task;
    const wakeUps = Atomics.load(traffic, PartitionTrafficIndex.wakeUps);
    if (Atomics.load(traffic, PartitionTrafficIndex.mayAdvance) === 1) {
      Atomics.store(traffic, PartitionTrafficIndex.idleAt, 0);
      Atomics.store(traffic, PartitionTrafficIndex.mayAdvance, 0);
      port.postMessage(null);
      return true;
    }
    const taken = Atomics.load(traffic, PartitionTrafficIndex.taken);
    if (Atomics.exchange(traffic, PartitionTrafficIndex.idleAt, taken + 1) !== taken + 1)
      port.postMessage(null);
    if (Atomics.load(traffic, PartitionTrafficIndex.given) === taken)
      Atomics.wait(traffic, PartitionTrafficIndex.wakeUps, wakeUps, IDLE_MILLISECONDS);
    return false;
  }
}
