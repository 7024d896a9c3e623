/** The contract of an engine: one way to search the states of a run. */

import type { ExploreOptions, FinishedSearch } from "../../../explore/explore.ts";
import type { Reducers } from "../../plan/reductions.ts";
import type { RunContext } from "../run-context.ts";

export type EngineOptions = ExploreOptions &
  Reducers & {
    /** Whether an earlier search of this run has turned out incomplete, and with it the checkpoint that the run resumed. */
    readonly isRepeated?: boolean;
  };

/** Searches, or answers `undefined` to leave the run to the next engine. */
export type Engine = (
  context: RunContext,
  options: EngineOptions,
) => FinishedSearch | undefined | Promise<FinishedSearch | undefined>;
