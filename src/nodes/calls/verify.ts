/** Checks, after a complete search, what it has assumed: that dropped messages stay ignored, and that dumps tell all. */

import { withAncestors } from "../../schema/plain/ancestors.ts";
import { entry } from "../../schema/plain/entry.ts";
import { type Call, type Calls, isIgnored } from "./calls.ts";

/** The local states that a node can reach from one in a step, crashes included. */
export type Successors = (local: number) => readonly number[];

/**
 * A message was rightly dropped in a local state if the node ignores it in every local state that the search has reached from
 * there. By induction, each run with all messages is then a run of the search, with further messages that change nothing.
 * Where that fails, the message is kept from now on.
 * @param probes remembers, from search to search, whether a local state ignores a message
 * @returns whether all messages were rightly dropped
 */
export function* verifyDrops(
  calls: Calls,
  successors: Successors,
  probes: Map<string, boolean>,
): Generator<void, boolean> {
  const edges = new Map<number, readonly number[]>();
  let isSound = true;
  for (const [message, droppers] of droppersByMessage(calls)) {
    const reached = new Set(droppers);
    const before = new Map<number, number[]>();
    const needing = new Set<number>();
    for (const local of reached) {
      yield;
      if (!entry(probes, `${local} ${message}`, () => ignores(calls, local, message))) needing.add(local);
      else
        for (const next of entry(edges, local, () => successors(local))) {
          reached.add(next);
          entry(before, next, () => []).push(local);
        }
    }
    if (needing.size === 0) continue;
    calls.keep(message, [...withAncestors(needing, before)]);
    isSound = false;
  }
  return isSound;
}

function droppersByMessage(calls: Calls): Map<number, number[]> {
  const droppers = new Map<number, number[]>();
  for (const call of calls.all()) {
    const { local, input } = call;
    const isMessage = calls.nodes.inputs.decode(input).to !== undefined;
    if (isMessage && isIgnored(call) && !calls.isKept(local, input))
      entry(droppers, input, () => []).push(local);
  }
  return droppers;
}

/** A call that only this test needs is not remembered, so it adds no step to the next test. */
function ignores(calls: Calls, local: number, input: number): boolean {
  if (calls.nodes.locals.decode(local)._host.identity === undefined) return true;
  const known = calls.known.get(local)?.get(input);
  return known
    ? isIgnored(known)
    : calls.agrees(calls.historyOf(local), { local, input, next: local, effects: [] });
}

/** Up to this many calls, each is tested after several other histories. */
const [FEW_CALLS, SEVERAL] = [5000, 3];

/**
 * Makes every call again, after another history with the same dump. That history ends with all inputs that the node seems to
 * ignore, because a field that the dump leaves out makes an input look ignored.
 * @throws HostError if a call has another outcome
 */
export function* verifyDumps(calls: Calls): Generator<void, void> {
  const all = [...calls.all()];
  const arrivals = new Map<number, Call[]>();
  for (const call of all) if (call.next !== call.local) entry(arrivals, call.next, () => []).push(call);
  for (const [local, known] of calls.known) {
    const idle = [...known.values()].flatMap(({ input, next }) => (next === local ? input : []));
    const ways = (arrivals.get(local) ?? []).slice(all.length <= FEW_CALLS ? -SEVERAL : -1);
    const histories = ways.map((way) => [...calls.historyOf(way.local), way.input, ...idle]);
    for (const history of histories.length > 0 ? histories : [[]]) {
      for (const call of known.values()) {
        yield;
        if (!calls.agrees(history, call)) throw calls.mismatch(call, history);
      }
    }
  }
}
