/** Chooses the polynomial algorithm for a history, if its object has one. */

import type { Operation } from "../operations/history.ts";
import type { CollectionTrait } from "../operations/traits.ts";
import { linearizeQueueHistory } from "./queue-monitor.ts";
import { linearizeSetHistory } from "./set-monitor.ts";
import { linearizeStackHistory } from "./stack-monitor.ts";
import { itemLifetimesOf, type LinearizationMonitorResult } from "./stays.ts";

const METHODS = { queue: { put: "enqueue", take: "dequeue" }, stack: { put: "push", take: "pop" } };

/** Decides the operations on one collection. They may come in any order. */
export function linearizeByMonitor(
  operations: readonly Operation[],
  collection: CollectionTrait,
  keepGoing: () => boolean,
): LinearizationMonitorResult {
  const decision = decide(operations, collection, keepGoing);
  if (typeof decision === "string") return decision;
  // Pending calls after the last answer need not have taken effect.
  return decision.slice(0, decision.findLastIndex((index) => operations[index]!.kind === "complete") + 1);
}

function decide(
  operations: readonly Operation[],
  { kind, initial }: CollectionTrait,
  keepGoing: () => boolean,
): LinearizationMonitorResult {
  if (kind === "set") return linearizeSetHistory(operations, initial, keepGoing);
  const stays = itemLifetimesOf(operations, { ...METHODS[kind], initial });
  if (typeof stays === "string") return stays;
  return kind === "queue" ? linearizeQueueHistory(stays) : linearizeStackHistory(stays, keepGoing);
}
