/** The options of a search. */

import type { Instance } from "../../modelling/model/instance.ts";
import type { ModelReference } from "../../modelling/model/load.ts";
import type { SearchLimits } from "./breadth-first/limits.ts";
import type { Progress } from "./breadth-first/progress.ts";
import type { SearchReport } from "./breadth-first/report.ts";
import type { SearchSnapshot, SnapshotOptions } from "./checkpoints/snapshot.ts";
import type { DeadValues } from "./dead/rules.ts";
import type { PartitionRouterSetup } from "./kernel/partition-router.ts";
import type { SearchMemory } from "./kernel/search-memory.ts";
import type { SpillFileOptions } from "./kernel/spill-file.ts";
import type { IndependenceObservations } from "./reduce/stubborn.ts";
import type { IdGroup } from "./reduce/symmetry.ts";
import type { SpareThreads } from "./threads/spare-threads.ts";

/** What to search, and how. */
export interface ExploreOptions extends Partial<SearchLimits> {
  /** Names of the properties to check; the model's default properties unless given. */
  readonly properties?: readonly string[];
  /** Interchangeable ids for symmetry reduction, as `findSymmetry` returns them; none unless given. */
  readonly groups?: readonly IdGroup[];
  /** The rules for dead-value reduction, as `findDeadValues` returns them. */
  readonly dead?: DeadValues | undefined;
  /** The dependence between steps for partial-order reduction, as `observeStepIndependence` returns it. */
  readonly order?: IndependenceObservations | undefined;
  /** A file for the states; memory then holds only the latest of them. */
  readonly disk?: SpillFileOptions | undefined;
}

/** Options of a search on the calling thread. */
export interface ExploreHereOptions extends ExploreOptions {
  /** When to stop, on the clock of `performance.now()`. */
  readonly until?: number;
  /** @internal Ends it as `until` does, once this is true. It gets the number of steps so far, where that is known. */
  readonly isSpent?: ((steps?: number) => boolean) | undefined;
  /** @internal All states are audited if that takes at most this much work. */
  readonly auditWork?: number;
  /** @internal Leaves out the tests of symmetry, and takes no step twice. Only a search that gives no verdict may do that. */
  readonly isTrusting?: boolean;
}

/** Options of a search on worker threads. */
export interface ParallelOptions extends ExploreOptions {
  /** How many threads, from 1. */
  readonly workers: number;
  /** The threads after the first start when this resolves; without it, all start at once. */
  readonly others?: Promise<unknown> | undefined;
  /** @internal Threads that earlier searches have left; new ones without it. */
  readonly spare?: SpareThreads | undefined;
  /** Where each thread loads the model from. */
  readonly reference: ModelReference;
  /** Called now and then while the search runs. */
  readonly onProgress?: (progress: Progress) => void;
  /** @internal Asked after each call of `onProgress`: whether the workers should sleep until the next one. */
  readonly isHeld?: (() => boolean) | undefined;
  /** Its abort ends the search; a reason of `"time"` is the time limit, anything else an interrupt. */
  readonly signal?: AbortSignal;
  /** How long a step or a property may take. A model that takes longer is at fault. */
  readonly stepSeconds?: number;
  /** Makes the search resumable: it takes periodic snapshots, and one more if a limit or an interrupt stops it. */
  readonly snapshots?: SnapshotOptions;
  /** Fills the memory from a snapshot of an earlier run of the same model, and returns what was found until then. */
  readonly resume?: (instance: Instance, memory: SearchMemory, maxBytes: number) => SearchReport;
  /** @internal Makes the search one partition of a search on several machines. */
  readonly partition?: {
    readonly routers: readonly PartitionRouterSetup[];
    /** Whether snapshots will be asked for. */
    readonly canPause: boolean;
    onStart(search: RunningSearch): void;
  };
}

/** @internal A search that is under way. */
export interface RunningSearch {
  readonly memory: SearchMemory;
  /** Pauses the workers for a snapshot. It never resolves if the search ends instead. */
  snapshot(): Promise<SearchSnapshot>;
}
