/** Searches a model in hand on the calling thread, since no other thread can load it. */

import { AUDIT_WORK_WITHOUT_SENSORS } from "../../../../modelling/model/audit/audit.ts";
import { exploreInterruptibly } from "../../../../search/explore/explore.ts";
import type { Engine } from "./engine.ts";

export const searchOnThisThread: Engine = async (context, options) => {
  const { plan, deadline, ending } = context;
  const { instance, reference } = plan;
  if (reference !== undefined) return undefined;
  const search = exploreInterruptibly(instance, {
    ...options,
    auditWork: AUDIT_WORK_WITHOUT_SENSORS,
    ...(deadline < Infinity && { until: deadline }),
  });
  return { instance, exploration: await context.finish(search, ending) };
};
