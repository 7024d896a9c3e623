/** Checks, after a complete search, that dropped messages stay ignored. */

import { addAncestors } from "../../../base/ancestors.ts";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { isNoOpCall, type NodeCallCache } from "../calls/node-calls.ts";
import { faultInjectedIntoInput } from "../calls/values.ts";

/** The local states that a node can reach from one in a step, crashes included. */
export type LocalStateSuccessors = (local: number) => readonly number[];

/**
 * A message was rightly dropped in a local state if the node ignores it in every local state that the search has reached from
 * there. By induction, each run with all messages is then a run of the search, with further messages that change nothing.
 * Where that fails, the message is kept from now on.
 * @param ignoring remembers, from search to search, whether a local state ignores a message
 * @returns whether all messages were rightly dropped
 */
export function* verifyDroppedMessages(
  calls: NodeCallCache,
  successors: LocalStateSuccessors,
  ignoring: Map<string, boolean>,
): Generator<void, boolean> {
  const edges = new Map<number, readonly number[]>();
  let isSound = true;
  for (const [message, droppers] of droppersByMessage(calls)) {
    const reached = new Set(droppers);
    const before = new Map<number, number[]>();
    const needing = new Set<number>();
    for (const local of reached) {
      yield;
      if (!getOrCreate(ignoring, `${local} ${message}`, () => ignores(calls, local, message)))
        needing.add(local);
      else
        for (const next of getOrCreate(edges, local, () => successors(local))) {
          reached.add(next);
          getOrCreate(before, next, () => []).push(local);
        }
    }
    if (needing.size === 0) continue;
    calls.keep(message, [...addAncestors(needing, before)]);
    isSound = false;
  }
  return isSound;
}

function droppersByMessage(calls: NodeCallCache): Map<number, number[]> {
  const droppers = new Map<number, number[]>();
  for (const call of calls.all()) {
    const { local, input } = call;
    const given = calls.nodes.inputs.decode(input);
    const isMessage = given.to !== undefined && faultInjectedIntoInput(given) === undefined;
    if (isMessage && isNoOpCall(call) && !calls.isKept(local, input))
      getOrCreate(droppers, input, () => []).push(local);
  }
  return droppers;
}

/** Whether a local state ignores an input. A new call is not remembered, since it would add a successor for the next check to cover. */
function ignores(calls: NodeCallCache, local: number, input: number): boolean {
  if (calls.nodes.locals.decode(local)._host.identity === undefined) return true;
  const known = calls.known.get(local)?.get(input);
  return known
    ? isNoOpCall(known)
    : calls.agrees(calls.historyOf(local), { local, input, next: local, effects: [] });
}
