/** Sends the coordinator's orders, and collects the partitions' reports. */

import type { Progress } from "../explore/explore.ts";
import type { CoordinatorCommand, CoordinatorLink, PartitionEndReport, PartitionReport } from "./messages.ts";

type Answer<Kind> = Extract<PartitionReport, { readonly kind: Kind }>;

export interface PartitionCallbacks {
  readonly onProgress: (progress: Progress) => void;
  /** Called when a partition has not reported for long. */
  readonly onSilence?: (partition: number) => void;
}

/**
 * The timeout for a silent partition, counted in progress reports of the coordinator's own partition, which sends ten a
 * second. A clock would run on while this process is suspended.
 */
const LONGEST_SILENCE = 200;

export class PartitionReportCollector {
  readonly #link: CoordinatorLink;
  readonly #count: number;
  readonly #observers: PartitionCallbacks;
  /** How long each partition has been silent. */
  readonly #silences = new Map<number, number>();
  /** The latest report of each kind, by partition. A partition that nobody keeps yet has no entry. */
  readonly #latest = new Map<number, { [Kind in PartitionReport["kind"]]?: Answer<Kind> }>();
  /** The pending receive. If a wait is abandoned, the next wait gets its message. */
  #receiving: Promise<void> | undefined;

  constructor(link: CoordinatorLink, count: number, observers: PartitionCallbacks) {
    this.#link = link;
    this.#count = count;
    this.#observers = observers;
  }

  get hasEnded(): boolean {
    return this.#all("ended").length > 0;
  }

  /** The figures of all partitions together. */
  get progress(): Progress {
    const all = this.#all("progress").map(({ progress }) => progress);
    return {
      states: sumField(all, "states"),
      transitions: sumField(all, "transitions"),
      frontier: sumField(all, "frontier"),
      bytes: sumField(all, "bytes"),
      depth: Math.max(0, ...all.map(({ depth }) => depth)),
    };
  }

  /**
   * Gives an order, if there is one, and waits for an answer from every partition.
   * @returns `undefined` once `signal` is aborted or `isInVain` says so
   */
  async ask<Kind extends PartitionReport["kind"]>(
    order: CoordinatorCommand | undefined,
    kind: Kind,
    signal: AbortSignal,
    isInVain = (): boolean => false,
  ): Promise<Answer<Kind>[] | undefined> {
    for (const reports of this.#latest.values()) delete reports[kind];
    if (order !== undefined) await this.#link.order(order);
    while (this.#all(kind).length < this.#count) {
      if (signal.aborted || isInVain()) return undefined;
      await this.#receive(signal);
    }
    return this.#all(kind);
  }

  /** Stops the search, and waits for the partitions that have begun: at least one. */
  async stop(order: CoordinatorCommand): Promise<PartitionEndReport[]> {
    await this.#link.order(order);
    while (this.#all("ended").length < Math.max(1, this.#latest.size)) await this.#receive();
    return this.#all("ended");
  }

  #all<Kind extends PartitionReport["kind"]>(kind: Kind): Answer<Kind>[] {
    return [...this.#latest.values()].flatMap((reports) => (reports[kind] ?? []) as Answer<Kind>[]);
  }

  #noteProgress(from: number): void {
    this.#observers.onProgress(this.progress);
    this.#silences.set(from, 0);
    if (from !== 0) return;
    for (const [partition, silence] of this.#silences) {
      this.#silences.set(partition, silence + 1);
      if (silence === LONGEST_SILENCE && !this.hasEnded) this.#observers.onSilence?.(partition);
    }
  }

  /** Waits for one report, or for the abort of `signal`.  @throws Error if a partition has failed */
  async #receive(signal?: AbortSignal): Promise<void> {
    this.#receiving ??= this.#link.receive().then(({ from, report }) => {
      if (report.kind === "failed") throw new Error(`partition ${from + 1} of ${this.#count}: ${report.why}`);
      this.#receiving = undefined;
      this.#latest.set(from, { ...this.#latest.get(from), [report.kind]: report });
      if (report.kind === "progress") this.#noteProgress(from);
    });
    let giveUp = (): void => {};
    await new Promise<void>((resolve, reject) => {
      giveUp = () => resolve();
      signal?.addEventListener("abort", giveUp);
      this.#receiving!.then(resolve, reject);
    }).finally(() => signal?.removeEventListener("abort", giveUp));
  }
}

export function sumField<Field extends string>(
  all: readonly { readonly [field in Field]: number }[],
  field: Field,
): number {
  return all.reduce((sum, one) => sum + one[field], 0);
}
