/** The rules that a violation of `refines-ado` names. */

import type { ExplanationEntry, RequirementExplanation } from "./entries.ts";

/** The guards of the ADO. Their exact wording stands beside their code, in `specifications/ado/guards.ts`. */
export const ADO_GUARD_EXPLANATIONS: { readonly [id: string]: ExplanationEntry } = {
  PullPre: {
    summary: "a new leader must keep every committed entry",
    example: "A node with an empty log wins an election after an entry was committed.",
    remedy:
      "Make every election quorum intersect every commit quorum. The winner must have, or adopt, the most up-to-date log among the nodes that elect it.",
  },
  InvokePre: {
    summary: "only the leader of a round adds entries to it",
    example: "A candidate appends a request to its log before it has won the election.",
    remedy:
      "Let a node propose entries only after a quorum has elected it for that round (its term or ballot).",
  },
  PushPre: {
    summary: "a leader cannot commit entries that a later leader has not adopted",
    example:
      "A node votes for a new leader that lacks an entry, and then still acknowledges that entry to the old leader, which commits it.",
    remedy:
      "Once a node has voted in a round (a term or ballot), have it refuse entries from leaders of earlier rounds. Store the vote, so that it survives a crash.",
  },
};

/** The rules for changes of members, from Adore (Honoré et al., PLDI 2022). */
export const MEMBERSHIP_RULE_EXPLANATIONS: { readonly [id: string]: RequirementExplanation } = {
  R1: {
    summary: "the quorums of old and new voters must share a node",
    detail:
      "When a leader changes the voters, every quorum of the old voters must intersect every quorum of the new ones. Likewise, the quorums of a new leader's voters must intersect those of the voters that made the latest commit.",
    example:
      "A leader replaces two of three voters at once. The old voters and the new voters can then each elect a leader.",
    remedy: "Add or remove one voter at a time, or go through a joint configuration.",
  },
  R2: {
    summary: "a change of members waits until the last one is committed",
    detail:
      "A leader must not append a change of members and start to use the new configuration while an earlier change in its log is still uncommitted.",
    example:
      "A leader removes two voters in quick succession, and then commits with a quorum that does not intersect every quorum of the original voters.",
    remedy: "Have the leader refuse a change of members until the previous change is committed.",
  },
  R3: {
    summary: "a leader commits in its own term before it changes members",
    detail:
      "A leader must not append a change of members and start to use the new configuration before it has committed an entry of its own term. The rule does not apply if the old or the new configuration is joint.",
    example:
      "In a cluster of four voters, two leaders of different terms each remove a different voter. Their quorums then no longer intersect.",
    remedy: "Have a new leader commit a no-op entry before it accepts a change of members.",
  },
};
