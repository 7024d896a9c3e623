/**
 * Tells whether a state of a cluster shows anything new. Its *outline* is the terms, roles, terms of log entries and members of its nodes, in any
 * order. That and its requests are its *context*. It is novel if one of its messages or local states is new in that context
 * (after Lipovetzky and Geffner, "Width and serialization of classical planning problems", 2012).
 */

import { hashText } from "../../../base/hash-text.ts";
import { mixHash } from "../../../search/explore/reduce/permuted-states.ts";
import { observationOf } from "../calls/values.ts";
import { type Cluster, REQUESTS } from "../steps/cluster.ts";
import { MemoTable } from "../steps/memo-table.ts";

/** A fact is one bit, at its hash. A collision only loses a state. */
const HASH_BITS = 27;

/** The kinds of fact. */
const STATE = 1;
const OUTLINE = 2;
const MESSAGE = 3;
const CONTEXT = 4;
const MESSAGE_IN_CONTEXT = 5;
const LOCAL_IN_CONTEXT = 6;

/** How many grades of novelty there are. */
export const NOVELTY_GRADE_COUNT = 3;

/** Each method asks about the cluster's current state, and remembers what it has seen there. */
export class NoveltyTracker {
  readonly #cluster: Cluster;
  readonly #seen = new Uint8Array(2 ** (HASH_BITS - 3));
  readonly #outlines = new MemoTable((local) => {
    const { term, leads, log, compacted, committed, members } =
      observationOf(this.#cluster.calls.nodes.locals.decode(local)) ?? {};
    const terms = log?.map((entry) => entry.term);
    return hashText(JSON.stringify([term, leads, terms, compacted, committed, members])) >>> 2;
  });

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  isUnseen(): boolean {
    return this.#note(STATE, 0, this.#cluster.state.reduce(mixHash, 0));
  }

  /** 0 for a new context, 1 for a message that is new in it, 2 for such a local state, and else `undefined`. */
  grade(): number | undefined {
    const { state, locals } = this.#cluster;
    const context = mixHash(this.#outline(), state[REQUESTS]!);
    const isNewContext = this.#note(CONTEXT, 0, context);
    const hasNewMessage = this.#noteMessages(MESSAGE_IN_CONTEXT, context);
    let hasNewLocal = false;
    for (const local of locals) if (this.#note(LOCAL_IN_CONTEXT, context, local)) hasNewLocal = true;
    if (isNewContext) return 0;
    if (hasNewMessage) return 1;
    return hasNewLocal ? 2 : undefined;
  }

  /** Whether the outline itself is new, or a message. Its sender may wait for an answer, which no outline shows. */
  isLandmark(): boolean {
    const hasNewMessage = this.#noteMessages(MESSAGE, 0);
    return this.#note(OUTLINE, 0, this.#outline()) || hasNewMessage;
  }

  #outline(): number {
    return this.#cluster.locals.reduce(
      (sum, local) => (sum + mixHash(0, this.#outlines.at(local, 0))) | 0,
      0,
    );
  }

  #noteMessages(kind: number, context: number): boolean {
    let isAnyNew = false;
    for (let at = 0; at < this.#cluster.nodes; at++)
      for (const message of this.#cluster.arrivals(at))
        if (this.#note(kind, context, message)) isAnyNew = true;
    return isAnyNew;
  }

  /** @returns whether the fact is new */
  #note(kind: number, context: number, value: number): boolean {
    const hash = mixHash(mixHash(mixHash(0, kind), context), value) >>> (32 - HASH_BITS);
    const byte = hash >>> 3;
    const bit = 1 << (hash & 7);
    const isNew = (this.#seen[byte]! & bit) === 0;
    this.#seen[byte]! |= bit;
    return isNew;
  }
}
