/**
 * Follows the members of a cluster by the rules of Adore (Honoré et al., PLDI 2022): quorums of successive configurations overlap
 * (R1⁺), a change waits until the last one is committed (R2), and until its leader has committed in its own term (R3).
 *
 * Some libraries act on a change when they append it, and others when they apply it. R2 and R3 concern only the first kind, which
 * shows in that a leader's log and voters change in one step.
 */

import { distinctByJson, isSameJsonValue } from "../../modelling/schema/plain/same.ts";
import { findAdoRound, roundOwnerText } from "../ado/ado-r.ts";
import { largerQuorumSize, type Members, quorumsOverlap, showMembership } from "./members.ts";
import type { Entry } from "./observation.ts";
import { type FormerConfiguration, type Observed, withPropertyViolation } from "./observed.ts";
import { logEntriesUpTo } from "./observed-rounds.ts";

/** A node after a step, with its whole log. */
export interface NodeStateAfterStep {
  readonly node: number;
  readonly term: number;
  readonly leads: boolean;
  readonly log: readonly Entry[];
  readonly members: Members;
  /** Gives the size of a commit quorum for a number of voters. */
  readonly quorum: (voters: number) => number;
}

/**
 * Records the configuration of a node. If the node leads, it also checks its election and any change of its voters.
 * @param before the observer before it saw the node
 * @param after the observer that has seen the node's log and what it has committed
 */
export function observeMembership(before: Observed, after: Observed, member: NodeStateAfterStep): Observed {
  const { node, term, leads, members } = member;
  const now = withoutLearners(members);
  const { configurations: known = [], changes = [] } = before;
  const earlier = known[node] ?? now;
  const length = Math.max(known.length, node + 1);
  const configurations = Array.from({ length }, (_, at) => (at === node ? now : (known[at] ?? null)));
  const round = findAdoRound(before.rounds, term);
  const hasLeft = round?.owner === node && !leads && !isSameJsonValue(earlier, now);
  const held = hasLeft && logEntriesUpTo(before.rounds, { round: term, index: round.methods.length });
  const observed: Observed = {
    ...trackFormerConfigurations(after, held ? [{ members: earlier, count: held.length }] : []),
    configurations,
    changes: changes.filter(({ index }) => index > after.committed.length),
    ...(after.committed.length > before.committed.length && {
      committedBy: distinctByJson(committersOf(after, member, [earlier, now])),
    }),
  };
  if (!leads) return observed;
  const elected = round
    ? observed
    : objectToRefinement(observed, objectionToElection(before, member, [earlier, now]));
  if (isSameJsonValue(earlier, now)) return elected;
  const inherited = member.log.findLastIndex((entry) => entry.term !== term) + 1;
  const settled = Math.max(inherited + (round?.methods.length ?? 0), after.committed.length);
  return observeChange(elected, member, { from: earlier, to: now, index: settled + 1 });
}

const withoutLearners = ({ learners: _learners, ...voting }: Members): Members => voting;

/** Adds configurations that leaders have left, and drops those that can have committed nothing new. */
export function trackFormerConfigurations(
  { forgotten = [], ...observed }: Observed,
  more: readonly FormerConfiguration[],
): Observed {
  const open = [...forgotten, ...more]
    .filter(({ count }) => count > observed.committed.length)
    .map((one) => ({ ...one, members: withoutLearners(one.members) }));
  return open.length === 0 ? observed : { ...observed, forgotten: distinctByJson(open) };
}

/**
 * The configurations whose quorum may have made a commit that this node is the first to show. A follower's own configuration may be
 * stale, so those of the leaders that could have committed the entry count instead, if any is known.
 */
function committersOf(
  { rounds, committed, configurations = [], forgotten = [] }: Observed,
  { node, term, leads }: NodeStateAfterStep,
  own: readonly Members[],
): readonly Members[] {
  if (leads) return own;
  const first = committed.at(-1)!.term;
  // A learner of Paxos may show no term of its own.
  const ofLeaders = rounds
    .filter(({ round }) => first <= round && round <= Math.max(first, term))
    .flatMap(({ owner }) => (owner === node ? own : (configurations[owner] ?? [])));
  const left = forgotten.filter(({ count }) => count >= committed.length).map(({ members }) => members);
  return [...(ofLeaders.length > 0 ? ofLeaders : own), ...left];
}

const objectToRefinement = (observed: Observed, why: string | undefined): Observed =>
  why === undefined ? observed : withPropertyViolation(observed, "refines-ado", why);

/** Why an election breaks R1: its quorum need not include a node that holds the latest commit. `undefined` if it must include one. */
function objectionToElection(
  { committed, committedBy, forgotten = [] }: Observed,
  { node, term, log, quorum }: NodeStateAfterStep,
  acted: readonly Members[],
): string | undefined {
  if (committedBy === undefined || term <= committed.at(-1)!.term) return undefined;
  const unseen = forgotten.filter(({ hasCommitted, count }) => hasCommitted && count <= log.length);
  const committers = [...committedBy, ...unseen.map(({ members }) => members)];
  // Without voters there is no quorum, and so none that could miss another.
  const hasVoters = ({ voters }: Members): boolean => voters.length > 0;
  const [electing, committing] = [acted.filter(hasVoters), committers.filter(hasVoters)];
  const meetsCommit = (one: Members): boolean =>
    committing.some((other) => quorumsOverlap(one, other, largerQuorumSize(quorum)));
  if (committing.length === 0 || electing.some(meetsCommit)) return undefined;
  return `${roundOwnerText(node)} wins term ${term} among the voters ${showMembership(electing[0] ?? acted[0]!)}, but index ${committed.length} was committed among ${showMembership(committing[0]!)}, and their quorums need not share a node (Adore's R1)`;
}

interface Change {
  readonly from: Members;
  readonly to: Members;
  /** The first index of the log that the step may have filled and has not committed. */
  readonly index: number;
}

/** Checks a leader's change of voters against R1, R2 and R3, and records it until it is committed. */
function observeChange(
  observed: Observed,
  { node, term, log, quorum }: NodeStateAfterStep,
  { from, to, index }: Change,
): Observed {
  const { committed, changes = [] } = observed;
  const what = `${roundOwnerText(node)} changes the voters from ${showMembership(from)} to ${showMembership(to)} in term ${term}`;
  if (!quorumsOverlap(from, to, largerQuorumSize(quorum)))
    return objectToRefinement(observed, `${what}, but their quorums need not share a node (Adore's R1)`);
  if (index > log.length) return observed;
  const open = changes.find((change) => log[change.index - 1]?.term === change.term);
  if (open !== undefined)
    return objectToRefinement(
      observed,
      `${what}, but the change at index ${open.index} is not committed (Adore's R2)`,
    );
  // Joint consensus is safe without R3: all configurations that can follow one overlap with it and with each other.
  const isJoint = from.outgoing !== undefined || to.outgoing !== undefined;
  if (!isJoint && !committed.some((entry) => entry.term === term))
    return objectToRefinement(observed, `${what}, but has committed no entry of that term (Adore's R3)`);
  return { ...observed, changes: [...changes, { term, index }].sort((a, b) => a.term - b.term) };
}
