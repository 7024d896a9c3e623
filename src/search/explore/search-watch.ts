import type { Instance } from "../../modelling/model/instance.ts";
import { setWorkersPaused } from "./breadth-first/barrier.ts";
import { FieldGrowthWatch } from "./breadth-first/growing-field.ts";
import { searchProgressOf } from "./breadth-first/progress.ts";
import type { SearchReport } from "./breadth-first/report.ts";
import type { SharedSearchOptions } from "./breadth-first/search-options.ts";
import type { SnapshotSchedule } from "./checkpoints/snapshot-schedule.ts";
import { SPECULATIVE_RUN_MILLISECONDS } from "./dead/watched-call.ts";
import { readStoredState } from "./kernel/read-state.ts";
import {
  SearchControlIndex,
  type SearchMemory,
  StopReason,
  stopSearch,
  transitionCountIndex,
} from "./kernel/search-memory.ts";
import type { ParallelOptions } from "./options.ts";
import { WorkerActivity } from "./steps/worker-activity.ts";
import { DeadValueHangWatch } from "./threads/dead-value-hang-watch.ts";
import { ModelHangWatch } from "./threads/endless.ts";
import type { modelRebuildRecipeOf } from "./threads/model-task.ts";
import { DEFAULT_STEP_TIMEOUT_SECONDS } from "./threads/watchdog.ts";
import type { WorkerGroup } from "./threads/worker-group.ts";

const LOOK_MILLISECONDS = 100;
export const SEARCH_POLLS_PER_SECOND = 1000 / LOOK_MILLISECONDS;
const SECONDS_BETWEEN_GROWTH = 10;
/** How long the workers may take to load the model. It is generous, since loading is slow on a busy machine. */
const MAX_LOADING_SECONDS = 120;

interface WatchedSearch {
  readonly setting: SharedSearchOptions;
  readonly task: ReturnType<typeof modelRebuildRecipeOf>;
  readonly workerGroup: WorkerGroup;
  readonly schedule: SnapshotSchedule | undefined;
  /** What a resumed search had found before. */
  readonly earlier: SearchReport | undefined;
}

export class RunningSearchMonitor {
  readonly #instance: Instance;
  readonly #options: ParallelOptions;
  readonly #search: WatchedSearch;
  readonly #stepSeconds: number;
  readonly #growth: FieldGrowthWatch;
  readonly #endless: ModelHangWatch;
  readonly #endlessOnDead: DeadValueHangWatch;
  #timer: NodeJS.Timeout | undefined;

  constructor(instance: Instance, options: ParallelOptions, search: WatchedSearch) {
    const { workers, signal, stepSeconds = DEFAULT_STEP_TIMEOUT_SECONDS } = options;
    const { memory } = search.setting;
    this.#instance = instance;
    this.#options = options;
    this.#search = search;
    this.#stepSeconds = stepSeconds;
    signal?.addEventListener("abort", this.#abort);
    if (signal?.aborted) this.#abort();
    this.#growth = new FieldGrowthWatch(instance, memory, SEARCH_POLLS_PER_SECOND * SECONDS_BETWEEN_GROWTH);
    this.#endless = new ModelHangWatch(instance, search.task, {
      seconds: stepSeconds,
      looks: stepSeconds * SEARCH_POLLS_PER_SECOND,
      activities: Array.from(
        { length: workers },
        (_, worker) =>
          new WorkerActivity(memory.activity, worker, memory.words, (index) => stateAt(memory, index)),
      ),
      countOf: (worker) => memory.transitions[transitionCountIndex(worker)]!,
      signal,
    });
    this.#endlessOnDead = new DeadValueHangWatch(instance, search.setting);
  }

  /** The {@link StopReason} that the caller's signal stands for. */
  get abortReason(): number {
    return this.#options.signal?.reason === "time" ? StopReason.time : StopReason.interrupted;
  }

  /**
   * Waits for the workers' reports, or for what is known of a worker that will never report.
   * @throws Error if a thread dies, or does not load the model
   */
  during(reports: Promise<SearchReport[]>) {
    let looks = 0;
    const notLoaded = new Promise<never>((_, reject) => {
      this.#timer = setInterval(() => {
        this.#look();
        if (!this.#search.workerGroup.hasLoaded && ++looks > MAX_LOADING_SECONDS * SEARCH_POLLS_PER_SECOND)
          reject(new Error(`some thread did not load the model within ${MAX_LOADING_SECONDS} s`));
      }, LOOK_MILLISECONDS);
    });
    const { excuse, outcome } = this.#endlessOnDead;
    return Promise.race([reports.catch(excuse), outcome, this.#endless.outcome, notLoaded]);
  }

  async end(): Promise<void> {
    clearInterval(this.#timer);
    setWorkersPaused(this.#search.setting.memory, false);
    this.#options.signal?.removeEventListener("abort", this.#abort);
    await this.#endless.end();
  }

  readonly #abort = (): void => stopSearch(this.#search.setting.memory, this.abortReason);

  #look(): void {
    const { signal, onProgress } = this.#options;
    const { setting, schedule, earlier } = this.#search;
    const { memory, dead } = setting;
    onProgress?.({
      ...searchProgressOf(this.#instance, memory, earlier, this.#growth.look()),
      restarts: dead?.restarts,
    });
    setWorkersPaused(memory, !signal?.aborted && this.#options.isHeld?.() === true);
    schedule?.look();
    // Workers that are held make no progress, and are not to be blamed for that.
    if (memory.control[SearchControlIndex.held] === 1) return;
    this.#endless.look();
    this.#endlessOnDead.look(
      Math.min(SPECULATIVE_RUN_MILLISECONDS, 500 * this.#stepSeconds) / LOOK_MILLISECONDS,
    );
  }
}

function stateAt(memory: SearchMemory, index: number): Int32Array {
  try {
    return readStoredState(memory, index);
  } catch {
    // The file of states cannot be read. The worker will report that; a timer that throws would end the process.
    return new Int32Array(memory.words);
  }
}
