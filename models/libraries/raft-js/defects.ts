/** Mistakes that implementations of Raft make, each as the rule that it replaces. */

import { isAtLeast } from "./log.ts";
import { everyoneOf, isMajority, isQuorum, votersOf } from "./members.ts";
import type { Rules } from "./rules.ts";

const defect = (about: string, rules: Partial<Rules>) => ({ about, rules });

export const defects = {
  "skips-joint": defect("several voters change at once, without a joint configuration (Adore's R1)", {
    needsJoint: () => false,
  }),
  "changes-overlap": defect("a change begins before the last one is committed (Adore's R2)", {
    mayChange: ({ hasOwnCommit }) => hasOwnCommit,
  }),
  "changes-at-once": defect("a leader changes the members before it has committed in its term (Adore's R3)", {
    mayChange: ({ isChangeCommitted }) => isChangeCommitted,
  }),
  "joint-forgets-outgoing": defect("a majority of the new voters is a quorum of a joint configuration", {
    isQuorum: (nodes, { voters }) => isMajority(nodes, voters),
  }),
  "learner-counts": defect("learners count towards a quorum", {
    isQuorum: (nodes, members) => isMajority(nodes, everyoneOf(members)),
  }),
  "reads-at-once": defect("a leader answers reads before it has committed in its term", {
    mayRead: () => true,
  }),
  "reads-alone": defect("a leader that counts one voter takes it for itself, and has no read confirmed", {
    confirmsRead: (nodes, members) => votersOf(members).length === 1 || isQuorum(nodes, members),
  }),
  "pre-vote-counts": defect("a late answer to a pre-vote counts as a vote", {
    countsFor: (grant, ballot) => grant.term === ballot.term,
  }),
  "transfer-trusted": defect("voters do not compare logs with a successor that the leader has chosen", {
    isUpToDate: ({ kind, last }, own) => kind === "transfer" || isAtLeast(last, own),
  }),
  "forwarded-twice": defect("a forwarded write that arrives twice is applied twice", {
    isRepeated: () => false,
  }),
  "replies-before-write": defect("votes and acknowledgements do not wait for a slow disk", {
    waitsForDisk: (to) => to === "self",
  }),
  "counts-itself-early": defect("a server counts its own vote and entries before a slow disk has them", {
    waitsForDisk: (to) => to === "other",
  }),

  // These lose nothing, and only leave the cluster stuck.
  "removed-never-campaigns": defect("a server stops campaigning as soon as it appends its own removal", {
    mayCampaign: (id, log) => votersOf(log.members).includes(id),
  }),
  "learner-never-votes": defect("a learner that has not heard of its promotion refuses to vote", {
    mayVote: (id, { learners }) => !learners.includes(id),
  }),
  "strangers-refused": defect("a server does not vote for a candidate of which it has not heard", {
    mayVote: (_id, { voters }, candidate) => voters.length === 0 || voters.includes(candidate),
  }),
  "outdated-ignored": defect("a server does not answer messages of earlier terms, despite pre-votes", {
    answersOutdated: false,
  }),
  "loyal-for-ever": defect("a server stands by its leader even after its own timeout", {
    forgetsLeaderAtTimeout: false,
  }),
  "transfer-never-ends": defect("a leader waits for its successor for ever, and takes no writes", {
    abandonsTransfer: false,
  }),
  "lost-snapshot-ignored": defect("a leader keeps waiting for a snapshot that is reported as lost", {
    resendsLostSnapshot: false,
  }),
  "window-stays-full": defect("lost appends keep their places in the window", {
    refusalFreesWindow: false,
  }),
  "joint-not-inherited": defect("only the leader that has begun a joint change ends it", {
    leavesJoint: (isOwnChange) => isOwnChange,
  }),
  "learner-deposes": defect("leaders step down for a learner's later term, and nobody takes that term over", {
    learnsEveryTerm: false,
  }),
};

export type Defect = keyof typeof defects;
