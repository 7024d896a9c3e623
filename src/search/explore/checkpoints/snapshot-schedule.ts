/** Takes periodic snapshots of a running search, one at a time. */

import type { SearchReport } from "../breadth-first/report.ts";
import type { WorkerGroup } from "../threads/worker-group.ts";
import type { SearchSnapshot, SnapshotOptions } from "./snapshot.ts";

export class SnapshotSchedule {
  readonly #keep: SnapshotOptions["keep"];
  readonly #workers: WorkerGroup;
  /** Returns `undefined` if the search must restart. */
  readonly #take: (reports: readonly SearchReport[]) => SearchSnapshot | undefined;
  readonly #looksBetween: number;
  #looks = 0;
  #keeping: Promise<void> | undefined;
  #isAsked = false;

  constructor(
    { keep, everySeconds }: SnapshotOptions,
    workers: WorkerGroup,
    looksPerSecond: number,
    take: (reports: readonly SearchReport[]) => SearchSnapshot | undefined,
  ) {
    this.#keep = keep;
    this.#workers = workers;
    this.#take = take;
    this.#looksBetween = everySeconds * looksPerSecond;
  }

  /** Call this `looksPerSecond` times a second. It requests a snapshot when one is due. */
  look(): void {
    if (this.#keeping !== undefined || this.#isAsked || ++this.#looks < this.#looksBetween) return;
    this.#looks = 0;
    this.#isAsked = true;
    this.#workers.pause((reports) => {
      this.#isAsked = false;
      const snapshot = this.#take(reports);
      if (snapshot === undefined) return;
      this.#keeping = this.#keep(snapshot).finally(() => {
        this.#keeping = undefined;
      });
    });
  }

  /** Resolves when no snapshot is being written. */
  async done(): Promise<void> {
    await this.#keeping;
  }
}
