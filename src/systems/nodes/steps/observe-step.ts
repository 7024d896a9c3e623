/** What the observer sees of the calls that a node makes in one step. */

import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import { observedMembershipOf } from "../../../specifications/refine/members.ts";
import { committedCount, type Observation } from "../../../specifications/refine/observation.ts";
import type { FormerConfiguration } from "../../../specifications/refine/observed.ts";
import type { StepObservation } from "../../../specifications/refine/observer.ts";
import type { CachedNodeCall } from "../calls/node-calls.ts";
import { type LocalStateType, observationOf } from "../calls/values.ts";

/** A call, and how many of its effects happen. */
export interface CallWithEffectPrefix {
  readonly call: CachedNodeCall;
  readonly effects: number;
}

/** @param parts a call; or what there is of an interrupted call, and of the start after the crash */
export function observeStep(locals: LocalStateType, parts: readonly CallWithEffectPrefix[]): StepObservation {
  const nodes: [number, Observation][] = [];
  const wrong: { [property: string]: string } = {};
  for (const [i, { call, effects }] of parts.entries()) {
    const [before, after] = [locals.decode(call.local), locals.decode(call.next)];
    const { node, failure } = after._host;
    const seen = observationOf(after);
    if (failure !== undefined) wrong["no-trap"] = `${roundOwnerText(node)} failed: ${failure}`;
    if (seen === undefined || hasSameJsonText(seen, observationOf(before))) continue;
    const { term, leads, log, compacted, acceptedIn, proposedIn, proposedLog } = seen;
    if ((term ?? Infinity) < (before.term ?? 0))
      wrong["term-grows"] = `the term of ${roundOwnerText(node)} falls from ${before.term} to ${term}`;
    const fall = fallOfCommits(before, seen);
    if (fall !== undefined) wrong["commit-grows"] = `${roundOwnerText(node)} takes back a commit: ${fall}`;
    if (effects === call.effects.length) nodes.push([node, seen]);
    // What an interrupted leader has committed may rest on a store that never came.
    else if ((leads || proposedIn) && mayHaveLasted(locals, parts[i]!, parts[i + 1])) {
      // A change of members would seem too early without the commit that allows it.
      const members =
        committedCount(after) === committedCount(before) ? observedMembershipOf(seen) : undefined;
      const optional = { ...(members && { members }), ...(proposedIn && { proposedIn, proposedLog }) };
      nodes.push([node, { term, leads, log, compacted, acceptedIn, ...optional } as Observation]);
    }
  }
  const interrupted = parts.flatMap((part) => interruptedCommit(locals, part));
  return { nodes, wrong, ...(interrupted.length > 0 && { interrupted }) };
}

/**
 * How a node shows fewer commits than before, if it does. Without a count of commits, what it has applied stands for them. In many
 * forms of Paxos only a leader keeps that count, so it may end with the office. Go shows 0 for a node that keeps none.
 */
function fallOfCommits(before: Observation, after: Observation): string | undefined {
  const mayLackCount = before.committed === 0 || (before.leads && !after.leads);
  const hasCount = after.committed !== undefined && !(mayLackCount && after.committed === 0);
  if (!hasCount && after.applied === undefined) return undefined;
  const countOf = hasCount ? committedCount : appliedCount;
  const [was, is] = [countOf(before), countOf(after)];
  const counted = hasCount ? "committed" : "applied";
  return is < was ? `its count of ${counted} entries falls from ${was} to ${is}` : undefined;
}

const appliedCount = ({ applied = 0 }: Observation): number =>
  typeof applied === "number" ? applied : applied.length;

/** The configurations of a leader before and after a call that commits, if only some of its effects happen. */
function interruptedCommit(
  locals: LocalStateType,
  { call, effects }: CallWithEffectPrefix,
): FormerConfiguration[] {
  if (effects === 0 || effects === call.effects.length) return [];
  const [before, after] = [locals.decode(call.local), locals.decode(call.next)];
  const count = committedCount(after);
  if (!(before.leads || after.leads) || count <= committedCount(before)) return [];
  return [before, after]
    .flatMap((one) => observedMembershipOf(one) ?? [])
    .map((members) => ({ members, count, hasCommitted: true }));
}

/** Whether the entries of an interrupted call may be on their way to others, or in the log after the restart. */
function mayHaveLasted(
  locals: LocalStateType,
  { call, effects }: CallWithEffectPrefix,
  restart: CallWithEffectPrefix | undefined,
): boolean {
  if (call.effects.slice(0, effects).some((effect) => typeof effect === "number")) return true;
  if (restart === undefined) return effects > 0;
  const [before, after] = [locals.decode(call.local), locals.decode(restart.call.next)];
  return !hasSameJsonText(after.log, before.log) || !hasSameJsonText(after.acceptedIn, before.acceptedIn);
}
