/** Decides whether the voters can spare the nodes that are down. Nodes may disagree about who the voters are. */

import {
  isQuorum,
  type Members,
  observedMembershipOf,
  votersOf,
} from "../../../specifications/refine/members.ts";
import { committedCount, logLength, type Observation } from "../../../specifications/refine/observation.ts";

/** By node; `undefined` if it is down. */
type Nodes = readonly (Observation | undefined)[];

/** A node that is up, with the configuration on which it acts. */
interface View {
  readonly at: number;
  readonly seen: Observation;
  readonly members: Members;
}

/**
 * Whether a configuration that may still decide has a quorum among the nodes that are up, and no such configuration lacks one.
 * @param needed how many of so many voters are a quorum
 */
export function hasLiveQuorums(nodes: Nodes, needed: (voters: number) => number): boolean {
  const deciding = decidingViews(nodes);
  const isUp = (at: number): boolean => nodes[at] !== undefined;
  return deciding.length > 0 && deciding.every(({ members }) => isQuorum(members, isUp, needed));
}

/** Whether the configuration of a node may still decide. */
export const mayConfigurationDecide = (nodes: Nodes, node: number): boolean =>
  decidingViews(nodes).some(({ at }) => at === node);

/** The view of a node that lags behind a voter decides nothing, since the voter can win an election and bring it up to date. */
function decidingViews(nodes: Nodes): View[] {
  const everyone = { voters: [...nodes.keys()] };
  const views = nodes
    .flatMap((seen, at) => (seen ? { at, seen, members: observedMembershipOf(seen) ?? everyone } : []))
    .filter(({ members }) => members.voters.length > 0);
  const voters = views.filter(({ at, members }) => votersOf(members).includes(at));
  return views.filter((view) => !voters.some((voter) => lagsBehind(view, voter)));
}

/** Whether a node has an older log or fewer commits than another, and is ahead in neither. */
function lagsBehind({ seen: one }: View, { seen: other }: View): boolean {
  const lengths = logLength(other) - logLength(one);
  const [last, otherLast] = [one.log?.at(-1), other.log?.at(-1)];
  const logs = (last && otherLast && otherLast.term - last.term) || lengths;
  const commits = committedCount(other) - committedCount(one);
  return logs >= 0 && commits >= 0 && logs + commits > 0;
}
