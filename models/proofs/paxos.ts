/** The inductive invariant of single-decree Paxos. */

import { type Invariant, majority, node } from "../../src/index.ts";
import type { SynodState } from "../protocols/paxos.ts";

export function synodInvariant({ acceptors }: { acceptors: number }): Invariant<SynodState> {
  const quorums = majority(node(acceptors)).values();
  return {
    oneProposal: (s) =>
      s.sent.accept.every((a) => s.sent.accept.every((b) => a.ballot !== b.ballot || a.value === b.value)),
    voteProposed: (s) => s.sent.accepted.every(({ ballot, value }) => s.sent.accept.has({ ballot, value })),
    lastVote: (s) =>
      s.sent.accepted.every((vote) => vote.ballot <= (s.acceptors[vote.from]!.accepted?.ballot ?? 0)),
    stored: (s) => s.acceptors.every(({ accepted }) => accepted === null || s.sent.accept.has(accepted)),
    fenced: (s) =>
      s.acceptors.every(({ accepted, promised }) => accepted === null || accepted.ballot <= promised),
    promised: (s) =>
      s.sent.promise.every(
        ({ ballot, from, accepted }) =>
          ballot <= s.acceptors[from]!.promised &&
          (accepted === null || (accepted.ballot < ballot && s.sent.accept.has(accepted))),
      ),
    // A promise reports the last vote before its ballot.
    reported: (s) =>
      s.sent.promise.every(({ ballot, from, accepted }) =>
        s.sent.accepted.every(
          (vote) => vote.from !== from || vote.ballot >= ballot || vote.ballot <= (accepted?.ballot ?? 0),
        ),
      ),
    // A majority has promised each ballot that has a proposal.
    backed: (s) =>
      s.sent.accept.every(({ ballot }) =>
        quorums.some((quorum) => quorum.every((at) => s.acceptors[at]!.promised >= ballot)),
      ),
    // If a later proposal has another value, a majority will never vote for the earlier one.
    safe: (s) =>
      s.sent.accept.every(
        ({ ballot, value }) =>
          s.sent.accept.every((later) => later.ballot <= ballot || later.value === value) ||
          quorums.some((quorum) =>
            quorum.every(
              (from) => s.acceptors[from]!.promised > ballot && !s.sent.accepted.has({ ballot, from, value }),
            ),
          ),
      ),
  };
}

/** The two hard steps of the argument. Without these lists the solver finds it too, in nearly twice the time. */
export const synodRestsOn = {
  safe: ["oneProposal", "voteProposed", "fenced", "promised", "reported", "backed"],
  agreement: ["oneProposal", "safe"],
};
