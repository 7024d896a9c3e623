/** Finds out whether the observations ever show what a client has asked. If not, all logs are equal for lack of content. */

import type { CachedNodeCall, NodeCallCache } from "../calls/node-calls.ts";
import { isEmptyJsonValue } from "../calls/unread-fields.ts";
import type { LocalState } from "../calls/values.ts";
import type { Json } from "../hosts/host.ts";
import { callsReachableWithoutCrash } from "./possible-calls.ts";

/** Why a complete search with requests is vacuous; `undefined` if it is not, or if the nodes show no entries. */
export function unobservedRequestsReason(
  calls: NodeCallCache,
  reached: readonly LocalState[],
): string | undefined {
  const values = reached.flatMap(valuesOf);
  if (values.length === 0) return reached.some(listsOnlyApplied) ? NOTHING_APPLIED : undefined;
  const unasked = calls.localsAfter(callsReachableWithoutCrash(calls, () => false));
  const ofNodes = new Set(unasked.flatMap(valuesOf).map((one) => JSON.stringify(one)));
  const ofClients = new Set(
    values
      .flatMap((one) => (isEmptyJsonValue(one) ? [] : JSON.stringify(one)))
      .filter((text) => !ofNodes.has(text)),
  );
  if (ofClients.size > 1 || (ofClients.size === 1 && !appendAlike(calls, [...calls.all()]))) return undefined;
  const unread = [...(calls.nodes.unread?.names ?? [])].sort().join(", ");
  const advice = unread && `; the entries also have ${unread}, but only term and value are read`;
  return `no request's value is ever observed in a log entry, so wrong values would pass${advice}`;
}

/** Whether nodes have entries, and none with a value. */
export function logsHaveOnlyNoOps(reached: readonly LocalState[]): boolean {
  const values = reached.flatMap(valuesOf);
  return values.length > 0 && values.every((value) => value === null);
}

const NOTHING_APPLIED = "no node is ever observed to apply a value, so wrong values would pass";

/** For nodes with a log, `refines-ado` asks for a commit. */
const listsOnlyApplied = ({ log, applied }: LocalState): boolean =>
  log === undefined && Array.isArray(applied);

function valuesOf({ log = [], applied }: LocalState): Json[] {
  return [...log.map(({ value = null }) => value), ...(Array.isArray(applied) ? applied : [])];
}

/** Whether different requests each add an entry with a value. If there is only one value, it then does not show the request. */
function appendAlike({ nodes: { inputs, locals } }: NodeCallCache, all: readonly CachedNodeCall[]): boolean {
  const count = (local: number): number =>
    locals.decode(local).log?.filter(({ value = null }) => value !== null).length ?? 0;
  const requests = all.flatMap(({ local, input, next }) => {
    const given = inputs.decode(input);
    return given.kind === "request" && count(next) > count(local) ? JSON.stringify(given.request) : [];
  });
  return new Set(requests).size > 1;
}
