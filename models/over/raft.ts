/**
 * Raft as the world of a program. Every client has a server beside it, which stands for election when the client pulls;
 * the other servers only vote and store. The rules are those of the model that is checked for refinement.
 */

import {
  type Action,
  type AdoImplementation,
  type AdoView,
  BoundsError,
  type Cluster,
  forget,
  persist,
  type Refines,
} from "../../src/index.ts";
import { methodName } from "../protocols/past-rounds.ts";
import { raft } from "../protocols/raft.ts";
import {
  FORMER_LONGEST,
  namesIn,
  type RaftBounds,
  type RaftState,
  raftBounds,
} from "../protocols/raft-core.ts";

/** Raft: a pull is an election, a push is what a leader does until a majority has its entries. */
export const overRaft: AdoImplementation = {
  name: "raft",
  bounds: {
    ...raftBounds,
    servers: { ...raftBounds.servers, about: "servers; every client has one that stands for it" },
  },
  cluster(bounds, clients) {
    const { servers, terms, entries } = bounds as unknown as RaftBounds;
    if (clients > servers) {
      throw new BoundsError(
        `raft: every client has a server of its own, and ${clients} clients are more than ${servers} servers`,
      );
    }
    return raftCluster({ servers, terms, entries }, clients);
  },
};

function raftCluster(bounds: RaftBounds, clients: number): Cluster<RaftState> {
  const { state, actions, properties } = raft("raft", "Raft").former!().system({ ...bounds });
  const { startElection, electionTimesOut, becomeLeader, invoke, ...network } = actions as {
    readonly [name: string]: Action<RaftState>;
  };
  const { view, specification } = properties!["refines-ado"] as Refines<RaftState, AdoView>;
  const step = (action: Action<RaftState> | undefined, s: RaftState, at: number): void => {
    if (action!.body(s, { at } as never) === false) throw new Error("raft refuses a step of a client");
  };
  return {
    state,
    // A single client has no rival to step down for.
    network: { ...network, stepDown: { ...network.stepDown!, mayBeAbsent: clients === 1 } },
    rounds: (s, client) => (s.servers[client]!.term < bounds.terms ? [s.servers[client]!.term + 1] : []),
    lacks: () => "terms",
    supply: { bound: "terms" },
    startElection(s, client) {
      forget(s.servers[client]!); // it may lead already
      step(startElection, s, client);
    },
    isCandidate: (s, client) => s.servers[client]!.role === "candidate",
    elections: { becomeLeader: { ...becomeLeader!, winner: ({ at }: { at: number }) => at } },
    loseElection: (s, client) => forget(s.servers[client]!),
    leadership(s, client) {
      const { role, term, log } = s.servers[client]!;
      if (role !== "leader") return undefined;
      const { invoked, committed } = s.rounds[term]!;
      return {
        round: term,
        log: namesIn(log),
        appended: invoked,
        most: Math.min(bounds.entries, invoked + FORMER_LONGEST - log.length),
        committed,
        nameOf: (index) => methodName(term, index),
      };
    },
    append: (s, client) => step(invoke, s, client),
    committed: (s) => persist(view(s).rounds) as string[],
    tree: (s) => specification.tree!(view(s)),
    crash: (s, client) => forget(s.servers[client]!),
  };
}
