/** The log of a server. Indices count from 1. */

import type { Members } from "./members.ts";
import type { Register, Write } from "./register.ts";

/** With neither a write nor members, it is the no-op with which a leader begins. */
export interface Entry {
  readonly term: number;
  readonly write?: Write;
  readonly members?: Members;
}

export interface Position {
  readonly index: number;
  readonly term: number;
}

/** What the entries up to a position come to. */
export interface Snapshot extends Position {
  readonly members: Members;
  readonly register: Register;
}

/** It never changes, so a write that is under way needs no copy. */
export class Log {
  readonly snapshot: Snapshot;
  readonly entries: readonly Entry[];

  constructor(snapshot: Snapshot, entries: readonly Entry[] = []) {
    this.snapshot = snapshot;
    this.entries = entries;
  }

  get last(): Position {
    const index = this.snapshot.index + this.entries.length;
    return { index, term: this.termAt(index)! };
  }

  /** The latest configuration, which is in force from the moment that it is appended. */
  get members(): Members {
    return this.membersAt(this.last.index);
  }

  /** The index of the latest change of members, or else that of the snapshot. */
  get changedAt(): number {
    return this.snapshot.index + 1 + this.entries.findLastIndex(({ members }) => members !== undefined);
  }

  /** `undefined` before the snapshot and after the end. */
  termAt(index: number): number | undefined {
    const { snapshot, entries } = this;
    return index === snapshot.index ? snapshot.term : entries[index - snapshot.index - 1]?.term;
  }

  has({ index, term }: Position): boolean {
    return this.termAt(index) === term;
  }

  membersAt(index: number): Members {
    return this.#upTo(index).findLast(({ members }) => members)?.members ?? this.snapshot.members;
  }

  after(index: number): readonly Entry[] {
    return this.entries.slice(index - this.snapshot.index);
  }

  /** With these entries after `index`. Its own later ones go only if they conflict, since a message may be old. */
  with(index: number, entries: readonly Entry[]): Log {
    if (entries.every(({ term }, i) => this.termAt(index + 1 + i) === term)) return this;
    return new Log(this.snapshot, [...this.#upTo(index), ...entries]);
  }

  #upTo(index: number): readonly Entry[] {
    return this.entries.slice(0, index - this.snapshot.index);
  }
}

export const isAtLeast = (a: Position, b: Position): boolean =>
  a.term > b.term || (a.term === b.term && a.index >= b.index);
