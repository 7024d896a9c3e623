/**
 * The core of Raft (Ongaro & Ousterhout, USENIX ATC 2014): terms, votes, logs that are copied entry by entry, commits. A
 * round of the ADO is a term, owned by its leader.
 *
 * A log is written as the terms of its entries, which tell each entry from all others: what it says stands once, with the
 * leader of its term. A request and its answer are one step, since a leader or candidate to whom an answer comes late only
 * goes on later. A leader sends all entries of its log, and these messages may arrive at any time and again. A candidate's
 * request that comes when it stands no more could only take a vote away, so there is none; nor need anyone but a leader
 * hear of a later term otherwise than by voting or storing, for what a server can do there, it can do after standing there.
 */

import { consequencesOfAdo } from "../../properties/consequences-of-ado.ts";
import {
  type AdoView,
  adoSpecification,
  array,
  type Bound,
  forget,
  isBoundless,
  type Method,
  type Model,
  matchesBranch,
  messages,
  node,
  oneOf,
  option,
  type Parts,
  type Position,
  type Round,
  range,
  received,
  record,
  type State,
  sequence,
  set,
  type Vocabulary,
  volatile,
} from "../../src/index.ts";
import { historyFields, methodName, roundOf } from "./past-rounds.ts";

export interface RaftBounds {
  readonly servers: number;
  readonly terms: number;
  /** Entries that the leader of one term appends. */
  readonly entries: number;
  /** The most entries in a log that is searched, if that is less than the leaders could append. */
  readonly longest?: number;
}

/** The bounds as a model declares them. */
export const raftBounds = {
  servers: { default: 3, simulated: 5, min: 2, max: 7, about: "servers" },
  terms: { default: 2, simulated: 5, min: 2, max: 6, about: "terms" },
  entries: { default: 1, simulated: 2, min: 1, max: 3, about: "entries that the leader of one term appends" },
} satisfies { readonly [name: string]: Bound };

export type RaftFields = ReturnType<typeof raftFields>;
export type RaftState = State<RaftFields>;
export type Server = RaftState["servers"][number];
/** The terms of its entries. */
export type Log = readonly number[];

/** The decisions of the protocol, one by one, so that a variation replaces one of them. */
export interface RaftRules {
  /** Whether these servers are enough to elect whoever has this log, or to commit what it ends with. */
  isQuorum(s: RaftState, log: Log, servers: readonly number[]): boolean;
  /** Whether whoever has one log votes for a candidate that has the other. */
  votesFor(candidate: Log, own: Log): boolean;
  /** Whether the leader of a term commits an entry by counting those who have it. */
  countsCopies(entry: number, term: number): boolean;
  /** A log in which an entry of a leader's follows the first `before` ones, which are the leader's. */
  store(log: Log, before: number, entry: number): Log;
  /** A crash and restart; `false` if there is nothing to lose. */
  crash(server: Server): boolean | undefined | void;
}

/** The proper rules, with majorities as quorums. */
export function raftRules({ servers }: RaftBounds): RaftRules {
  return {
    isQuorum: (_, __, some) => some.length * 2 > servers,
    votesFor(candidate, own) {
      const [last, ownLast] = [candidate.at(-1) ?? 0, own.at(-1) ?? 0];
      return last > ownLast || (last === ownLast && candidate.length >= own.length);
    },
    countsCopies: (entry, term) => entry === term,
    store: (log, before, entry) => (log[before] === entry ? log : [...log.slice(0, before), entry]),
    crash(server) {
      if (server.role === "follower") return false;
      forget(server);
    },
  };
}

interface RaftOptions {
  readonly bounds: RaftBounds;
  readonly rules: RaftRules;
  /** What the `index`-th entry of a term says. */
  method?(s: RaftState, term: number, index: number): Method;
}

/** The first releases searched no longer logs, and stored results count on that. */
export const FORMER_LONGEST = 6;

/** A model whose logs are as long as its leaders make them. */
export const withLongLogs = (upTo: (longest: number) => Model): Model => ({
  ...upTo(Infinity),
  former: () => upTo(FORMER_LONGEST),
});

export function raftFields({ servers, terms, entries, longest = Infinity }: RaftBounds) {
  const server = node(servers);
  const term = range(1, terms);
  const known = range(0, terms);
  // Types without limits take longer logs than they declare.
  const length = Math.min(isBoundless() ? FORMER_LONGEST : longest, terms * entries);
  return {
    servers: array(
      server,
      record({
        term: known,
        votedFor: option(server),
        log: sequence(term, length),
        role: volatile(oneOf("follower", "candidate", "leader")),
        /** Who voted for it, as far as it stands. */
        votes: volatile(set(server)),
        /** How many entries of its log it knows the others to have, as far as it leads. */
        stored: volatile(array(server, range(0, length))),
      }),
    ),
    sent: messages(
      { append: { term, from: server, before: range(0, length - 1), last: known, entry: term } },
      { append: terms * length },
    ),
    rounds: array(term, record({ owner: option(server), ...historyFields(terms, entries) })),
  };
}

/** Where the last of the first `length` entries of a log stands in the tree. Those of one term follow each other. */
export function positionOf(log: Log, length = log.length): Position {
  if (length === 0) return { round: 0, index: 0 };
  const round = log[length - 1]!;
  return { round, index: length - log.indexOf(round) };
}

/** What its entries are called, where they say no more than that. */
export const namesIn = (log: Log): string[] =>
  log.map((term, i) => methodName(term, positionOf(log, i + 1).index));

/** What a leader does with its log. */
export function leaderSteps({ servers, entries, longest = Infinity }: RaftBounds, rules: RaftRules) {
  const all = node(servers).values();
  const most = isBoundless() ? Infinity : longest;

  function send(s: RaftState, from: number, before: number): void {
    const { term, log } = s.servers[from]!;
    s.sent.append.send({ term, from, before, last: log[before - 1] ?? 0, entry: log[before]! });
  }

  /** Commits what enough servers have by now. */
  function commit(s: RaftState, at: number): void {
    const { log, stored, term } = s.servers[at]!;
    for (let length = log.length; length > 0; length--) {
      if (!rules.countsCopies(log[length - 1]!, term)) continue;
      const having = all.filter((one) => one === at || stored.get(one) >= length);
      if (!rules.isQuorum(s, log, having)) continue;
      const { round, index } = positionOf(log, length);
      s.rounds[round]!.committed = Math.max(index, s.rounds[round]!.committed);
      return;
    }
  }

  return {
    commit,
    lead(s: RaftState, at: number): void {
      const self = s.servers[at]!;
      forget(self);
      self.role = "leader";
      for (let before = 0; before < self.log.length; before++) send(s, at, before);
      const round = s.rounds[self.term]!;
      round.owner = at;
      round.parent = positionOf(self.log);
    },
    canAppend(s: RaftState, at: number): boolean {
      const { role, term, log } = s.servers[at]!;
      return role === "leader" && log.length < most && s.rounds[term]!.invoked < entries;
    },
    append(s: RaftState, at: number): void {
      const self = s.servers[at]!;
      self.log = [...self.log, self.term];
      s.rounds[self.term]!.invoked++;
      send(s, at, self.log.length - 1);
      commit(s, at);
    },
  };
}

/** Actions, faults and properties of Raft, for a state of {@link raftFields} and perhaps more. */
export function raftParts(
  { action, alwaysEach, fault, refines }: Vocabulary<RaftState>,
  { sent }: RaftFields,
  { bounds, rules, method = (_, term, index) => methodName(term, index) }: RaftOptions,
): Parts<RaftState> {
  const { servers, terms } = bounds;
  const server = node(servers);
  const leader = leaderSteps(bounds, rules);

  /** Makes a server a follower, in a later term if this is one. */
  const follow = (self: Server, term: number): void => {
    forget(self);
    if (term === self.term) return;
    self.term = term;
    self.votedFor = null;
  };
  const stand = (s: RaftState, at: number): void => {
    const self = s.servers[at]!;
    follow(self, self.term + 1);
    self.role = "candidate";
    self.votedFor = at;
    self.votes.add(at);
  };
  const canStand = (s: RaftState, at: number, role: Server["role"]): boolean =>
    s.servers[at]!.role === role && s.servers[at]!.term < terms;

  const roundAt = (s: RaftState, round: number): Round => {
    const owner = s.rounds[round]!.owner!;
    return roundOf(s.rounds[round]!, { round, owner }, (...place) => method(s, ...place));
  };
  const view = (s: RaftState): AdoView => {
    const rounds: Round[] = [];
    for (let term = 1; term <= terms; term++)
      if (s.rounds[term]!.owner !== null) rounds.push(roundAt(s, term));
    return { rounds, answers: [] };
  };

  return {
    actions: {
      startElection: action({ at: server }, (s, { at }) => {
        if (!canStand(s, at, "follower")) return false;
        stand(s, at);
      }),
      electionTimesOut: action({ at: server }, (s, { at }) => {
        if (!canStand(s, at, "candidate")) return false;
        stand(s, at);
      }),
      vote: action({ at: server, candidate: server }, (s, { at, candidate }) => {
        const self = s.servers[at]!;
        const { role, term, log, votes } = s.servers[candidate]!;
        if (role !== "candidate" || term < self.term || !rules.votesFor(log, self.log)) return false;
        if (term === self.term && self.votedFor !== null) return false;
        follow(self, term);
        self.votedFor = candidate;
        votes.add(at);
      }),
      becomeLeader: action({ at: server }, (s, { at }) => {
        const { role, log, votes } = s.servers[at]!;
        if (role !== "candidate" || !rules.isQuorum(s, log, votes.values())) return false;
        leader.lead(s, at);
      }),
      invoke: action({ at: server }, (s, { at }) => {
        if (!leader.canAppend(s, at)) return false;
        leader.append(s, at);
      }),
      store: action({ message: received(sent, "append"), at: server }, (s, { message, at }) => {
        const { term, from, before, last, entry } = message;
        const self = s.servers[at]!;
        if (term < self.term || at === from || before > self.log.length) return false;
        if ((self.log[before - 1] ?? 0) !== last) return false;
        if (term > self.term || self.role === "candidate") follow(self, term);
        self.log = rules.store(self.log, before, entry);
        const { role, term: now, stored } = s.servers[from]!;
        if (role !== "leader" || now !== term || stored.get(at) > before) return;
        stored.set(at, before + 1);
        leader.commit(s, from);
      }),
      stepDown: action({ at: server, from: server }, (s, { at, from }) => {
        const self = s.servers[at]!;
        const { term } = s.servers[from]!;
        if (self.role !== "leader" || term <= self.term) return false;
        follow(self, term);
      }),
    },
    faults: {
      crash: fault({ at: server }, (s, { at }) => rules.crash(s.servers[at]!)),
    },
    properties: {
      "refines-ado": refines(
        adoSpecification({
          leastPush: 1,
          outcomes: { electionTimesOut: "PullFail" },
          events: lateEvents(bounds),
        }),
        view,
      ),
      "log-match": alwaysEach(servers, (s, at) => {
        const { log } = s.servers[at]!;
        const content = log.map((round, i) => method(s, round, positionOf(log, i + 1).index));
        const held = { where: server.print(at), at: positionOf(log), content };
        return matchesBranch(view(s).rounds, held, (methods) => methods);
      }),
    },
    extraProperties: consequencesOfAdo(refines, view),
  };
}

/** A leader is elected after one of a later term where it has the votes, and a third server elects the other one. */
const lateEvents = ({ servers }: RaftBounds): string[] => (servers > 2 ? ["LatePull"] : []);
