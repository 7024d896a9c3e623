/** What a server has in every role: its term, log and register, and a disk that its messages wait for. */

import { type Entry, Log, type Snapshot } from "./log.ts";
import type { Members } from "./members.ts";
import type { Message } from "./messages.ts";
import { emptyRegister, type Register, withWrite } from "./register.ts";
import type { Rules } from "./rules.ts";

/** What survives a crash. */
export interface Saved {
  readonly term: number;
  readonly vote: number | null;
  readonly snapshot: Snapshot;
  readonly entries: readonly Entry[];
}

/** The network, the disk and the clients. */
export interface Surroundings {
  send(to: number, message: Message): void;
  /** Writes atomically. A slow disk returns at once, and reports each write to `Raft.written`, in order. */
  write(saved: Saved): void;
  answer(id: number, result: string): void;
}

export interface Options {
  readonly id: number;
  readonly rules: Rules;
  readonly hasPreVote: boolean;
  /** Whether a leader steps down when no quorum answers, and servers that have a leader ignore candidates. */
  readonly checksQuorum: boolean;
  readonly forwards: boolean;
  readonly hasSlowDisk: boolean;
  /** How many messages with entries a follower may leave unanswered. */
  readonly window: number;
}

/** The disk of a server that has never run. */
export function firstSaved(members: Members): Saved {
  const snapshot = { index: 0, term: 0, members, register: emptyRegister };
  return { term: 0, vote: null, snapshot, entries: [] };
}

export class Server {
  term: number;
  vote: number | null;
  log: Log;
  /** Entries are applied as soon as they are known to be committed. */
  committed: number;
  register: Register;
  /** The leader of its term, if it has heard from that since its last timeout. */
  leader: number | null = null;
  /** For each write that is under way, the messages that wait for it. */
  readonly held: [to: number, message: Message][][] = [];
  /** Its own votes and acknowledgements, which count once the disk has what they promise. */
  readonly toItself: Message[] = [];
  readonly #options: Options;
  readonly #around: Surroundings;
  #lastSaved: Saved;

  constructor(saved: Saved, options: Options, around: Surroundings) {
    this.term = saved.term;
    this.vote = saved.vote;
    this.log = new Log(saved.snapshot, saved.entries);
    this.committed = saved.snapshot.index;
    this.register = saved.snapshot.register;
    this.#lastSaved = saved;
    this.#options = options;
    this.#around = around;
  }

  get options(): Options {
    return this.#options;
  }

  enter(term: number): void {
    this.term = term;
    this.vote = null;
    this.leader = null;
  }

  commit(index: number): void {
    while (this.committed < index) {
      const { write } = this.log.after(this.committed++)[0]!;
      if (write === undefined || this.#options.rules.isRepeated(write, this.register)) continue;
      if (this.leader === this.#options.id) this.answer(write.id);
      this.register = withWrite(this.register, write);
    }
  }

  /** Tells a client the value of the register. */
  answer(id: number): void {
    this.#around.answer(id, this.register.value);
  }

  /** Replaces the applied entries with a snapshot. */
  compact(): void {
    const { log, committed: index, register } = this;
    if (index === log.snapshot.index) return;
    const snapshot = { index, term: log.termAt(index)!, members: log.membersAt(index), register };
    this.log = new Log(snapshot, log.after(index));
  }

  /** Sends once the disk has the server's present state. */
  send(to: number, message: Message): void {
    const { id, rules } = this.#options;
    this.save();
    const waiting = this.held.at(-1);
    if (waiting !== undefined && rules.waitsForDisk(to === id ? "self" : "other"))
      waiting.push([to, message]);
    else this.#release(to, message);
  }

  /** For messages that promise nothing about the disk: a leader writes while its followers do (thesis, 10.2.1). */
  sendAtOnce(to: number, message: Message): void {
    this.save();
    this.#release(to, message);
  }

  /** Begins a write, if anything has changed. */
  save(): void {
    const { term, vote } = this;
    const { snapshot, entries } = this.log;
    const last = this.#lastSaved;
    if (term === last.term && vote === last.vote && snapshot === last.snapshot && entries === last.entries)
      return;
    this.#lastSaved = { term, vote, snapshot, entries };
    if (this.#options.hasSlowDisk) this.held.push([]);
    this.#around.write(this.#lastSaved);
  }

  written(): void {
    for (const [to, message] of this.held.shift()!) this.#release(to, message);
  }

  #release(to: number, message: Message): void {
    if (to === this.#options.id) this.toItself.push(message);
    else this.#around.send(to, message);
  }
}
