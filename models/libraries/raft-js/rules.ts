/** The decisions of a server, one by one, so that a mutant can replace one. Sections are those of Ongaro's thesis. */

import { isAtLeast, type Log, type Position } from "./log.ts";
import { distance, isQuorum, type Members, votersOf } from "./members.ts";
import type { Ask, Ballot } from "./messages.ts";
import type { Register, Write } from "./register.ts";

/** What a leader knows to be committed. */
export interface Settled {
  /** An entry of its own term. */
  readonly hasOwnCommit: boolean;
  /** The latest change of members. */
  readonly isChangeCommitted: boolean;
}

export const properRules = {
  isQuorum,

  /** A server that a change removes may be needed until that change is committed (4.2.2). */
  mayCampaign(id: number, log: Log, committed: number): boolean {
    const isVoterIn = (members: Members): boolean => votersOf(members).includes(id);
    return (
      isVoterIn(log.members) || (log.changedAt > committed && isVoterIn(log.membersAt(log.changedAt - 1)))
    );
  },
  /** The candidate may know of a change that makes either of the two a voter (4.1). */
  mayVote: (_id: number, _members: Members, _candidate: number): boolean => true,
  isUpToDate: (ask: Ask, own: Position): boolean => isAtLeast(ask.last, own),
  countsFor: (grant: Ballot, ballot: Ballot): boolean =>
    grant.term === ballot.term && grant.kind === ballot.kind,
  /** With pre-votes, nothing else tells a leader that a follower has gone on to a later term. */
  answersOutdated: true,
  forgetsLeaderAtTimeout: true,
  /** Whether a server takes over the later term of a refusal, or of a candidate that it does not know as a voter. */
  learnsEveryTerm: true,

  /** Adore's R1: the quorums of one configuration and the next overlap. */
  needsJoint: (now: readonly number[], next: readonly number[]): boolean => distance(now, next) > 1,
  /** Adore's R2 and R3. */
  mayChange: ({ isChangeCommitted, hasOwnCommit }: Settled): boolean => isChangeCommitted && hasOwnCommit,
  /** A new leader must end a change that an earlier one has begun (4.3). */
  leavesJoint: (_isOwnChange: boolean): boolean => true,

  /** Until then, a new leader may not know all that is committed (6.4). */
  mayRead: ({ hasOwnCommit }: Settled): boolean => hasOwnCommit,
  /** Whether a leader that these nodes have followed since a read began has no successor yet. */
  confirmsRead: (nodes: readonly number[], members: Members): boolean => isQuorum(nodes, members),
  isRepeated: ({ id }: Write, { applied }: Register): boolean => applied.includes(id),

  /** Whether a message to another server, or to this one, waits for the writes that are under way. */
  waitsForDisk: (_to: "other" | "self"): boolean => true,
  refusalFreesWindow: true,
  resendsLostSnapshot: true,
  /** The chosen successor may be down (3.10). */
  abandonsTransfer: true,
};

export type Rules = typeof properRules;
