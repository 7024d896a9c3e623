/** Tries a short search on the calling thread, which often ends before worker threads would have started. */

import { hasBlackBoxes } from "../../../../modelling/model/black-box.ts";
import { blackBoxOf } from "../../../../modelling/model/generated-parts.ts";
import { exploreInterruptibly } from "../../../../search/explore/explore.ts";
import { exploreBriefly } from "../../../../search/explore/explore-briefly.ts";
import type { SearchEngine } from "./engine.ts";

/** The limits of a brief search of a library. A worker would take about this long to start its own harness. */
const LIBRARY_LIMITS = { states: 2000, milliseconds: 1000, bytes: 2 ** 26 };

export const searchBriefly: SearchEngine = (context, options) => {
  const { plan, settings, hasTimeForBriefSearch } = context;
  const { canBeBrief = true, limits, checkpoints } = settings;
  if (!canBeBrief || !hasTimeForBriefSearch) return undefined;
  const canWait = limits.maxSeconds === undefined && checkpoints === undefined;
  const isPlainLibrary = blackBoxOf(plan.instance)?.hasOwnProperties === false;
  // A library with properties of its own is left to the workers, since only they can be stopped in a property that never returns.
  if (hasBlackBoxes(plan.instance))
    return canWait && isPlainLibrary ? searchLibrary(context, options) : undefined;
  const found = exploreBriefly(plan.instance, options, canWait);
  // Only the workers write checkpoints, so such a run discards the result. The workers still gain from the access patterns that the brief
  // search has noted in the instance.
  return checkpoints === undefined ? found : undefined;
};

/**
 * Searches a library briefly. No call of a host may be cut off, so this search stops only between two states. It uses the run's own
 * instance, so that the workers inherit the calls that it has remembered.
 */
const searchLibrary: SearchEngine = async (context, options) => {
  const { instance } = context.plan;
  const search = exploreInterruptibly(instance, {
    ...options,
    maxStates: Math.min(LIBRARY_LIMITS.states, options.maxStates ?? Infinity),
    maxBytes: Math.min(LIBRARY_LIMITS.bytes, options.maxBytes ?? Infinity),
    until: performance.now() + LIBRARY_LIMITS.milliseconds,
  });
  const exploration = await context.finish(search, context.ending);
  const isDone = ["complete", "violation", "fault"].includes(exploration.ending) || context.ending.aborted;
  return isDone ? { instance, exploration } : undefined;
};
