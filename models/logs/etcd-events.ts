/** The events in the state trace of etcd's raft, and whether a state of the model `raft-etcd` agrees with one. */

import type { Log } from "../protocols/raft-core.ts";
import { changesAfter, type EtcdState, votersAt } from "../protocols/raft-etcd.ts";

export type TraceLine = {
  readonly ts?: number | bigint | string;
  readonly event?: TraceEvent;
} & Partial<TraceEvent>;

export interface TraceEvent {
  readonly name: string;
  readonly nid: string;
  readonly state: { readonly term: number; readonly vote: string; readonly commit: number };
  readonly role: string;
  /** The index of its last entry. */
  readonly log: number;
  readonly conf: readonly [voters: readonly string[], outgoing: readonly string[]];
  readonly msg?: Message;
  readonly prop?: {
    readonly cc?: {
      readonly changes?: readonly { readonly nid: string; readonly action: string }[];
      readonly newconf?: readonly string[];
    };
  };
}

interface Message {
  readonly type: string;
  readonly term: number;
  readonly from: string;
  readonly to: string;
  readonly entries: number;
  readonly logTerm: number;
  readonly index: number;
  readonly commit: number;
  readonly reject: boolean;
}

/** The event of a line; `undefined` for any other line of the logger. */
export function eventIn(line: TraceLine): TraceEvent | undefined {
  const event = line.event ?? line;
  return event.nid === undefined ? undefined : (event as TraceEvent);
}

const MAX_SERVERS = 64;

/** etcd counts servers from 1, and the model from 0. */
export function serverOf(nid: string): number {
  if (Number(nid) >= 1 && Number(nid) <= MAX_SERVERS) return Number(nid) - 1;
  throw new Error(`there is a server ${nid}; number the servers from 1 to at most ${MAX_SERVERS}`);
}

/** The last log of the leader of a term; empty if the term has none. */
export function logOf(s: EtcdState, term: number): Log {
  const { owner, parent, invoked } = s.rounds[term] ?? { owner: null };
  if (owner === null) return [];
  const own = Array.from({ length: invoked }, () => term);
  if (parent.round === 0) return own;
  const earlier = logOf(s, parent.round);
  return [...earlier.slice(0, earlier.indexOf(parent.round) + parent.index), ...own];
}

const ROLES: { readonly [role: string]: string } = {
  StateFollower: "follower",
  StatePreCandidate: "follower",
  StateCandidate: "candidate",
  StateLeader: "leader",
};

type Fact = readonly [what: string, logged: unknown, modelled: unknown];

/** `true`, or the first thing that the event says otherwise than the model. */
export function agreement(event: TraceEvent, s: EtcdState): true | string {
  const facts = [...factsOfServer(event, s), ...factsOfMessage(event, s)];
  const wrong = facts.find(([, logged, modelled]) => logged !== modelled);
  return wrong === undefined ? true : `${wrong[0]} is ${wrong[1]} in the trace, and ${wrong[2]} in the model`;
}

/** That a number of the trace does not exceed one of the model. */
const atMost = (what: string, logged: number, most: number): Fact => [
  what,
  logged,
  logged <= most ? logged : `at most ${most}`,
];

const namesOf = (servers: readonly number[]): string => `[${servers.map((at) => at + 1)}]`;
const namesIn = (nids: readonly string[]): string => namesOf(nids.map(serverOf).sort((a, b) => a - b));

function factsOfServer(
  { name, nid, state, role, log: length, conf, msg, prop }: TraceEvent,
  s: EtcdState,
): Fact[] {
  const at = serverOf(nid);
  const self = s.servers[at]!;
  const { log, term, votedFor } = self;
  const roleFact: Fact = ["the role", ROLES[role] ?? role, self.role];
  // A starting server logs some events before it has loaded its state, or written its first entries.
  const isStarting = /^(InitState|ApplyConfChange|BecomeFollower)$/.test(name);
  if (isStarting && (state.term === 0 || (term === 1 && length === 0 && log.length > 0)))
    return [roleFact, atMost("the last index", length, log.length)];

  const isGranting = name === "SendRequestVoteResponse" && !msg!.reject && state.vote === "0";
  const isAppending = name === "Replicate" || name === "ChangeConf";
  const facts: Fact[] = [
    roleFact,
    ["the term", state.term, term],
    ["the vote", isGranting ? msg!.to : state.vote, String((votedFor ?? -1) + 1)],
    ["the commit index", state.commit, s.known.get(at)],
    // Each entry of a batch is logged before the first is appended.
    isAppending ? atMost("the last index", length, log.length - 1) : ["the last index", length, log.length],
  ];
  const voters = (upTo: number): string => namesOf(votersAt(s, log, upTo));
  const applied = self.role === "leader" ? s.applied.get(at) : state.commit;
  if (name !== "ApplyConfChange")
    return self.role === "follower"
      ? facts
      : [...facts, ["the set of voters", namesIn(conf[0]), voters(applied)]];

  // Changes are applied again after a restart, and `Bootstrap` adds the founders one by one.
  const newconf = prop?.cc?.newconf ?? [];
  const earlier = changesAfter(s, log, 0).filter(({ index }) => index <= applied);
  const isKnown =
    self.role !== "leader" &&
    (newconf.every((voter) => s.founders.includes(serverOf(voter))) ||
      earlier.some(({ index }) => voters(index) === namesIn(newconf)));
  return isKnown ? facts : [...facts, ["the new set of voters", namesIn(newconf), voters(applied)]];
}

/** The model has no requests and answers, but its state says which can have been sent. */
function factsOfMessage({ name, nid, state, msg }: TraceEvent, s: EtcdState): Fact[] {
  if (msg === undefined) return [];
  const { type, term, entries, index, logTerm, commit, reject } = msg;
  const [from, to] = [serverOf(msg.from), serverOf(msg.to)];
  const [sender, receiver] = [s.servers[from]!, s.servers[to]!];
  const facts: Fact[] = name.startsWith("Send")
    ? [
        ["the sender", msg.from, nid],
        ["the message's term", term, state.term],
      ]
    : [["the receiver", msg.to, nid], atMost("the message's term", term, sender.term)];
  const isCurrent = !reject && from !== to && receiver.term === term;
  if (name.endsWith("AppendEntriesRequest")) {
    const log = logOf(s, term);
    facts.push(
      ["the leader of the message's term", from + 1, (s.rounds[term]?.owner ?? -1) + 1 || "nobody"],
      atMost("the message's last index", index + entries, log.length),
      ["the term before the message's entries", logTerm, log[index - 1] ?? 0],
      atMost("the message's commit index", commit, s.known.get(from)),
    );
  } else if (name === "SendRequestVoteRequest") {
    facts.push(
      ["the candidate's last index", index, sender.log.length],
      ["its last term", logTerm, sender.log.at(-1) ?? 0],
    );
  } else if (type === "MsgVoteResp" && isCurrent && receiver.role === "candidate") {
    facts.push(["the vote", "granted", receiver.votes.has(from) ? "granted" : "not granted"]);
  }
  return facts;
}
