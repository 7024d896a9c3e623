/** The worker threads of one run. */

import { setTimeout as wait } from "node:timers/promises";
import { MessageChannel, type MessagePort } from "node:worker_threads";
import type { BorderTask } from "../kernel/border.ts";
import { buffersOf, Control, type Memory, type MemoryBuffers } from "../kernel/memory.ts";
import type { Independence } from "../reduce/stubborn.ts";
import type { IdGroup } from "../reduce/symmetry.ts";
import type { SearchReport } from "../search/report.ts";
import type { Limits } from "../search/search.ts";
import type { ModelTask } from "./model-task.ts";
import type { Lease } from "./spare-threads.ts";
import type { PoolOptions } from "./worker-pool.ts";

/** What a worker is sent. */
export interface WorkerTask extends ModelTask {
  readonly memory: MemoryBuffers;
  readonly limits: Limits;
  readonly properties: readonly string[];
  readonly worker: number;
  /** Blocks to be taken before all else. */
  readonly unsettled: readonly number[];
  /** Ids that are taken for interchangeable. */
  readonly groups: readonly IdGroup[];
  readonly order: Independence | undefined;
  /** Where the worker reports when it rests; without it, it never does. */
  readonly port: MessagePort | undefined;
  readonly border: BorderTask | undefined;
}

export interface WorkerGroupOptions {
  readonly memory: Memory;
  readonly limits: Limits;
  readonly properties: readonly string[];
  readonly unsettled: readonly number[];
  readonly groups: readonly IdGroup[];
  readonly order: Independence | undefined;
  /** What each worker may take for itself, besides the memory they share. */
  readonly heapBytes: number;
  /** Whether the workers can be made to rest. */
  readonly canRest: boolean;
  /** When the workers after the first are to be started; all at once without it. */
  readonly others: Promise<unknown> | undefined;
  /** One for each worker, if the search is a partition of a larger one. */
  readonly borders: readonly BorderTask[] | undefined;
  /** Gives the threads. */
  readonly lease: (options: PoolOptions) => Promise<Lease>;
}

/** Carries out the tasks of a search. */
export const WORKER = new URL("./worker.js", import.meta.url);

/** How long to wait for threads that load, and how often to look. */
const MOST_LOADING_MILLISECONDS = 10_000;
const LOADING_MILLISECONDS = 20;

export class WorkerGroup {
  readonly #threads: Lease;
  readonly #memory: Memory;
  readonly #tasks: readonly WorkerTask[];
  readonly #channels: readonly MessageChannel[];
  readonly #others: Promise<unknown> | undefined;
  #started = 0;
  #finished = 0;
  #hasEnded = false;
  #told: SearchReport[] = [];
  #onRest: ((reports: readonly SearchReport[]) => void) | undefined;

  /** As many workers as share the memory. */
  static async start(model: ModelTask, options: WorkerGroupOptions): Promise<WorkerGroup> {
    const { heapBytes, memory, lease } = options;
    const threads = await lease({ module: WORKER, threads: memory.workers, heapBytes });
    return new WorkerGroup(threads, model, options);
  }

  private constructor(
    threads: Lease,
    model: ModelTask,
    { others, canRest, unsettled, memory, groups, order, limits, properties, borders }: WorkerGroupOptions,
  ) {
    const { workers } = memory;
    this.#memory = memory;
    this.#threads = threads;
    this.#others = others;
    if (others !== undefined) memory.control[Control.awake] = 1;
    this.#channels = canRest ? Array.from({ length: workers }, () => new MessageChannel()) : [];
    for (const { port1 } of this.#channels) {
      port1.on("message", (report: SearchReport) => this.#tell(report));
      // The port must not keep a process alive whose workers are gone.
      port1.unref();
    }
    this.#tasks = Array.from({ length: workers }, (_, worker) => ({
      ...model,
      groups,
      order,
      limits,
      properties,
      memory: buffersOf(memory),
      worker,
      unsettled: worker === 0 ? unsettled : [],
      port: this.#channels[worker]?.port2,
      border: borders?.[worker],
    }));
  }

  /** Whether all threads that were started have built the model, or failed to. */
  get hasLoaded(): boolean {
    return Atomics.load(this.#memory.control, Control.loaded) >= this.#started;
  }

  /** Searches to the end.  @throws what ended a worker */
  async run(): Promise<SearchReport[]> {
    const { control } = this.#memory;
    const first = this.#startOne(this.#tasks[0]!);
    const others = this.#startOthers();
    const all = first.then(async (report) =>
      control[Control.awake] === 1 ? [report] : [report, ...(await others)],
    );
    return Promise.race([all, others.then(() => all)]);
  }

  async #startOthers(): Promise<SearchReport[]> {
    await this.#others;
    if (this.#hasEnded) return [];
    return Promise.all(this.#tasks.slice(1).map((task) => this.#startOne(task)));
  }

  async #startOne(task: WorkerTask): Promise<SearchReport> {
    this.#started++;
    const report: SearchReport = await this.#threads.pool.run(task, {
      transferList: [task.port, task.border?.port].filter((port) => port !== undefined),
    });
    this.#finished++;
    return report;
  }

  /**
   * Brings all workers that take part to rest between two blocks, calls `meanwhile` with what they found so far, and lets
   * them go on. If the search ends before, it is not called.
   */
  rest(meanwhile: (reports: readonly SearchReport[]) => void): void {
    this.#onRest = meanwhile;
    Atomics.store(this.#memory.control, Control.pause, 1);
  }

  /**
   * Ends the threads, whatever they are at. Node 20 cannot end one that is loading modules without ending the process, so
   * those that still do are waited for.
   * @param bytes what the search took
   */
  async end(bytes: number): Promise<void> {
    this.#hasEnded = true;
    for (let waited = 0; waited < MOST_LOADING_MILLISECONDS; waited += LOADING_MILLISECONDS) {
      if (this.hasLoaded) break;
      await wait(LOADING_MILLISECONDS);
    }
    for (const { port1 } of this.#channels) port1.close();
    if (this.#finished === this.#started) await this.#threads.release(bytes);
    else await this.#threads.pool.destroy();
  }

  #tell(report: SearchReport): void {
    this.#told.push(report);
    if (this.#told.length < this.#memory.control[Control.awake]!) return;
    this.#onRest!(this.#told);
    this.#told = [];
    Atomics.store(this.#memory.control, Control.pause, 0);
    Atomics.notify(this.#memory.control, Control.pause);
  }
}
