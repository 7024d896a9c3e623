/** The inductive invariant of Vertical Paxos I and II. */

import { type AdoView, type Invariant, matchesBranch, range } from "../../src/index.ts";
import { replicatedLog } from "../protocols/multi-paxos.ts";
import type { Stamped } from "../protocols/paxos-core.ts";
import type { VerticalState } from "../protocols/vertical-paxos.ts";
import { isUpTo, replayOf, type Stamp } from "./paxos-family.ts";

type S = VerticalState;
type Bounds = { readonly [bound in "variant" | "configurations" | "ballots" | "entries"]: number };

export function verticalInvariant(
  { variant, configurations, ballots, entries }: Bounds,
  view: (s: S) => AdoView,
): Invariant<S> {
  const all = range(1, ballots).values();
  const replay = replayOf(replicatedLog({ ballots, entries }));
  const members = (ballot: number) => [0, 1].map((i) => (i + ((ballot - 1) % configurations)) % 3);
  const reads = (s: S, ballot: number, old: number): boolean =>
    old === s.since.get(ballot) || (variant === 1 && old > s.since.get(ballot) && old < ballot);
  const hasLed = (s: S, ballot: number): boolean =>
    variant === 1
      ? s.rounds[ballot]!.isElected
      : s.sent.accept.some((proposal) => proposal.ballot === ballot);
  const isComplete = (s: S, ballot: number): boolean =>
    ballot === 0 || (s.rounds[ballot]!.isElected && s.rounds[ballot]!.committed >= 0);
  const matches = (s: S, { ballot, index, data }: Stamped): boolean => {
    if (ballot > 0 && !(hasLed(s, ballot) && index <= s.rounds[ballot]!.invoked)) return false;
    const isRound = ballot === 0 || s.rounds[ballot]!.isElected;
    const at = isRound ? { round: ballot, index } : s.rounds[ballot]!.parent;
    return matchesBranch(view(s).rounds, { where: "", at, content: data }, replay) === true;
  };
  const votedUpTo = (s: S, from: number, old: number, last: Stamp): boolean =>
    s.sent.accepted.every((vote) => vote.from !== from || vote.ballot !== old || isUpTo(vote, last));
  return {
    issued: (s) =>
      s.complete <= s.issued &&
      s.nodes.every(({ tried }) => tried <= s.issued) &&
      s.sent.prepare.every(({ ballot }) => ballot <= s.issued) &&
      s.sent.promise.every(({ ballot }) => ballot <= s.issued),
    completed: (s) =>
      isComplete(s, s.complete) &&
      all.every((ballot) => s.since.get(ballot) < ballot && isComplete(s, s.since.get(ballot))),
    once: (s) =>
      all.every((ballot) => {
        const { tried, role } = s.nodes[(ballot - 1) % 3]!;
        return !hasLed(s, ballot) || tried > ballot || (tried === ballot && role !== "candidate");
      }),
    blank: (s) =>
      all.every((ballot) => {
        const { isElected, invoked, committed } = s.rounds[ballot]!;
        return hasLed(s, ballot)
          ? isElected || (invoked === 0 && committed <= 0)
          : !isElected && invoked === 0 && committed < 0;
      }),
    // In II, the rounds are the complete ballots, and each continues the one before it.
    chained: (s) =>
      variant === 1 ||
      all.every(
        (ballot) =>
          !s.rounds[ballot]!.isElected ||
          (ballot <= s.complete &&
            all.every((old) => old <= s.since.get(ballot) || old >= ballot || !s.rounds[old]!.isElected)),
      ),
    owned: (s) =>
      s.nodes.every(({ role, tried }, at) => role !== "leader" || (tried > 0 && (tried - 1) % 3 === at)),
    leading: (s) =>
      all.every((ballot) => {
        const { role, tried, held } = s.nodes[(ballot - 1) % 3]!;
        return (
          role !== "leader" ||
          tried !== ballot ||
          matches(s, { ballot, index: s.rounds[ballot]!.invoked, data: held })
        );
      }),
    proposed: (s) => s.sent.accept.every((proposal) => matches(s, proposal)),
    stored: (s) => s.nodes.every(({ accepted }) => matches(s, accepted)),
    promised: (s) =>
      s.sent.promise.every(
        ({ ballot, from, accepted }) =>
          ballot <= s.nodes[from]!.promised &&
          (accepted.ballot === 0 || reads(s, ballot, accepted.ballot)) &&
          matches(s, accepted),
      ),
    voted: (s) =>
      s.sent.accepted.every(({ ballot, index }) => s.sent.accept.match({ ballot, index }) !== undefined),
    reported: (s) =>
      s.sent.promise.every(({ ballot, from, accepted }) =>
        s.sent.accepted.every(
          (vote) => vote.from !== from || !reads(s, ballot, vote.ballot) || isUpTo(vote, accepted),
        ),
      ),
    // All members have voted for each commit.
    committed: (s) =>
      all.every((ballot) => {
        const { committed } = s.rounds[ballot]!;
        const hasVoted = (from: number) =>
          s.sent.accepted.some(
            (vote) => vote.from === from && vote.ballot === ballot && vote.index >= committed,
          );
        return committed < 0 || members(ballot).every(hasVoted);
      }),
    // In each ballot that a leader has read, some member will never vote for more than the leader has adopted.
    elected: (s) =>
      all.every((ballot) => {
        const { round, index } = s.rounds[ballot]!.parent;
        const isFenced = (old: number) =>
          members(old).some(
            (at) => s.nodes[at]!.promised >= ballot && votedUpTo(s, at, old, { ballot: round, index }),
          );
        return (
          !hasLed(s, ballot) ||
          (reads(s, ballot, round) && all.every((old) => !reads(s, ballot, old) || isFenced(old)))
        );
      }),
  };
}
