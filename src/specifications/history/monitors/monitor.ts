/** Chooses the polynomial algorithm for a history, if its object has one. */

import type { Operation } from "../operations/history.ts";
import type { CollectionTrait } from "../operations/traits.ts";
import { decideQueue } from "./queue-monitor.ts";
import { decideSet } from "./set-monitor.ts";
import { decideStack } from "./stack-monitor.ts";
import { type MonitorDecision, staysOf } from "./stays.ts";

const METHODS = { queue: { put: "enqueue", take: "dequeue" }, stack: { put: "push", take: "pop" } };

/** Decides the operations on one collection. They may come in any order. */
export function decideByMonitor(
  operations: readonly Operation[],
  collection: CollectionTrait,
  keepGoing: () => boolean,
): MonitorDecision {
  const decision = decide(operations, collection, keepGoing);
  if (typeof decision === "string") return decision;
  // Pending calls after the last answer need not have taken effect.
  return decision.slice(0, decision.findLastIndex((index) => operations[index]!.kind === "complete") + 1);
}

function decide(
  operations: readonly Operation[],
  { kind, initial }: CollectionTrait,
  keepGoing: () => boolean,
): MonitorDecision {
  if (kind === "set") return decideSet(operations, initial, keepGoing);
  const stays = staysOf(operations, { ...METHODS[kind], initial });
  if (typeof stays === "string") return stays;
  return kind === "queue" ? decideQueue(stays) : decideStack(stays, keepGoing);
}
