/** Hands out the runs of a distributed simulation in batches, and adds up the results that workers return. */

import { type RunRange, RunRangeTally } from "../../../search/simulate/tally.ts";
import type { SimulationBatchQueue, SimulationBatchReport } from "./batch-list.ts";

/** Runs of one batch: a fraction of a second, for most models. */
const BATCH_RUNS = 256;
/** The most batches that are waiting or running at once. */
const MAX_BATCHES = 500;
/** A batch of which nothing is heard for this many looks goes to another worker. */
const MAX_SILENT_LOOKS = 10;
/** After losing this many workers, the batch itself is the likely cause. */
const MAX_LOSSES = 10;

interface OpenBatch extends RunRange {
  silentLooks: number;
  losses: number;
}

export class SimulationBatches {
  readonly tally: RunRangeTally;
  readonly #list: SimulationBatchQueue;
  readonly #to: number;
  /** The first run that was not handed out yet. */
  #next: number;
  /** The batches without a result, by their first run. */
  readonly #open = new Map<number, OpenBatch>();
  readonly #threads = new Map<string, number>();
  #end: (error?: Error) => void = () => {};

  /** @param transitions of the model */
  constructor(list: SimulationBatchQueue, { from, to }: RunRange, transitions: number) {
    this.tally = new RunRangeTally(from, transitions);
    [this.#list, this.#next, this.#to] = [list, from, to];
  }

  /** Resolves when the first run that fails is known, or all runs are done; rejects where a batch cannot be done. */
  async run(): Promise<void> {
    await this.#list.listen((report) => this.#hear(report));
    this.#fill();
    return new Promise((resolve, reject) => {
      this.#end = (error) => (error === undefined ? resolve() : reject(error));
    });
  }

  /** Threads that took part, of all processes. */
  get workers(): number {
    return [...this.#threads.values()].reduce((sum, threads) => sum + threads, 0);
  }

  /** Call this once a second. It hands out again the batches that a dead worker or the server has lost. */
  async look(): Promise<void> {
    const waiting = await this.#list.waiting();
    if (waiting === undefined) return;
    for (const batch of this.#open.values()) {
      batch.silentLooks = waiting.has(batch.from) ? 0 : batch.silentLooks + 1;
      if (batch.silentLooks <= MAX_SILENT_LOOKS) continue;
      if (++batch.losses > MAX_LOSSES) this.#fail(batch, `it lost a worker ${MAX_LOSSES} times`);
      else this.#putAgain(batch);
    }
  }

  #hear(report: SimulationBatchReport): void {
    const batch = this.#open.get(report.from);
    if (batch === undefined) return;
    if (report.kind === "working") batch.silentLooks = 0;
    else if (report.kind === "left") this.#putAgain(batch);
    else if (report.kind === "failed") this.#fail(batch, report.why);
    else if (report.kind === "done") {
      this.#open.delete(batch.from);
      this.#threads.set(report.by.name, report.by.threads);
      this.tally.add(report);
      if (this.tally.isDecided || this.tally.next >= this.#to) this.#end();
      else this.#fill();
    }
  }

  #putAgain(batch: OpenBatch): void {
    batch.silentLooks = 0;
    this.#list.put([batch], { isOverdue: true });
  }

  #fail({ from }: RunRange, why: string): void {
    this.#end(new Error(`the runs from ${from} on cannot be done: ${why}`));
  }

  /** Hands out as many batches as there is room for. After a failing run, no more are needed. */
  #fill(): void {
    if (this.tally.hasFailed) return;
    const batches: OpenBatch[] = [];
    while (this.#next < Math.min(this.#to, this.tally.next + MAX_BATCHES * BATCH_RUNS)) {
      const from = this.#next;
      this.#next = Math.min(this.#to, from + BATCH_RUNS);
      batches.push({ from, to: this.#next, silentLooks: 0, losses: 0 });
      this.#open.set(from, batches.at(-1)!);
    }
    this.#list.put(batches);
  }
}
