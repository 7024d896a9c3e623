/** Decides one independent part of a history, by the cheapest method that can. */

import type { Operation } from "../operations/history.ts";
import { firstUnwrittenValueRead, type UnwrittenValueRead } from "../operations/origins.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { linearizeCollection } from "./collections.ts";
import { guidedLinearizationSearch } from "./guided-search.ts";
import {
  findLinearization,
  type LinearizationOutcome,
  type LinearizeLimits,
  linearizeWithLookahead,
} from "./search.ts";

/**
 * The configurations that the first search of a part may visit: a fixed number, or a number for each operation if that is more. Most
 * searches end within them. Before a harder one goes on, the part is scanned for values that nobody wrote.
 */
const CONFIGURATIONS_BEFORE_LOOKING = 2000;
const CONFIGURATIONS_OF_EACH = 5;
/**
 * If a part has more additions than this, a search that looks ahead comes first. It may visit `AHEAD_FACTOR` times as many
 * configurations.
 */
const FEW_ADDITIONS = 8;
const AHEAD_FACTOR = 20;
/** If more pending calls than this may change the state, the guided search comes between the first search and the full one. */
const FEW_PENDING = 4;
/** The first search then ends early if states are large. */
const BYTES_BEFORE_GUIDING = 2 ** 24;

type PartOutcome =
  | LinearizationOutcome
  | (UnwrittenValueRead & { readonly kind: "unwritten"; readonly configurations: number });

/** @param operations as `searchOrder` puts them */
export function linearizeSubhistory<State>(
  operations: readonly Operation[],
  object: SequentialObject<State>,
  limits: LinearizeLimits,
): PartOutcome {
  const upTo = (configurations: number, bytes = limits.maxBytes): LinearizeLimits => ({
    maxConfigurations: Math.min(configurations, limits.maxConfigurations),
    maxBytes: Math.min(bytes, limits.maxBytes),
    keepGoing: limits.keepGoing,
  });
  const first = Math.max(CONFIGURATIONS_BEFORE_LOOKING, CONFIGURATIONS_OF_EACH * operations.length);
  if (operations.filter((operation) => object.growth?.isAddition(operation)).length > FEW_ADDITIONS) {
    const ahead = linearizeWithLookahead(operations, object, upTo(AHEAD_FACTOR * first));
    if (ahead.kind === "found") return ahead;
  }
  const pending = operations.filter((one) => one.kind === "pending" && object.isReadOnly?.(one) !== true);
  const hasManyPending = pending.length > FEW_PENDING;
  const brief =
    linearizeCollection(operations, object, limits) ??
    findLinearization(operations, object, hasManyPending ? upTo(first, BYTES_BEFORE_GUIDING) : upTo(first));
  if (brief.kind !== "cut") return brief;
  const unwritten = firstUnwrittenValueRead(operations, object);
  if (unwritten !== undefined)
    return { kind: "unwritten", ...unwritten, configurations: brief.configurations };
  if (brief.limit === "deadline") return brief;
  const guided = hasManyPending ? guidedLinearizationSearch(operations, object, limits) : brief;
  if (guided.kind !== "cut") return guided;
  const canGoOn =
    brief.limit === "configurations"
      ? limits.maxConfigurations > first
      : hasManyPending && limits.maxBytes > BYTES_BEFORE_GUIDING;
  const last =
    guided.limit === "deadline" ? guided : canGoOn ? findLinearization(operations, object, limits) : brief;
  return { ...last, furthest: Math.max(last.furthest, guided.furthest) };
}
