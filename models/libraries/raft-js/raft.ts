/** A small Raft after Ongaro's thesis (2014), which knows nothing of Muchado. This class takes the inputs, and changes roles. */

import { Candidate, considerVote, isLoyal } from "./election.ts";
import { takeEntries, takeSnapshot } from "./follower.ts";
import { Leader } from "./leader.ts";
import { type Members, votersOf } from "./members.ts";
import type { Ask, Ballot, Grant, Message, Request } from "./messages.ts";
import type { Server } from "./server.ts";

/** Its public fields, and theirs, are its whole state. A follower is neither candidate nor leader. */
export class Raft {
  readonly server: Server;
  candidate: Candidate | undefined = undefined;
  leader: Leader | undefined = undefined;

  constructor(server: Server) {
    this.server = server;
  }

  receive(message: Message, from: number): void {
    this.#receive(message, from);
    this.#finish();
  }

  /** Only a leader answers, and a request that reaches none is dropped. */
  request(request: Request): void {
    const { leader, options } = this.server;
    if (this.leader !== undefined) this.leader.take(request);
    else if (options.forwards && leader !== null)
      this.server.sendAtOnce(leader, { type: "forward", request });
    this.#finish();
  }

  /** It has heard no leader for a while. */
  timeout(): void {
    if (this.leader !== undefined) return;
    const { rules, hasPreVote } = this.server.options;
    if (rules.forgetsLeaderAtTimeout) this.server.leader = null;
    this.#campaign(hasPreVote ? "pre-vote" : "vote");
    this.#finish();
  }

  heartbeat(): void {
    this.leader?.heartbeat();
  }

  checkQuorum(): void {
    if (this.server.options.checksQuorum && this.leader?.checkQuorum() === false) this.#follow(null);
  }

  change(members: Omit<Members, "outgoing">): void {
    this.leader?.change(members);
    this.#finish();
  }

  transfer(to: number): void {
    this.leader?.transfer(to);
  }

  compact(): void {
    this.server.compact();
    this.#finish();
  }

  snapshotFailed(to: number): void {
    this.leader?.progress[to]?.snapshotFailed();
  }

  /** A slow disk has finished its earliest write. */
  written(): void {
    this.server.written();
    this.#finish();
  }

  #finish(): void {
    const { toItself, options } = this.server;
    while (toItself.length > 0) this.#receive(toItself.shift()!, options.id);
    if (this.leader?.isRemoved) this.#follow(null);
    this.server.save();
  }

  #receive(message: Message, from: number): void {
    const { server } = this;
    switch (message.type) {
      case "forward":
        this.leader?.take(message.request);
        break;
      case "ask":
        this.#answerCandidate(message, from);
        break;
      case "grant":
        this.#count(message, from);
        break;
      case "append":
      case "install":
        if (!this.#catchUp(message.term)) this.#tellOutdated(from);
        else {
          this.#follow(from);
          server.send(
            from,
            message.type === "append" ? takeEntries(server, message) : takeSnapshot(server, message),
          );
        }
        break;
      case "accept":
      case "refuse":
        if (this.#catchUp(message.term)) this.leader?.hear(message, from);
        break;
      case "take-over":
        if (this.#catchUp(message.term)) this.#campaign("transfer");
        break;
      case "outdated":
        if (server.options.rules.learnsEveryTerm) this.#catchUp(message.term);
        else if (message.term > server.term) this.#follow(null);
    }
  }

  /** Enters a term if it is later.  @returns whether it is now the server's term */
  #catchUp(term: number): boolean {
    if (term > this.server.term) {
      this.server.enter(term);
      this.#follow(null);
    }
    return term === this.server.term;
  }

  #tellOutdated(to: number): void {
    const { term, options } = this.server;
    if (options.rules.answersOutdated) this.server.send(to, { type: "outdated", term });
  }

  #follow(leader: number | null): void {
    this.candidate = undefined;
    this.leader = undefined;
    this.server.leader = leader;
  }

  #campaign(kind: Ballot["kind"]): void {
    const { log, committed, options } = this.server;
    if (options.rules.mayCampaign(options.id, log, committed))
      this.candidate = new Candidate(this.server, kind);
  }

  #answerCandidate(ask: Ask, from: number): void {
    const { log, options } = this.server;
    if (isLoyal(this.server, ask)) return;
    if (!options.rules.learnsEveryTerm && !votersOf(log.members).includes(from)) return;
    const isCurrent = ask.kind === "pre-vote" ? ask.term > this.server.term : this.#catchUp(ask.term);
    if (isCurrent) considerVote(this.server, ask, from);
    else this.#tellOutdated(from);
  }

  #count(grant: Grant, from: number): void {
    if (!this.candidate?.count(grant, from)) return;
    const { kind } = this.candidate.ballot;
    this.candidate = undefined;
    if (kind === "pre-vote") this.#campaign("vote");
    else this.leader = new Leader(this.server);
  }
}
