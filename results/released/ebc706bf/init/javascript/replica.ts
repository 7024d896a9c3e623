/**
 * The library under test: a small Raft with a register on top. It knows nothing of Muchado.
 * To stay short, a leader sends its whole log in each message, and reads go through the log like writes.
 */

export type Command = ["read"] | ["write", number];

export interface Entry {
  readonly term: number;
  readonly client: number;
  readonly command: Command;
}

export type Message =
  | { type: "ask"; term: number; lastTerm: number; length: number }
  | { type: "vote"; term: number }
  | { type: "append"; term: number; log: Entry[]; committed: number }
  | { type: "ack"; term: number; length: number };

/** What survives a crash. */
export interface Saved {
  readonly term: number;
  readonly votedFor: number | null;
  readonly log: Entry[];
}

/** The network, the disk and the clients, which the application provides. */
export interface Io {
  send(to: number, message: Message): void;
  /** Returns once the disk has all of it. */
  save(saved: Saved): void;
  reply(client: number, result: number | null): void;
}

export class Replica {
  role: "follower" | "candidate" | "leader" = "follower";
  term: number;
  log: Entry[];
  /** How many entries it knows to be committed. */
  committed = 0;
  /** The commands that it has applied to the register, in order. */
  applied: Command[] = [];
  private register: number | null = null;
  private votedFor: number | null;
  /** For a candidate, the peers that have voted for it. */
  private voters = new Set<number>();
  /** For a leader, how many of its entries each peer has acknowledged. */
  private acknowledged = new Map<number, number>();

  constructor(
    private readonly id: number,
    private readonly peers: readonly number[],
    private readonly io: Io,
    saved?: Saved,
  ) {
    this.term = saved?.term ?? 0;
    this.votedFor = saved?.votedFor ?? null;
    this.log = saved?.log ?? [];
  }

  /** The application calls this when no leader has been heard for a while. */
  campaign(): void {
    if (this.role === "leader") return;
    this.enter(this.term + 1);
    this.role = "candidate";
    this.votedFor = this.id;
    this.save();
    this.broadcast({ type: "ask", term: this.term, lastTerm: this.lastTerm, length: this.log.length });
    this.countVotes();
  }

  /** The application calls this at regular intervals, so that a leader makes up for lost messages. */
  replicate(): void {
    if (this.role !== "leader") return;
    this.broadcast({ type: "append", term: this.term, log: this.log, committed: this.committed });
  }

  /** Takes a client's command. Only a leader replies, once the command is committed. */
  submit(client: number, command: Command): void {
    if (this.role !== "leader") return;
    this.log = [...this.log, { term: this.term, client, command }];
    this.save();
    this.replicate();
    this.countAcknowledgements();
  }

  receive(from: number, message: Message): void {
    if (message.term < this.term) return;
    if (message.term > this.term) {
      this.enter(message.term);
      this.save();
    }
    if (message.type === "ask") this.vote(from, message);
    else if (message.type === "append") this.append(from, message);
    else if (message.type === "vote" && this.role === "candidate") {
      this.voters.add(from);
      this.countVotes();
    } else if (message.type === "ack" && this.role === "leader") {
      this.acknowledged.set(from, Math.max(message.length, this.acknowledged.get(from) ?? 0));
      this.countAcknowledgements();
    }
  }

  /** Votes at most once in a term, and only for a candidate whose log is not behind its own. */
  private vote(candidate: number, { lastTerm, length }: { lastTerm: number; length: number }): void {
    const isBehind = lastTerm < this.lastTerm || (lastTerm === this.lastTerm && length < this.log.length);
    if (this.votedFor !== null || isBehind) return;
    this.votedFor = candidate;
    this.save();
    this.io.send(candidate, { type: "vote", term: this.term });
  }

  private countVotes(): void {
    if (!this.isMajorityWith(this.voters.size)) return;
    this.role = "leader";
    this.voters.clear();
  }

  private append(leader: number, { log, committed }: { log: Entry[]; committed: number }): void {
    this.role = "follower";
    // A late message has nothing new, and must not shorten the log.
    const hasNews = log.some((entry, i) => entry.term !== this.log[i]?.term);
    if (hasNews) this.log = log;
    this.save();
    this.commit(committed);
    this.io.send(leader, { type: "ack", term: this.term, length: log.length });
  }

  /** A leader counts copies only for entries of its own term (section 5.4.2 of the Raft paper). */
  private countAcknowledgements(): void {
    for (const [i, { term }] of this.log.entries()) {
      const copies = [...this.acknowledged.values()].filter((length) => length > i).length;
      if (term === this.term && this.isMajorityWith(copies)) this.commit(i + 1);
    }
  }

  private commit(length: number): void {
    for (const { term, client, command } of this.log.slice(this.committed, length)) {
      this.committed++;
      this.applied.push(command);
      if (command[0] === "write") this.register = command[1];
      const result = command[0] === "read" ? this.register : null;
      if (this.role === "leader" && term === this.term) this.io.reply(client, result);
    }
  }

  private enter(term: number): void {
    this.term = term;
    this.role = "follower";
    this.votedFor = null;
    this.voters.clear();
    this.acknowledged.clear();
  }

  private get lastTerm(): number {
    return this.log.at(-1)?.term ?? 0;
  }

  /** Whether this replica and so many of its peers are a majority. */
  private isMajorityWith(peers: number): boolean {
    return 2 * (peers + 1) > this.peers.length + 1;
  }

  private save(): void {
    this.io.save({ term: this.term, votedFor: this.votedFor, log: this.log });
  }

  private broadcast(message: Message): void {
    for (const peer of this.peers) this.io.send(peer, message);
  }
}
