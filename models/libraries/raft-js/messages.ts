/** What servers tell each other. */

import type { Entry, Position, Snapshot } from "./log.ts";

/** A write of `value`, or without one a read. */
export interface Request {
  readonly id: number;
  readonly value?: string;
}

/** A pre-vote asks whether an election could be won, and binds nobody. A transfer is an election that the leader has asked for. */
export interface Ballot {
  readonly kind: "pre-vote" | "vote" | "transfer";
  /** The term that the candidate wants to lead. */
  readonly term: number;
}

export interface Ask extends Ballot {
  readonly type: "ask";
  readonly last: Position;
}

export interface Grant extends Ballot {
  readonly type: "grant";
}

export interface Append {
  readonly type: "append";
  readonly term: number;
  readonly after: Position;
  readonly entries: readonly Entry[];
  readonly committed: number;
  /** How many reads the leader has taken. The reply repeats it, and so confirms those reads. */
  readonly reads: number;
}

export interface Install {
  readonly type: "install";
  readonly term: number;
  readonly snapshot: Snapshot;
}

export interface Reply {
  readonly type: "accept" | "refuse";
  readonly term: number;
  /** How far the logs match; in a refusal, how far they may. */
  readonly index: number;
  readonly reads: number;
}

export type Message =
  | Ask
  | Grant
  | Append
  | Install
  | Reply
  /** Tells a sender that its term is over. */
  | { readonly type: "outdated"; readonly term: number }
  | { readonly type: "take-over"; readonly term: number }
  | { readonly type: "forward"; readonly request: Request };
