/** What Raft's servers forget and its proof needs: the log of each term's leader, and who has acknowledged how much of it. */

import {
  array,
  type HistoryParts,
  node,
  type Position,
  range,
  record,
  type State,
  sequence,
} from "../../src/index.ts";
import type { Log, RaftBounds, RaftState } from "../protocols/raft-core.ts";

export function pastFields({ servers, terms, entries }: RaftBounds) {
  const term = range(1, terms);
  const length = range(0, terms * entries);
  return {
    past: array(
      term,
      record({
        /** The leader's log, as it last was in this term. */
        log: sequence(term, terms * entries),
        /** The length of that log at the election. */
        base: length,
        /** How many of its entries each server has said to have, whether the leader heard it or not. */
        acked: array(node(servers), length),
      }),
    ),
  };
}

export type PastFields = ReturnType<typeof pastFields>;
export type WithPast = RaftState & State<PastFields>;

export const logOf = (s: WithPast, term: number): Log => s.past[term]!.log;
export const baseOf = (s: WithPast, term: number): number => s.past[term]!.base;
export const ackedBy = (s: WithPast, at: number, term: number): number => s.past[term]!.acked.get(at);

/** Where the last of the first `length` entries of a log stands in the tree, by the history. */
export function placeOf(s: WithPast, log: Log, length = log.length): Position {
  if (length === 0) return { round: 0, index: 0 };
  const round = log[length - 1]!;
  return { round, index: length - baseOf(s, round) };
}

export const pastUpdates: HistoryParts<RaftState, PastFields>["after"] = {
  becomeLeader(s, { at }) {
    const { term, log } = s.servers[at]!;
    s.past[term]!.log = log;
    s.past[term]!.base = log.length;
  },
  invoke(s, { at }) {
    const { term, log } = s.servers[at]!;
    s.past[term]!.log = log;
    s.past[term]!.acked.set(at, log.length);
  },
  store(s, { at, message: { term, before } }) {
    s.past[term]!.acked.set(at, Math.max(ackedBy(s, at, term), before + 1));
  },
};
