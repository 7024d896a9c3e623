/** The inductive invariant of the Paxos family. With it, each member refines the ADO and its logs match. */

import { type AdoView, type Invariant, type Method, matchesBranch, node, range } from "../../src/index.ts";
import { changingRegister } from "../protocols/cas-paxos.ts";
import { replicatedLog } from "../protocols/multi-paxos.ts";
import type { PaxosBounds, PaxosInstance, PaxosState, Stamped } from "../protocols/paxos-core.ts";
import { writeOnceRegister } from "../protocols/single-paxos.ts";

export type Stamp = Pick<Stamped, "ballot" | "index">;
type View = (s: PaxosState) => AdoView;

export const isUpTo = (a: Stamp, { ballot, index }: Stamp): boolean =>
  a.ballot < ballot || (a.ballot === ballot && a.index <= index);

export const replayOf =
  ({ update, data }: PaxosInstance) =>
  (methods: readonly Method[]): Method =>
    methods.reduce(update, data.initial);

function familyInvariant(
  { nodes, ballots }: Omit<PaxosBounds, "entries">,
  instance: PaxosInstance,
  view: View,
): Invariant<PaxosState> {
  const [servers, all] = [node(nodes).values(), range(1, ballots).values()];
  const isMajority = (test: (at: number) => boolean): boolean => 2 * servers.filter(test).length > nodes;
  const isProposed = ({ index }: Stamp): boolean => index > 0 || instance.proposesInherited === true;
  const replay = replayOf(instance);
  const matches = (s: PaxosState, { ballot, index, data }: Stamped) =>
    matchesBranch(view(s).rounds, { where: "", at: { round: ballot, index }, content: data }, replay) ===
    true;
  /** Whether a node has voted only for what comes up to a stamp, in the ballots before `ballot`. */
  const votedUpTo = (s: PaxosState, from: number, ballot: number, last: Stamp): boolean =>
    s.sent.accepted.every((vote) => vote.from !== from || vote.ballot >= ballot || isUpTo(vote, last));
  return {
    // A ballot is elected once: its owner does not stand for it again.
    once: (s) =>
      all.every((ballot) => {
        const { tried, role } = s.nodes[(ballot - 1) % nodes]!;
        return !s.rounds[ballot]!.isElected || tried > ballot || (tried === ballot && role !== "candidate");
      }),
    blank: (s) =>
      all
        .map((ballot) => s.rounds[ballot]!)
        .every((round) => round.isElected || (round.invoked === 0 && round.committed === -1)),
    leading: (s) =>
      s.nodes.every(
        ({ role, tried, held }, at) =>
          role !== "leader" ||
          (tried > 0 &&
            (tried - 1) % nodes === at &&
            matches(s, { ballot: tried, index: s.rounds[tried]!.invoked, data: held })),
      ),
    proposed: (s) => s.sent.accept.every((proposal) => isProposed(proposal) && matches(s, proposal)),
    stored: (s) =>
      s.nodes.every(({ accepted, promised }) => accepted.ballot <= promised && matches(s, accepted)),
    promised: (s) =>
      s.sent.promise.every(
        ({ ballot, from, accepted }) =>
          ballot <= s.nodes[from]!.promised && accepted.ballot < ballot && matches(s, accepted),
      ),
    voted: (s) =>
      s.sent.accepted.every((vote) => isProposed(vote) && isUpTo(vote, s.nodes[vote.from]!.accepted)),
    reported: (s) =>
      s.sent.promise.every(({ ballot, from, accepted }) => votedUpTo(s, from, ballot, accepted)),
    // A majority has voted for each commit.
    committed: (s) =>
      all.every((ballot) => {
        const { committed } = s.rounds[ballot]!;
        return (
          committed < 0 ||
          isMajority((from) =>
            s.sent.accepted.some(
              (vote) => vote.from === from && vote.ballot === ballot && vote.index >= committed,
            ),
          )
        );
      }),
    // A majority will never vote for anything between a leader's parent and its ballot.
    elected: (s) =>
      all.every((ballot) => {
        const { isElected, parent } = s.rounds[ballot]!;
        return (
          !isElected ||
          isMajority(
            (at) =>
              s.nodes[at]!.promised >= ballot &&
              votedUpTo(s, at, ballot, { ballot: parent.round, index: parent.index }),
          )
        );
      }),
  };
}

export const singlePaxosInvariant = (bounds: PaxosBounds, view: View) =>
  familyInvariant(bounds, writeOnceRegister(bounds), view);

export const multiPaxosInvariant = (bounds: PaxosBounds & { inherited: number }, view: View) =>
  familyInvariant(bounds, { ...replicatedLog(bounds), proposesInherited: bounds.inherited === 1 }, view);

export const casPaxosInvariant = (bounds: PaxosBounds, view: View) =>
  familyInvariant(bounds, changingRegister(bounds), view);
