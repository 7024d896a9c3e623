/** Handles a search that lacks workers: tells the user, and agrees with other waiting searches on which goes first. */

import { countWithNoun } from "../../../reports/text/figures.ts";
import { printRemark } from "../process/notices.ts";
import type { QueueServer } from "./server.ts";

/** Idle workers join within this time. */
const WAITING_MILLISECONDS = 3000;
/** The channel of searches that have some workers and wait for more. */
const CLAIMS = "claims";

interface Claim {
  readonly id: string;
  readonly partitions: number;
  readonly missing: number;
}

export class WorkerRecruiter {
  readonly #server: QueueServer;
  readonly #id: string;
  readonly #partitions: number;
  /** The situations in which it has given way. Doing so again would change nothing. */
  readonly #tried = new Set<string>();
  #patientUntil = 0;
  #missing = 0;

  /** @param id the same for all attempts at the search */
  constructor(server: QueueServer, id: string, partitions: number) {
    this.#server = server;
    this.#id = id;
    this.#partitions = partitions;
  }

  /** Watches an attempt until it is `over`. Resolves if it must free its workers, or two searches might wait for each other for ever. */
  mustGiveWay(over: AbortSignal): Promise<void> {
    this.#patientUntil = performance.now() + WAITING_MILLISECONDS;
    this.#missing = 0;
    over.addEventListener("abort", () => this.#server.leave(CLAIMS));
    return new Promise((resolve, reject) => {
      const hear = (message: unknown): void => {
        if (this.#givesWayTo(Object(message) as Claim)) resolve();
      };
      this.#server.listen(CLAIMS, hear).catch(reject);
    });
  }

  /** Called at short intervals with the number of free partitions. */
  note(missing: number): void {
    if (performance.now() < this.#patientUntil) return;
    if (missing > 0 && missing !== this.#missing)
      printRemark(
        `waits for ${countWithNoun(missing, "worker")}: start \`muchado worker --queue ${this.#server.name}\` in a copy of this folder`,
      );
    this.#missing = missing;
    if (this.#keepsWorkersIdle)
      this.#server.say(CLAIMS, { id: this.#id, partitions: this.#partitions, missing } satisfies Claim);
  }

  get #keepsWorkersIdle(): boolean {
    return this.#missing > 0 && this.#missing < this.#partitions - 1;
  }

  /** The search on fewer machines goes first. */
  #givesWayTo({ id, partitions, missing }: Claim): boolean {
    const goesFirst = partitions === this.#partitions ? id < this.#id : partitions < this.#partitions;
    const situation = [id, missing, this.#missing].join();
    if (!goesFirst || !this.#keepsWorkersIdle || this.#tried.has(situation)) return false;
    this.#tried.add(situation);
    return true;
  }
}
