/** Decides a queue, a stack or a set by its monitor where a search would take long. */

import { linearizeByMonitor } from "../monitors/monitor.ts";
import type { Operation } from "../operations/history.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { sequentialObjectTraitsOf } from "../operations/traits.ts";
import { findLinearization, type LinearizationOutcome, type LinearizeLimits } from "./search.ts";

/** How long a collection is searched before its monitor decides. A search explains a violation better. */
const BRIEF_CONFIGURATIONS = 2000;

/** The outcome for a queue, a stack or a set, if a brief search or a monitor has one; otherwise `undefined`. */
export function linearizeCollection<State>(
  operations: readonly Operation[],
  object: SequentialObject<State>,
  limits: LinearizeLimits,
): LinearizationOutcome | undefined {
  const { collection } = sequentialObjectTraitsOf(object);
  if (collection === undefined) return undefined;
  const isShort = operations.length <= BRIEF_CONFIGURATIONS;
  const brief = isShort
    ? findLinearization(operations, object, briefLinearizeLimits(limits))
    : { configurations: 0, furthest: -Infinity };
  if ("kind" in brief && (brief.kind !== "cut" || brief.limit === "deadline")) return brief;
  const decision = linearizeByMonitor(operations, collection, limits.keepGoing);
  if (decision === "undecided") return undefined;
  const { configurations, furthest } = brief;
  const answer =
    decision === "none" ? ({ kind: decision } as const) : ({ kind: "found", order: decision } as const);
  return { ...answer, configurations, furthest };
}

export function briefLinearizeLimits(limits: LinearizeLimits): LinearizeLimits {
  return { ...limits, maxConfigurations: Math.min(limits.maxConfigurations, BRIEF_CONFIGURATIONS) };
}
