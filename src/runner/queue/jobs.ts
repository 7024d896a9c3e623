/** The job queue of a distributed simulation: enqueues batches of runs, and adds up the results that workers return. */

import type { Queue, QueueEvents } from "bullmq";
import type { RunRange } from "../../simulate/tally.ts";
import { Tally } from "../../simulate/tally.ts";
import type { Answer } from "./join-simulation.ts";
import type { Server } from "./server.ts";

/** Runs of one job: a fraction of a second, for most models. */
const BATCH_RUNS = 256;
/** The most jobs that are waiting or running at once. */
const MOST_JOBS = 500;
/** After so long without an answer, the jobs are put into the queue again. */
const SILENCE_MILLISECONDS = 10_000;
/** The server need not keep finished jobs. */
const REMOVE_WHEN_DONE = { removeOnComplete: true, removeOnFail: true };

export class Jobs {
  readonly tally: Tally;
  /** Resolves when the first run that fails is known, or all runs are done; rejects where a job cannot be done. */
  readonly done: Promise<void>;
  readonly #queue: Queue<RunRange>;
  readonly #events: QueueEvents;
  readonly #to: number;
  /** The first run that was not put into the queue yet. */
  #next: number;
  #heard = performance.now();
  readonly #threads = new Map<string, number>();

  /** @param id of the queue  @param transitions of the model */
  constructor(server: Server, id: string, { from, to }: RunRange, transitions: number) {
    this.tally = new Tally(from, transitions);
    [this.#next, this.#to] = [from, to];
    this.#queue = server.queue(id);
    this.#events = server.events(id);
    this.done = new Promise((resolve, reject) => {
      this.#events.on("completed", ({ returnvalue }) => {
        this.#add(returnvalue as unknown as Answer);
        if (this.tally.isDecided || this.tally.next >= to) resolve();
        else this.#fill();
      });
      this.#events.on("failed", ({ jobId, failedReason }) =>
        reject(new Error(`the runs ${jobId.replace("-", " ")} on cannot be done: ${failedReason}`)),
      );
    });
    this.#fill();
  }

  /** Threads that took part, of all processes. */
  get workers(): number {
    return [...this.#threads.values()].reduce((sum, threads) => sum + threads, 0);
  }

  /**
   * Call this periodically. After a long silence it enqueues unanswered jobs again, since the server may have lost
   * them. The server ignores those that it still has.
   */
  look(): void {
    if (performance.now() - this.#heard < SILENCE_MILLISECONDS) return;
    this.#heard = performance.now();
    const put = [...this.#batches(this.tally.next, this.#next)];
    this.#put(put.filter((batch) => !this.tally.has(batch)));
  }

  async remove(): Promise<void> {
    await this.#queue.obliterate({ force: true });
    await Promise.all([this.#queue.close(), this.#events.close()]);
  }

  #add(answer: Answer): void {
    this.#heard = performance.now();
    this.#threads.set(answer.by.name, answer.by.threads);
    this.tally.add(answer);
  }

  /** Enqueues as many batches as there is room for. After a failing run, no more are needed. */
  #fill(): void {
    if (this.tally.hasFailed) return;
    const end = Math.min(this.#to, this.tally.next + MOST_JOBS * BATCH_RUNS);
    const batches = [...this.#batches(this.#next, end)];
    this.#next = batches.at(-1)?.to ?? this.#next;
    this.#put(batches);
  }

  /** The batches that begin in a range of runs. */
  *#batches(from: number, end: number): Generator<RunRange> {
    for (let at = from; at < end; ) {
      const to = Math.min(this.#to, at + BATCH_RUNS);
      yield { from: at, to };
      at = to;
    }
  }

  #put(batches: readonly RunRange[]): void {
    if (batches.length === 0) return;
    const jobs = batches.map((data) => ({
      name: "runs",
      data,
      opts: { ...REMOVE_WHEN_DONE, jobId: `from-${data.from}` },
    }));
    // A lost server is detected elsewhere.
    this.#queue.addBulk(jobs).catch(() => {});
  }
}
