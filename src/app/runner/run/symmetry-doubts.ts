/** Decides when a search with symmetry cannot be trusted, and what to search with instead. */

import type { FinishedSearch } from "../../../search/explore/explore.ts";
import type { PropertyResultsWithFailure } from "../../../verdicts/judge/judge-properties.ts";
import type { RunPlan } from "../plan/plan-model.ts";
import type { ReductionSetup } from "../plan/reductions.ts";
import { allowedReductionSetup, EMPTY_REDUCTION_SETUP } from "../plan/reductions.ts";
import type { RunContext } from "./run-context.ts";

/**
 * Why a search with symmetry must be repeated without it; `undefined` if it need not be. A run with checkpoints is never repeated but
 * fails, since its checkpoints hold the states of the reduced search.
 */
export function reasonToDropSymmetry(
  { plan, settings, ending }: RunContext,
  { exploration: { groups, fault } }: FinishedSearch,
  { hasDisagreed, failure }: PropertyResultsWithFailure,
): string | undefined {
  if (groups.length === 0 || settings.checkpoints !== undefined) return undefined;
  if (fault?.asymmetry !== undefined) return `some ids are not interchangeable, since ${fault.asymmetry}`;
  const lacksPathToFault =
    fault !== undefined && fault.depth >= 0 && failure?.way === null && !ending.aborted;
  if (hasDisagreed || lacksPathToFault) return "a trace of the reduced search is no run of the model";
  // If the user has not asked for symmetry by name, a failure that symmetry may have caused must not end the run.
  const isNamed = plan.groups.length > 0 && !plan.isChosen;
  return fault === undefined || isNamed ? undefined : "the reduced search failed";
}

/** Drops the symmetry, and with it the observations of partial order, which depend on it. */
export function withoutSymmetry(
  { instance, properties }: RunPlan,
  { dead, order }: ReductionSetup,
): ReductionSetup {
  return order === undefined
    ? { ...EMPTY_REDUCTION_SETUP, dead }
    : allowedReductionSetup(instance, properties, ["order"]);
}
