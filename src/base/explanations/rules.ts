/** The rules that a violation of `refines-ado` names. */

import type { Entry, Requirement } from "./entries.ts";

/** The guards of the ADO. Their exact wording stands beside their code, in `specifications/ado/guards.ts`. */
export const GUARDS: { readonly [id: string]: Entry } = {
  PullPre: {
    summary: "a new leader must keep every committed entry",
    example: "A node with an empty log wins an election after an entry was committed.",
    remedy:
      "Let every quorum of an election meet every quorum of a commit, and let the winner have or adopt the latest log in it.",
  },
  InvokePre: {
    summary: "only the leader of a round adds entries to it",
    example: "A candidate appends a request before it has won.",
    remedy: "Propose only after a quorum has answered for that round.",
  },
  PushPre: {
    summary: "a leader cannot commit what a later leader has passed over",
    example: "A node acknowledges an old leader's entry after it has voted for a new leader that lacks it.",
    remedy: "Refuse the entries of earlier rounds once you have voted, and store that vote.",
  },
};

/** The rules for changes of members, from Adore (Honoré et al., PLDI 2022). */
export const MEMBER_RULES: { readonly [id: string]: Requirement } = {
  R1: {
    summary: "the quorums of old and new voters must share a node",
    detail:
      "Every quorum of a leader's old voters must share a node with every quorum of its new ones. So must the quorums of a new leader and of the latest commit.",
    example:
      "A leader replaces two of three voters at once, and the old and the new ones each elect a leader.",
    remedy: "Add or remove one voter at a time, or go through a joint configuration.",
  },
  R2: {
    summary: "a change of members waits until the last one is committed",
    detail:
      "A leader must not act on a change that it appends while an earlier such change in its log is not committed.",
    example:
      "A leader removes two voters in quick succession, and commits with a quorum that the old voters need not meet.",
    remedy: "Refuse a change while another is open.",
  },
  R3: {
    summary: "a leader commits in its own term before it changes members",
    detail:
      "A leader must not act on a change that it appends before it has committed an entry of its own term, unless one of the two configurations is joint.",
    example:
      "Two leaders of different terms each remove another of four voters, and their quorums no longer meet.",
    remedy: "Have a new leader commit a no-op first.",
  },
};
