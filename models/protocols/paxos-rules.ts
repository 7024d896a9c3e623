/**
 * The standard rules and bounds of the Paxos family. Each decision is a rule of its own, so that a variation or a mutant
 * replaces just that one.
 */

import { type Bound, forget } from "../../src/index.ts";
import type { PaxosBounds, PaxosRules, PaxosState, Stamped } from "./paxos-core.ts";

/** The bounds that every instance has, as a model declares them. */
export const paxosBounds = {
  nodes: { default: 3, min: 1, max: 7, about: "nodes, each acceptor and proposer" },
  ballots: { default: 2, min: 1, max: 8, about: "ballots, dealt out to the nodes in turn" },
} satisfies { readonly [name: string]: Bound };

/** The proper rules, with majorities as quorums. */
export function paxosRules(
  { nodes }: PaxosBounds,
  { election = majorityOf(nodes), commit = majorityOf(nodes) } = {},
): PaxosRules {
  return {
    owner: (ballot) => (ballot - 1) % nodes,
    begins() {},
    promises: (s, at, ballot) => ballot > s.nodes[at]!.promised,
    recordPromise(acceptor, ballot) {
      acceptor.promised = ballot;
    },
    report: (s, at) => s.nodes[at]!.accepted,
    electionQuorum: { atLeast: election, atMost: election },
    elects: () => true,
    promised: (s, ballot, from) => s.sent.promise.match({ ballot, from })?.accepted,
    adopt: (reports) => reports.reduce((latest, report) => (isLater(report, latest) ? report : latest)),
    isElectedByPromises: true,
    continues(s, ballot) {
      return s.nodes[this.owner(ballot)]!.held;
    },
    accepts(s, at, proposal) {
      const { promised, accepted } = s.nodes[at]!;
      return proposal.ballot >= promised && isLater(proposal, accepted);
    },
    recordAccept(acceptor, { ballot, index, data }) {
      acceptor.promised = ballot;
      acceptor.accepted = { ballot, index, data };
    },
    commits(_, hasAccepted) {
      let votes = 0;
      for (let at = 0; at < nodes; at++) if (hasAccepted(at)) votes++;
      return votes >= commit;
    },
    learned: (s, ballot) => s.rounds[ballot]!.committed,
    crash(server) {
      if (server.role === "follower") return false;
      forget(server);
    },
  };
}

const majorityOf = (nodes: number): number => Math.floor(nodes / 2) + 1;

/** Whether data stands for a later position. */
export function isLater(a: Stamped, b: Stamped): boolean {
  return a.ballot > b.ballot || (a.ballot === b.ballot && a.index > b.index);
}

/** What a node accepted last in some ballots, if anything. */
export function lastVote(s: PaxosState, from: number, ballots: readonly number[]): Stamped | undefined {
  const vote = s.sent.accepted
    .values()
    .findLast((vote) => vote.from === from && ballots.includes(vote.ballot));
  return vote && s.sent.accept.match({ ballot: vote.ballot, index: vote.index });
}
