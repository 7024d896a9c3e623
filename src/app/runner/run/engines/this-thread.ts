/** Searches a model in hand on the calling thread, since no other thread can load it. */

import { SENSORLESS_AUDIT_WORK_BUDGET } from "../../../../modelling/model/audit/audit.ts";
import { exploreInterruptibly } from "../../../../search/explore/explore.ts";
import type { SearchEngine } from "./engine.ts";

export const searchOnThisThread: SearchEngine = async (context, options) => {
  const { plan, deadline, ending } = context;
  const { instance, reference } = plan;
  if (reference !== undefined) return undefined;
  const search = exploreInterruptibly(instance, {
    ...options,
    auditWork: SENSORLESS_AUDIT_WORK_BUDGET,
    ...(deadline < Infinity && { until: deadline }),
  });
  return { instance, exploration: await context.finish(search, ending) };
};
