/** Both sides of an election, and of a pre-vote (thesis, 3.4 and 9.6). */

import { union, votersOf } from "./members.ts";
import type { Ask, Ballot, Grant } from "./messages.ts";
import type { Server } from "./server.ts";

export class Candidate {
  readonly ballot: Ballot;
  votes: readonly number[] = [];
  readonly #server: Server;

  /** Asks all voters. */
  constructor(server: Server, kind: Ballot["kind"]) {
    const { id } = server.options;
    this.#server = server;
    this.ballot = { kind, term: server.term + 1 };
    if (kind !== "pre-vote") {
      server.enter(this.ballot.term);
      server.vote = id;
    }
    for (const to of votersOf(server.log.members))
      if (to === id) server.send(to, { type: "grant", ...this.ballot });
      else server.send(to, { type: "ask", ...this.ballot, last: server.log.last });
  }

  /** Counts a vote.  @returns whether the ballot is won */
  count(grant: Grant, from: number): boolean {
    const { options, log } = this.#server;
    if (options.rules.countsFor(grant, this.ballot)) this.votes = union(this.votes, [from]);
    return options.rules.isQuorum(this.votes, log.members);
  }
}

/** Whether a server stands by its leader, so that a removed server cannot disrupt the others (thesis, 4.2.3). */
export const isLoyal = ({ options, leader }: Server, { kind }: Ask): boolean =>
  options.checksQuorum && leader !== null && kind !== "transfer";

/** Grants a vote in the server's term or a pre-vote for a later one, or else stays silent. */
export function considerVote(server: Server, ask: Ask, from: number): void {
  const { id, rules } = server.options;
  if (!rules.mayVote(id, server.log.members, from) || !rules.isUpToDate(ask, server.log.last)) return;
  if (ask.kind !== "pre-vote") {
    server.vote ??= from;
    if (server.vote !== from) return;
  }
  server.send(from, { type: "grant", kind: ask.kind, term: ask.term });
}
