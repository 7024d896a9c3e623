/**
 * What the state trace of etcd's raft means to the model `raft-etcd`. The library writes one when it is built with the tag
 * `with_tla`; a line is the event itself, or a logger's record with the fields `event` and `ts`.
 */

import type { Known, Mapping } from "../../src/index.ts";
import type { EtcdState } from "../protocols/raft-etcd.ts";
import { agreement, eventIn, logOf, serverOf, type TraceEvent, type TraceLine } from "./etcd-events.ts";

export default {
  node: (line: TraceLine) => eventIn(line)!.nid,
  time: ({ ts = 0 }: TraceLine) => (typeof ts === "string" ? Date.parse(ts) : 1000 * Number(ts)),
  bounds(line: TraceLine) {
    const { nid, state, log, conf, msg, prop } = eventIn(line)!;
    const changed = prop?.cc?.changes?.map((change) => change.nid) ?? prop?.cc?.newconf ?? [];
    const named = [nid, ...conf[0], ...changed, ...(msg ? [msg.from, msg.to] : [])];
    return {
      servers: Math.max(1, ...named.map(serverOf)) + 1,
      terms: Math.max(2, state.term),
      entries: log + 1,
    };
  },
  first(s: EtcdState, lines: Iterable<TraceLine>) {
    for (const line of lines) {
      const { name, state, log, prop } = eventIn(line) ?? {};
      const voters = name === "ApplyConfChange" ? (prop?.cc?.newconf ?? []) : [];
      // `Bootstrap` writes and commits an entry of term 1 for each founder. Without it, the storage names them at once.
      if (voters.length === 0 || (state!.term === 1 && voters.length < log!)) continue;
      return found(s, voters.map(serverOf), log!);
    }
    throw new Error("no ApplyConfChange names the first voters; the trace must begin when the cluster does");
  },
  event(line: TraceLine) {
    const event = eventIn(line);
    if (event === undefined) return null;
    return { steps: (s: EtcdState) => stepsOf(event, s), after: (s: EtcdState) => agreement(event, s) };
  },
  logged: [
    ...["startElection", "electionTimesOut", "vote", "voteLate", "becomeLeader", "follow", "crash"],
    ...["invoke", "store", "hearAcknowledgement", "commit", "learnCommit", "proposeChange", "applyChange"],
  ],
} satisfies Mapping;

/** Starts the founders with `length` committed entries of term 1. */
function found(s: EtcdState, founders: readonly number[], length: number): void {
  s.founders = founders.toSorted((a, b) => a - b);
  if (length === 0) return;
  Object.assign(s.rounds[1]!, { owner: founders[0], invoked: length, committed: length });
  for (const at of founders) {
    Object.assign(s.servers[at]!, { term: 1, log: Array.from({ length }, () => 1) });
    s.known.set(at, length);
  }
}

function stepsOf(event: TraceEvent, s: EtcdState): Known[] {
  const { name, nid, state, role, msg, prop } = event;
  const at = serverOf(nid);
  const self = s.servers[at]!;
  const step = (action: string, more: object = {}): Known[] => [{ action, with: { at, ...more } }];
  const isActive = self.role !== "follower";
  // A candidate that falls back to asking for pre-votes has no event for that.
  if (role === "StatePreCandidate") return isActive ? step("follow", { term: self.term }) : [];
  switch (name) {
    case "InitState":
      return isActive ? step("crash") : [];
    case "BecomeFollower":
      return isActive || state.term > self.term ? step("follow", { term: state.term }) : [];
    case "BecomeCandidate":
      return step(isActive ? "electionTimesOut" : "startElection");
    case "BecomeLeader":
      return step("becomeLeader");
    case "SendRequestVoteResponse": {
      const candidate = serverOf(msg!.to);
      if (msg!.reject || self.votedFor === candidate) return [];
      const { role, term } = s.servers[candidate]!;
      return step(role === "candidate" && term === msg!.term ? "vote" : "voteLate", { candidate });
    }
    case "Replicate":
      return step("invoke");
    case "ChangeConf": {
      const [change, ...more] = prop!.cc!.changes!;
      if (more.length > 0)
        throw new Error("several servers change at once, and the model has no joint consensus");
      return step("proposeChange", {
        server: serverOf(change!.nid),
        isAdded: change!.action === "AddNewServer",
      });
    }
    case "Commit":
      return state.commit > s.known.get(at) ? step("commit", { length: state.commit }) : [];
    case "ApplyConfChange": {
      // A follower logs this event too when it restores a snapshot.
      if (self.role !== "leader")
        return state.commit > s.known.get(at) ? catchUp(event, s, state.commit) : [];
      const { log } = self;
      const isDue = s.changes.some(
        ({ term, index }) => log[index - 1] === term && index > s.applied.get(at) && index <= state.commit,
      );
      return isDue ? step("applyChange") : [];
    }
    case "SendAppendEntriesResponse":
      return isActive ? [] : catchUp(event, s, msg!.reject ? 0 : msg!.index);
    case "ReceiveAppendEntriesResponse": {
      const { term, index, reject } = msg!;
      const from = serverOf(msg!.from);
      // Entries of earlier terms are not committed by counting.
      const counts =
        !reject &&
        self.role === "leader" &&
        term === self.term &&
        index > self.log.length - s.rounds[term]!.invoked;
      return counts && index > s.acknowledged[at]!.by.get(from)
        ? step("hearAcknowledgement", { from, length: index })
        : [];
    }
    default:
      return [];
  }
}

/** A follower stores those of its leader's first `length` entries that it lacks, and learns what is committed. */
function catchUp({ nid, state: { term, commit } }: TraceEvent, s: EtcdState, length: number): Known[] {
  const at = serverOf(nid);
  const [own, leaders] = [s.servers[at]!.log, logOf(s, term)];
  let before = Math.min(own.length, length);
  while (before > 0 && own[before - 1] !== leaders[before - 1]) before--;
  // Past the end of the leader's log, one step that fails is enough.
  const lacking = Math.min(length, leaders.length + 1) - before;
  const stores = Array.from({ length: lacking }, (_, i) => {
    return { action: "store", with: { at, message: { term, before: before + i } } };
  });
  return commit > s.known.get(at)
    ? [...stores, { action: "learnCommit", with: { at, length: commit } }]
    : stores;
}
