/** The contract of an engine: one way to search the states of a run. */

import type { ExploreOptions, FinishedSearch } from "../../../../search/explore/explore.ts";
import type { ReductionSetup } from "../../plan/reductions.ts";
import type { RunContext } from "../run-context.ts";

export type EngineOptions = ExploreOptions &
  ReductionSetup & {
    /** Whether this search repeats one that has turned out incomplete. The run's checkpoint is then incomplete too, and is not resumed. */
    readonly isRepeated?: boolean;
  };

/** Searches, or answers `undefined` to leave the run to the next engine. */
export type SearchEngine = (
  context: RunContext,
  options: EngineOptions,
) => FinishedSearch | undefined | Promise<FinishedSearch | undefined>;
