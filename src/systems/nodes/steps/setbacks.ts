/** Tells when a node takes back what it has had. A correct node seldom does, so such a step is often the cause of a later violation. */

import { logLength } from "../../../specifications/refine/observation.ts";
import type { LocalState } from "../calls/values.ts";

/** `drops entries`; `undefined` if the node loses nothing, has failed or is down. To replace entries by those of a leader is no setback. */
export function setbackBetween(before: LocalState, after: LocalState): string | undefined {
  if (after._host.failure !== undefined || after._host.identity === undefined) return undefined;
  const falls = (field: "term" | "committed" | "compacted"): boolean =>
    (after[field] ?? 0) < (before[field] ?? 0);
  if (falls("term")) return "lowers its term";
  if (falls("compacted")) return "loses its snapshot";
  if (hasOnlyDropped(before, after)) return "drops entries";
  return falls("committed") ? "lowers its commit index" : undefined;
}

function hasOnlyDropped(before: LocalState, after: LocalState): boolean {
  const { log = [], compacted } = after;
  const isPrefix =
    compacted === before.compacted && log.every(({ term }, i) => term === before.log?.[i]?.term);
  return isPrefix && logLength(after) < logLength(before);
}
