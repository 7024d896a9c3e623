/** A server while it leads a term: it commits entries, answers reads, changes the members, and hands over. */

import type { Entry } from "./log.ts";
import { everyoneOf, isJoint, type Members, votersOf } from "./members.ts";
import type { Reply, Request } from "./messages.ts";
import { Progress } from "./progress.ts";
import type { Settled } from "./rules.ts";
import type { Server } from "./server.ts";

export class Leader {
  /** By member. The leader has one for its own disk, even if it is no member. */
  progress: { readonly [node: number]: Progress } = {};
  /** The ids of all reads that it has taken, in order. */
  readonly reads: number[] = [];
  answeredReads = 0;
  /** The voter to which it is handing over. It appends nothing meanwhile. */
  successor: number | null = null;
  readonly #server: Server;

  constructor(server: Server) {
    this.#server = server;
    server.leader = server.options.id;
    this.#append({ term: server.term });
  }

  /** Whether a committed change has taken its vote, so that it must step down (thesis, 4.2.2). */
  get isRemoved(): boolean {
    const { log, options } = this.#server;
    return this.#settled.isChangeCommitted && !votersOf(log.members).includes(options.id);
  }

  take({ id, value }: Request): void {
    if (value === undefined) {
      this.reads.push(id);
      this.#sendHeartbeats();
      this.#answerReads();
    } else if (this.successor === null) this.#append({ term: this.#server.term, write: { id, value } });
  }

  /** Begins a change of members, if one may begin. */
  change({ voters, learners }: Omit<Members, "outgoing">): void {
    const { log, term, options } = this.#server;
    if (this.successor !== null || isJoint(log.members) || !options.rules.mayChange(this.#settled)) return;
    const outgoing = options.rules.needsJoint(log.members.voters, voters) ? log.members.voters : [];
    this.#append({ term, members: { voters, outgoing, learners } });
  }

  transfer(to: number): void {
    this.successor = to;
    this.#handOver();
  }

  /** A transfer has time until the next heartbeat. */
  heartbeat(): void {
    if (this.#server.options.rules.abandonsTransfer) this.successor = null;
    this.#sendHeartbeats();
  }

  /** Whether a quorum has answered since the last check (thesis, 6.2). */
  checkQuorum(): boolean {
    const { log, options } = this.#server;
    const active = [options.id, ...this.#nodesWith(({ isActive }) => isActive)];
    for (const progress of Object.values(this.progress)) progress.isActive = false;
    return options.rules.isQuorum(active, log.members);
  }

  hear(reply: Reply, from: number): void {
    const progress = this.progress[from];
    if (progress === undefined) return;
    progress.note(reply);
    this.#commit();
    this.#answerReads();
    if (from !== this.#server.options.id) progress.replicate(this.reads.length);
    if (from === this.successor) this.#handOver();
    this.#leaveJoint();
  }

  get #settled(): Settled {
    const { log, term, committed } = this.#server;
    return { hasOwnCommit: log.termAt(committed) === term, isChangeCommitted: log.changedAt <= committed };
  }

  get #followers(): Progress[] {
    const { log, options } = this.#server;
    return everyoneOf(log.members).flatMap((node) => (node === options.id ? [] : this.progress[node]!));
  }

  #nodesWith(test: (progress: Progress) => boolean): number[] {
    return Object.entries(this.progress).flatMap(([node, progress]) => (test(progress) ? Number(node) : []));
  }

  #append(entry: Entry): void {
    const server = this.#server;
    const { id } = server.options;
    const { index } = server.log.last;
    server.log = server.log.with(index, [entry]);
    const progressOf = (node: number): Progress => this.progress[node] ?? new Progress(server, node, index);
    const nodes = [id, ...everyoneOf(server.log.members)];
    this.progress = Object.fromEntries(nodes.map((node) => [node, progressOf(node)]));
    server.send(id, { type: "accept", term: server.term, index: index + 1, reads: 0 });
    for (const follower of this.#followers) follower.replicate(this.reads.length);
  }

  /** Copies are counted only for entries of its own term (thesis, 3.6.2). */
  #commit(): void {
    const server = this.#server;
    const { log, term, options } = server;
    for (let index = log.last.index; index > server.committed && log.termAt(index) === term; index--) {
      const holders = this.#nodesWith(({ matched }) => matched >= index);
      if (options.rules.isQuorum(holders, log.members)) server.commit(index);
    }
  }

  #leaveJoint(): void {
    const { log, term, options } = this.#server;
    if (!isJoint(log.members) || !options.rules.leavesJoint(log.termAt(log.changedAt) === term)) return;
    if (this.successor === null && options.rules.mayChange(this.#settled))
      this.#append({ term, members: { ...log.members, outgoing: [] } });
  }

  /** The register is never behind the commit index, so a confirmed read has nothing more to wait for (thesis, 6.4). */
  #answerReads(): void {
    const { log, options } = this.#server;
    while (this.answeredReads < this.reads.length && options.rules.mayRead(this.#settled)) {
      const following = [options.id, ...this.#nodesWith(({ reads }) => reads > this.answeredReads)];
      if (!options.rules.confirmsRead(following, log.members)) return;
      this.#server.answer(this.reads[this.answeredReads++]!);
    }
  }

  #sendHeartbeats(): void {
    for (const follower of this.#followers) follower.heartbeat(this.reads.length);
  }

  #handOver(): void {
    const { log, term } = this.#server;
    if (this.progress[this.successor!]?.matched === log.last.index)
      this.#server.sendAtOnce(this.successor!, { type: "take-over", term });
  }
}
