/** What one worker's search is given. */

import type { StateReductionOptions } from "../kernel/merge-options.ts";
import type { PartitionRouter } from "../kernel/partition-router.ts";
import type { SearchMemory } from "../kernel/search-memory.ts";
import type { IndependenceObservations } from "../reduce/stubborn.ts";
import type { SearchLimits } from "./limits.ts";
import type { SearchReport } from "./report.ts";

export interface SearchOptions extends StateReductionOptions {
  readonly memory: SearchMemory;
  readonly limits: SearchLimits;
  /** Names of the properties to check. */
  readonly properties: readonly string[];
  /** The index of this worker. */
  readonly worker: number;
  /** When to stop, on the clock of this thread. */
  readonly until?: number;
  /** Ends it as `until` does, once this is true. It gets the number of steps so far, where that is known. */
  readonly isSpent?: ((steps?: number) => boolean) | undefined;
  /** In a resumed search, the blocks that the stop interrupted. They are expanded first. */
  readonly unsettled?: readonly number[];
  /** Called when the search pauses for a snapshot. Without it, the search cannot pause. */
  readonly onPause?: (report: SearchReport) => void;
  /** The observed dependence between steps, for partial-order reduction. */
  readonly order: IndependenceObservations | undefined;
  /** All states are audited if that takes at most this much work; see `modelling/model/audit/audit.ts`. */
  readonly auditWork?: number | undefined;
  /** Leaves out the tests of symmetry, and takes no step twice. */
  readonly isTrusting?: boolean | undefined;
  /** Set if this machine keeps only a partition of the states. */
  readonly router?: PartitionRouter | undefined;
}

/** What all workers of a run have in common. */
export type SharedSearchOptions = Pick<
  SearchOptions,
  "limits" | "properties" | "memory" | "groups" | "dead" | "order"
>;
