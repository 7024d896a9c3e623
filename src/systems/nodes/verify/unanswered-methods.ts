/** A request without an answer is always linearizable, so a harness that forgets to answer reads would pass any stale one. */

import type { CachedNodeCall, NodeCallCache } from "../calls/node-calls.ts";
import type { Json } from "../hosts/host.ts";
import { callsReachableWithoutCrash } from "./possible-calls.ts";

/**
 * The methods that get no answer before a crash.
 * @param requests the choices of each client
 */
export function unansweredMethods(calls: NodeCallCache, requests: readonly (readonly Json[])[]): string[] {
  const methods = [...new Set(requests.flat().map(methodOf))];
  const isAnswered = (method: string, client: number): boolean =>
    callsReachableWithoutCrash(
      calls,
      ({ id, request }) => id !== client || methodOf(request) === method,
    ).some((call) => answers(call, client));
  return methods.filter((method) => !requests.some((_, i) => isAnswered(method, i + 1)));
}

const methodOf = (request: Json): string => String(Object(request)[0]);

const answers = ({ effects }: CachedNodeCall, client: number): boolean =>
  effects.some((effect) => typeof effect !== "number" && effect.kind === "answer" && effect.id === client);
