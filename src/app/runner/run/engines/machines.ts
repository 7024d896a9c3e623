/** Searches on several machines, if the run has a queue; see `queue/lead-search.ts`. */

import type { SearchEngine } from "./engine.ts";

export const searchOnMachines: SearchEngine = async (context, options) => {
  const { machines } = context.settings;
  if (machines === undefined) return undefined;
  const exploration = await machines({
    ...options,
    signal: context.ending,
    // The coordinator fetches the paths itself, and the traces must give up when it does.
    patience: context.grace,
    onProgress: (progress) => context.showProgress(progress),
  });
  return { instance: context.plan.instance, exploration };
};
