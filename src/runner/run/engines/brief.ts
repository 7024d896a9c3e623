/** Tries a short search on the calling thread, which often ends before worker threads would have started. */

import { exploring } from "../../../explore/explore.ts";
import { exploreBriefly } from "../../../explore/explore-briefly.ts";
import { blackBoxOf, hasBlackBoxes } from "../../../model/black-box.ts";
import type { Engine } from "./engine.ts";

/** A worker would take about as long to start its own harness. */
const OF_LIBRARY = { states: 2000, milliseconds: 1000, bytes: 2 ** 26 };

export const searchBriefly: Engine = (context, options) => {
  const { plan, settings, hasTimeForBriefSearch } = context;
  const { canBeBrief = true, limits, checkpoints } = settings;
  if (!canBeBrief || !hasTimeForBriefSearch) return undefined;
  const canWait = limits.maxSeconds === undefined && checkpoints === undefined;
  const isPlainLibrary = blackBoxOf(plan.instance)?.hasOwnProperties === false;
  // Only a worker can be stopped within a property that never returns.
  if (hasBlackBoxes(plan.instance))
    return canWait && isPlainLibrary ? searchLibrary(context, options) : undefined;
  const found = exploreBriefly(plan.instance, options, canWait);
  // A run with checkpoints needs the workers. The brief search has still shown how the bodies use their drafts.
  return checkpoints === undefined ? found : undefined;
};

/** No call of a host may be cut off, so this search ends between two states. It uses the run's own instance, whose calls the workers inherit. */
const searchLibrary: Engine = async (context, options) => {
  const { instance } = context.plan;
  const search = exploring(instance, {
    ...options,
    maxStates: Math.min(OF_LIBRARY.states, options.maxStates ?? Infinity),
    maxBytes: Math.min(OF_LIBRARY.bytes, options.maxBytes ?? Infinity),
    until: performance.now() + OF_LIBRARY.milliseconds,
  });
  const exploration = await context.finish(search, context.ending);
  const isDone = ["complete", "violation", "fault"].includes(exploration.ending) || context.ending.aborted;
  return isDone ? { instance, exploration } : undefined;
};
