/** Starts, pauses and ends the worker threads of one search. */

import { setTimeout as wait } from "node:timers/promises";
import { MessageChannel, type MessagePort } from "node:worker_threads";
import type { SearchLimits } from "../breadth-first/limits.ts";
import type { SearchReport } from "../breadth-first/report.ts";
import type { StateReductionOptions } from "../kernel/merge-options.ts";
import type { PartitionRouterSetup } from "../kernel/partition-router.ts";
import {
  type MemoryBuffers,
  SearchControlIndex,
  type SearchMemory,
  searchMemoryBuffersOf,
} from "../kernel/search-memory.ts";
import type { IndependenceObservations } from "../reduce/stubborn.ts";
import type { ModelRebuildRecipe } from "./model-task.ts";
import type { ThreadLease } from "./spare-threads.ts";
import type { PoolOptions } from "./worker-pool.ts";

/** What a worker is sent. */
export interface WorkerTask extends ModelRebuildRecipe, StateReductionOptions {
  readonly memory: MemoryBuffers;
  readonly limits: SearchLimits;
  readonly properties: readonly string[];
  readonly worker: number;
  /** Blocks to expand first. */
  readonly unsettled: readonly number[];
  readonly order: IndependenceObservations | undefined;
  /** Where the worker reports when it pauses. Without a port, it never pauses. */
  readonly port: MessagePort | undefined;
  readonly router: PartitionRouterSetup | undefined;
}

export interface WorkerGroupOptions extends StateReductionOptions {
  readonly memory: SearchMemory;
  readonly limits: SearchLimits;
  readonly properties: readonly string[];
  readonly unsettled: readonly number[];
  readonly order: IndependenceObservations | undefined;
  /** The heap limit of each worker, besides the shared memory. */
  readonly heapBytes: number;
  /** Whether the workers can be paused for a snapshot. */
  readonly canPause: boolean;
  /** The workers after the first start when this resolves; without it, all start at once. */
  readonly others: Promise<unknown> | undefined;
  /** One for each worker, if the search is a partition of a larger one. */
  readonly routers: readonly PartitionRouterSetup[] | undefined;
  /** Provides the threads. */
  readonly lease: (options: PoolOptions) => Promise<ThreadLease>;
}

/** The module that worker threads run. */
export const SEARCH_WORKER_URL = new URL("./worker.js", import.meta.url);

/** How long to wait for threads that are loading the model, and how often to poll them. */
export const MAX_LOADING_MILLISECONDS = 10_000;
const LOADING_MILLISECONDS = 20;

export class WorkerGroup {
  readonly #threads: ThreadLease;
  readonly #memory: SearchMemory;
  readonly #tasks: readonly WorkerTask[];
  readonly #channels: readonly MessageChannel[];
  readonly #others: Promise<unknown> | undefined;
  #started = 0;
  #finished = 0;
  #hasEnded = false;
  #told: SearchReport[] = [];
  #onPause: ((reports: readonly SearchReport[]) => void) | undefined;

  /** Creates as many workers as the memory was reserved for. */
  static async start(model: ModelRebuildRecipe, options: WorkerGroupOptions): Promise<WorkerGroup> {
    const { heapBytes, memory, lease } = options;
    const threads = await lease({ module: SEARCH_WORKER_URL, threads: memory.workers, heapBytes });
    return new WorkerGroup(threads, model, options);
  }

  private constructor(
    threads: ThreadLease,
    model: ModelRebuildRecipe,
    {
      others,
      canPause,
      unsettled,
      memory,
      groups,
      dead,
      order,
      limits,
      properties,
      routers,
    }: WorkerGroupOptions,
  ) {
    const { workers } = memory;
    this.#memory = memory;
    this.#threads = threads;
    this.#others = others;
    if (others !== undefined) memory.control[SearchControlIndex.awake] = 1;
    this.#channels = canPause ? Array.from({ length: workers }, () => new MessageChannel()) : [];
    for (const { port1 } of this.#channels) {
      port1.on("message", (report: SearchReport) => this.#tell(report));
      // The port must not keep a process alive whose workers are gone.
      port1.unref();
    }
    this.#tasks = Array.from({ length: workers }, (_, worker) => ({
      ...model,
      groups,
      dead,
      order,
      limits,
      properties,
      memory: searchMemoryBuffersOf(memory),
      worker,
      unsettled: worker === 0 ? unsettled : [],
      port: this.#channels[worker]?.port2,
      router: routers?.[worker],
    }));
  }

  /** Whether all threads that were started have built the model, or failed to. */
  get hasLoaded(): boolean {
    return Atomics.load(this.#memory.control, SearchControlIndex.loaded) >= this.#started;
  }

  /** Searches to the end.  @throws what ended a worker */
  async run(): Promise<SearchReport[]> {
    const { control } = this.#memory;
    const first = this.#startOne(this.#tasks[0]!);
    const others = this.#startOthers();
    const all = first.then(async (report) =>
      control[SearchControlIndex.awake] === 1 ? [report] : [report, ...(await others)],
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
    const ports = [task.port, task.router?.port].filter((port) => port !== undefined);
    // Piscina passes on a list, but its declarations take their type from the other overload of `postMessage`.
    const report: SearchReport = await this.#threads.pool.run(task, { transferList: ports as never });
    this.#finished++;
    return report;
  }

  /**
   * Pauses all active workers between two blocks, calls `meanwhile` with their reports, and resumes them. If the search
   * ends first, `meanwhile` is not called.
   */
  pause(meanwhile: (reports: readonly SearchReport[]) => void): void {
    this.#onPause = meanwhile;
    Atomics.store(this.#memory.control, SearchControlIndex.pause, 1);
  }

  /**
   * Ends the threads, whatever they are doing. It first waits for those that are loading modules, because Node 20
   * cannot end such a thread without ending the process.
   * @param bytes the memory that the search took
   */
  async end(bytes: number): Promise<void> {
    this.#hasEnded = true;
    for (let waited = 0; waited < MAX_LOADING_MILLISECONDS; waited += LOADING_MILLISECONDS) {
      if (this.hasLoaded) break;
      await wait(LOADING_MILLISECONDS);
    }
    for (const { port1 } of this.#channels) port1.close();
    if (this.#finished === this.#started) await this.#threads.release(bytes);
    else await this.#threads.pool.destroy();
  }

  #tell(report: SearchReport): void {
    this.#told.push(report);
    if (this.#told.length < this.#memory.control[SearchControlIndex.awake]!) return;
    this.#onPause!(this.#told);
    this.#told = [];
    Atomics.store(this.#memory.control, SearchControlIndex.pause, 0);
    Atomics.notify(this.#memory.control, SearchControlIndex.pause);
  }
}
