/** The jobs of a shared simulation: stretches of runs that wait for whoever takes them, and the answers that come back. */

import type { Queue, QueueEvents } from "bullmq";
import type { RunRange } from "../../simulate/tally.ts";
import { Tally } from "../../simulate/tally.ts";
import type { Answer } from "./join-simulation.ts";
import type { Server } from "./server.ts";

/** Runs of one job: a fraction of a second, for most models. */
const STRETCH_RUNS = 256;
/** Jobs that wait or are in hand, at the most. */
const MOST_JOBS = 500;
/** After so long without an answer, the jobs are put into the queue again. */
const SILENCE_MILLISECONDS = 10_000;
/** What has been answered need not be kept. */
const FLEETING = { removeOnComplete: true, removeOnFail: true };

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

  /** To be called now and then: a server that was away may have lost jobs. Of those that it has, none is put there twice. */
  look(): void {
    if (performance.now() - this.#heard < SILENCE_MILLISECONDS) return;
    this.#heard = performance.now();
    const put = [...this.#stretches(this.tally.next, this.#next)];
    this.#put(put.filter((stretch) => !this.tally.has(stretch)));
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

  /** Puts as many runs into the queue as there is room for; after one that failed, none is needed. */
  #fill(): void {
    if (this.tally.hasFailed) return;
    const end = Math.min(this.#to, this.tally.next + MOST_JOBS * STRETCH_RUNS);
    const stretches = [...this.#stretches(this.#next, end)];
    this.#next = stretches.at(-1)?.to ?? this.#next;
    this.#put(stretches);
  }

  /** The stretches that begin in a range of runs. */
  *#stretches(from: number, end: number): Generator<RunRange> {
    for (let at = from; at < end; ) {
      const to = Math.min(this.#to, at + STRETCH_RUNS);
      yield { from: at, to };
      at = to;
    }
  }

  #put(stretches: readonly RunRange[]): void {
    if (stretches.length === 0) return;
    const jobs = stretches.map((data) => ({
      name: "runs",
      data,
      opts: { ...FLEETING, jobId: `from-${data.from}` },
    }));
    // Where the server is gone, that is noticed elsewhere.
    this.#queue.addBulk(jobs).catch(() => {});
  }
}
