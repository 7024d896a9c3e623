/** Tries a short search on the calling thread, which often ends before worker threads would have started. */

import { exploreBriefly } from "../../../explore/explore-briefly.ts";
import { blackBoxOf } from "../../../model/black-box.ts";
import type { Engine } from "./engine.ts";

export const searchBriefly: Engine = ({ plan, settings, hasTimeForBriefSearch }, options) => {
  const { canBeBrief = true, limits, checkpoints } = settings;
  if (!canBeBrief || !hasTimeForBriefSearch) return undefined;
  // A time limit must not cut off a call of a host, and the calls would be lost.
  if (blackBoxOf(plan.instance) !== undefined) return undefined;
  const canWait = limits.maxSeconds === undefined && checkpoints === undefined;
  const found = exploreBriefly(plan.instance, options, canWait);
  // A run with checkpoints needs the workers. The brief search has still shown how the bodies use their drafts.
  return checkpoints === undefined ? found : undefined;
};
