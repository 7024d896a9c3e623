/** Which calls of a search remain if clients make fewer requests. */

import type { CachedNodeCall, NodeCallCache } from "../calls/node-calls.ts";
import { isPendingInput } from "../calls/open-inputs.ts";
import type { Input } from "../hosts/host.ts";

type RequestInput = Extract<Input, { kind: "request" }>;

/** The calls that can happen before any crash, with only the requests that are allowed. */
export function callsReachableWithoutCrash(
  calls: NodeCallCache,
  isAllowed: (request: RequestInput) => boolean,
): CachedNodeCall[] {
  const locals = new Set<number>();
  const sent = new Set<number>();
  const found = new Set<CachedNodeCall>();
  const isPossible = ({ local, input }: CachedNodeCall): boolean => {
    const given = calls.nodes.inputs.decode(input);
    if (given.kind === "start") return Object.keys(given.stored).length === 0;
    if (!locals.has(local)) return false;
    if (given.kind === "request") return isAllowed(given);
    return given.kind === "timer" || isPendingInput(given) || sent.has(input);
  };
  const all = [...calls.all()];
  for (let size = -1; size < found.size;) {
    size = found.size;
    for (const call of all) {
      if (found.has(call) || !isPossible(call)) continue;
      found.add(call);
      locals.add(call.next);
      for (const effect of call.effects) if (typeof effect === "number") sent.add(effect);
    }
  }
  return [...found];
}
