/**
 * Raft as etcd runs it. Elections, logs and crashes are those of `raft-core.ts`. A change of servers is an entry that adds or
 * removes one, and it counts only once the leader has committed and applied it; `raft-reconfiguration.ts` has the rule of the
 * dissertation, where it counts at once. So that a trace can be compared field by field, servers also know what is committed,
 * and take the steps that the core leaves out because they gain nothing.
 */

import {
  array,
  flag,
  forget,
  isBoundless,
  model,
  node,
  range,
  record,
  type State,
  sequence,
  subset,
  system,
} from "../../src/index.ts";
import { isQuorum } from "./memberships.ts";
import {
  type Log,
  leaderSteps,
  positionOf,
  type RaftBounds,
  raftBounds,
  raftFields,
  raftParts,
  raftRules,
} from "./raft-core.ts";

function fieldsOf(bounds: RaftBounds) {
  const { servers, terms, entries } = bounds;
  const server = node(servers);
  const length = range(0, terms * entries);
  const change = record({ term: range(1, terms), index: length, server, isAdded: flag() });
  return {
    ...raftFields(bounds),
    /** The voters before any change. */
    founders: subset(server),
    /** The entries that are changes, in the order in which they were made. Indices count from 1. */
    // Types without limits take longer lists than they declare.
    changes: sequence(change, isBoundless() ? 1 : terms * entries),
    /** How many entries of its log each server knows to be committed. */
    known: array(server, length),
    /** How many entries each server has acknowledged to a leader, by leader. */
    acknowledged: array(server, record({ by: array(server, length) })),
    /** Up to which entry a leader has applied the changes. */
    applied: array(server, length),
  };
}

export type EtcdState = State<ReturnType<typeof fieldsOf>>;

/** The changes among the entries of a log after the first `length`, in their order. */
export const changesAfter = (s: EtcdState, log: Log, length: number) =>
  s.changes
    .filter(({ term, index }) => index > length && log[index - 1] === term)
    .sort((a, b) => a.index - b.index);

/** The voters once the first `length` entries of a log are applied. */
export function votersAt(s: EtcdState, log: Log, length: number): number[] {
  const voters = new Set(s.founders);
  for (const { index, server, isAdded } of changesAfter(s, log, 0)) {
    if (index > length) break;
    if (isAdded) voters.add(server);
    else voters.delete(server);
  }
  return [...voters].sort((a, b) => a - b);
}

export default model({
  name: "raft-etcd",
  about: "Raft as etcd runs it, where a change of servers counts once it is applied; explains etcd's traces",
  theorem: "Raft refines the atomic distributed object if changes of servers count once they are applied",
  bounds: {
    ...raftBounds,
    // The steps that only a trace needs make a search of three servers take minutes.
    servers: { ...raftBounds.servers, default: 2 },
    entries: { ...raftBounds.entries, about: `${raftBounds.entries.about}, changes included` },
  },
  system(bounds) {
    const fields = fieldsOf(bounds);
    const server = node(bounds.servers);
    const length = range(1, bounds.terms * bounds.entries);
    // The core neither elects nor commits: that takes the voters, and is left to the actions here.
    const rules = { ...raftRules(bounds), isQuorum: () => false };
    const leader = leaderSteps(bounds, rules);
    return system(fields, (words) => {
      const { action } = words;
      const core = raftParts(words, fields, { bounds, rules });
      const { stepDown: _, ...actions } = core.actions;
      return {
        ...core,
        init: action({}, (s) => {
          s.founders = server.values();
        }),
        actions: {
          ...actions,
          becomeLeader: action({ at: server }, (s, { at }) => {
            const { role, log, votes } = s.servers[at]!;
            const known = s.known.get(at);
            // The message that brings a change also says that the change before it is committed.
            if (role !== "candidate" || changesAfter(s, log, known).length > 1) return false;
            if (!isQuorum([votersAt(s, log, known)], votes.values())) return false;
            leader.lead(s, at);
            s.applied.set(at, known);
            for (const other of server.values()) s.acknowledged[at]!.by.set(other, 0);
          }),
          follow: action({ at: server, term: range(1, bounds.terms) }, (s, { at, term }) => {
            const self = s.servers[at]!;
            if (term < self.term || (term === self.term && self.role === "follower")) return false;
            if (server.values().every((other) => s.servers[other]!.term < term)) return false;
            forget(self);
            if (term > self.term) self.votedFor = null;
            self.term = term;
          }),
          voteLate: action({ at: server, candidate: server }, (s, { at, candidate }) => {
            const self = s.servers[at]!;
            const { role, term, votedFor } = s.servers[candidate]!;
            const hasStood =
              term > self.term || (term === self.term && role !== "candidate" && votedFor === candidate);
            if (!hasStood || self.term === 0 || self.votedFor !== null) return false;
            self.votedFor = candidate;
          }),
          hearAcknowledgement: action({ at: server, from: server, length }, (s, { at, from, length }) => {
            const { role, term, log, stored } = s.servers[at]!;
            const { by } = s.acknowledged[at]!;
            if (role !== "leader" || log[length - 1] !== term || length <= by.get(from)) return false;
            if (from !== at && length > stored.get(from)) return false;
            by.set(from, length);
          }),
          commit: action({ at: server, length }, (s, { at, length }) => {
            const { role, term, log } = s.servers[at]!;
            if (role !== "leader" || length <= s.known.get(at) || log[length - 1] !== term) return false;
            const having = server.values().filter((one) => s.acknowledged[at]!.by.get(one) >= length);
            if (!isQuorum([votersAt(s, log, s.applied.get(at))], having)) return false;
            s.rounds[term]!.committed = positionOf(log, length).index;
            s.known.set(at, length);
          }),
          learnCommit: action({ at: server, length }, (s, { at, length }) => {
            const { role, log } = s.servers[at]!;
            if (role !== "follower" || length <= s.known.get(at) || length > log.length) return false;
            const knows = (other: number) =>
              s.known.get(other) >= length && s.servers[other]!.log[length - 1] === log[length - 1];
            if (!server.values().some(knows)) return false;
            s.known.set(at, length);
          }),
          proposeChange: action({ at: server, server, isAdded: flag() }, (s, { at, ...change }) => {
            const { term, log } = s.servers[at]!;
            if (!leader.canAppend(s, at) || changesAfter(s, log, s.applied.get(at)).length > 0) return false;
            s.changes = [...s.changes, { term, index: log.length + 1, ...change }];
            leader.append(s, at);
          }),
          applyChange: action({ at: server }, (s, { at }) => {
            const { role, log } = s.servers[at]!;
            const [next] = changesAfter(s, log, s.applied.get(at));
            if (role !== "leader" || next === undefined || next.index > s.known.get(at)) return false;
            s.applied.set(at, next.index);
          }),
        },
      };
    });
  },
});
