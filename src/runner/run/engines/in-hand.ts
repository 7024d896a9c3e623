/** Searches a model in hand on the calling thread, since no other thread can load it. */

import { explore } from "../../../explore/explore.ts";
import { WHOLE_WORK_WITHOUT_PROBES } from "../../../model/audit/audit.ts";
import { unlessOverdue } from "../overdue.ts";
import type { Engine } from "./engine.ts";

export const searchInHand: Engine = ({ plan, settings, seconds, deadline }, options) => {
  const { instance, reference } = plan;
  if (reference !== undefined) return undefined;
  const exploration = unlessOverdue(settings.limits, seconds, () =>
    explore(instance, {
      ...options,
      auditWork: WHOLE_WORK_WITHOUT_PROBES,
      ...(deadline < Infinity && { until: deadline }),
    }),
  );
  return { instance, exploration };
};
