/** Builds the trace document of one of a run's findings. */

import { type Instance, instanceAt } from "../../modelling/model/instance.ts";
import type { Interruptible } from "../../search/explore/paths/interruptible.ts";
import { documentTraceInterruptibly, type Origin } from "../trace/document-trace.ts";
import type { TraceDocument } from "../trace/trace-document.ts";
import { type Run, tracesOf } from "./run.ts";

/** @param planned the instance of the run's plan. The finding may be of other bounds. */
export function traceDocumentOfFinding(
  planned: Instance,
  run: Run,
  finding: ReturnType<typeof tracesOf>["findings"][number],
  origin: Origin,
): Interruptible<TraceDocument> {
  const { bounds, faults, repeat } = { ...origin, ...tracesOf(run), ...finding };
  return documentTraceInterruptibly(instanceAt(planned, bounds, faults), finding, {
    ...origin,
    repeat,
  });
}
