/** The search stage of a run: finds an engine that takes it. */

import { blackBoxesIn } from "../../../modelling/model/black-box.ts";
import type { ExploreOptions, FinishedSearch } from "../../../search/explore/explore.ts";
import { hasKnownViolations } from "../../../verdicts/judge/violations.ts";
import { PRE_PROOF_SEARCH_STATES } from "../plan/defaults.ts";
import type { ReductionSetup } from "../plan/reductions.ts";
import { searchBriefly } from "./engines/brief.ts";
import type { EngineOptions, SearchEngine } from "./engines/engine.ts";
import { searchOnMachines } from "./engines/machines.ts";
import { searchOnThisThread } from "./engines/this-thread.ts";
import { searchOnThreads } from "./engines/threads.ts";
import type { RunContext } from "./run-context.ts";
import { searchBlackBoxNodes } from "./search-nodes.ts";

/** The engines are asked in this order, and the first that returns a result has done the search. */
const ENGINES: readonly SearchEngine[] = [
  searchOnThisThread,
  searchOnMachines,
  searchBriefly,
  searchOnThreads,
];

export function searchWithEngines(context: RunContext, reducers: ReductionSetup): Promise<FinishedSearch> {
  const options = { ...exploreOptionsOf(context), ...reducers };
  const nodes = blackBoxesIn(context.plan.instance);
  if (nodes.length > 0)
    return searchBlackBoxNodes(context, nodes, (isRepeated) =>
      searchOnce(context, { ...options, isRepeated }),
    );
  return searchOnce(context, options);
}

async function searchOnce(context: RunContext, options: EngineOptions): Promise<FinishedSearch> {
  for (const engine of ENGINES) {
    const found = await engine(context, options);
    if (found !== undefined) return found;
  }
  throw new Error("no engine takes this run");
}

function exploreOptionsOf({ plan, settings: { limits }, resources }: RunContext): ExploreOptions {
  const maxStates = limits.maxStates ?? (plan.proof && PRE_PROOF_SEARCH_STATES);
  return {
    properties: plan.properties,
    maxBytes: Math.min(limits.maxBytes, resources.maxBytes),
    ...(maxStates !== undefined && { maxStates }),
    ...(limits.maxDepth !== undefined && { maxDepth: limits.maxDepth }),
    pastViolations: limits.pastViolations === true || hasKnownViolations(plan.known),
  };
}
