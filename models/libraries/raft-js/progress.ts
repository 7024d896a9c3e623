/** What a leader knows of one member, and what it sends there. */

import type { Entry } from "./log.ts";
import type { Reply } from "./messages.ts";
import type { Server } from "./server.ts";

export class Progress {
  /** The member has stored the leader's log up to here. */
  matched = 0;
  /** Entries up to here are taken to be there or on their way. */
  sent: number;
  /** The last index of each message with entries that has no answer yet. */
  unanswered: readonly number[] = [];
  awaitsSnapshot = false;
  /** How many of the leader's reads it has confirmed. */
  reads = 0;
  /** Whether it has answered since the leader last checked its quorum. */
  isActive = false;
  readonly #server: Server;
  readonly #to: number;

  constructor(server: Server, to: number, sent: number) {
    this.#server = server;
    this.#to = to;
    this.sent = sent;
  }

  /** Sends what the member lacks, if the window has room. */
  replicate(reads: number): void {
    const { log, term, options } = this.#server;
    if (this.awaitsSnapshot || this.sent === log.last.index || this.unanswered.length >= options.window)
      return;
    if (this.sent < log.snapshot.index) {
      this.#server.sendAtOnce(this.#to, { type: "install", term, snapshot: log.snapshot });
      this.awaitsSnapshot = true;
      this.sent = log.snapshot.index;
      return;
    }
    this.#append(this.sent, log.after(this.sent), reads);
    this.sent = log.last.index;
    if (options.window < Infinity) this.unanswered = [...this.unanswered, this.sent];
  }

  /** A member that has missed entries refuses this, and so gets them again. */
  heartbeat(reads: number): void {
    this.#append(Math.max(this.sent, this.#server.log.snapshot.index), [], reads);
  }

  note({ type, index, reads }: Reply): void {
    const { checksQuorum, rules } = this.#server.options;
    this.isActive = checksQuorum;
    this.reads = Math.max(this.reads, reads);
    if (type === "accept") {
      this.matched = Math.max(this.matched, index);
      this.unanswered = this.unanswered.filter((last) => last > index);
      if (index < this.sent) return;
      this.sent = index;
      this.awaitsSnapshot = false;
    } else if (index >= this.matched && !this.awaitsSnapshot) {
      this.sent = Math.min(this.sent, index);
      if (rules.refusalFreesWindow) this.unanswered = [];
    }
  }

  /** The next heartbeat finds out whether the snapshot has arrived after all. */
  snapshotFailed(): void {
    if (this.#server.options.rules.resendsLostSnapshot) this.awaitsSnapshot = false;
  }

  #append(index: number, entries: readonly Entry[], reads: number): void {
    const { log, term, committed } = this.#server;
    const after = { index, term: log.termAt(index)! };
    this.#server.sendAtOnce(this.#to, { type: "append", term, after, entries, committed, reads });
  }
}
