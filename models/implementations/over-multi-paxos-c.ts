/**
 * The servers as the world of a program: every client has one beside it, which proposes for it; the others only accept. A pull is an
 * election, and a push asks the leader to append.
 */

import { type Action, type AdoImplementation, BoundsError, type Cluster } from "../../src/index.ts";
import { committedLog, type Log, multiPaxosSystem } from "./multi-paxos-system.ts";

/** What a program needs of a state. */
interface Servers {
  readonly nodes: readonly {
    readonly promised: number;
    readonly log: Log;
    readonly role: "FOLLOWER" | "CANDIDATE" | "LEADER";
    readonly votes: readonly number[];
    readonly committed: number;
  }[];
  readonly network: Parameters<typeof committedLog>[0];
  readonly trap: string;
}

interface Promised {
  readonly message: { readonly ballot: number; readonly to: number; readonly from: number };
}

export const overMultiPaxosC: AdoImplementation = {
  name: "multi-paxos-c",
  bounds: {
    nodes: { default: 2, min: 2, max: 5, about: "servers, each an acceptor; every client has one" },
    ballots: { default: 2, min: 1, max: 6, about: "ballots, dealt out to the servers in turn" },
    entries: { default: 1, min: 1, max: 3, about: "methods that one leader appends" },
  },
  cluster(bounds, clients) {
    const { nodes, ballots, entries } = bounds as { nodes: number; ballots: number; entries: number };
    if (clients > nodes)
      throw new BoundsError(
        `multi-paxos-c: every client has a server of its own, and ${clients} clients are more than ${nodes} servers`,
      );
    return clusterOf({ nodes, ballots, entries }, clients);
  },
};

function clusterOf(
  { nodes, ballots, entries }: { nodes: number; ballots: number; entries: number },
  clients: number,
): Cluster<Servers> {
  const requests = ballots * entries;
  const { state, actions, faults } = multiPaxosSystem({
    nodes,
    ballots,
    clients,
    requests,
    capacity: requests + ballots - 1,
  });
  const { on_promise, on_prepare, on_accept, on_accepted, on_election_timeout, on_request } =
    actions as unknown as { readonly [name: string]: Action<Servers> };
  const restart = (faults as unknown as { readonly crash: Action<Servers> }).crash;

  /** What the code does that it must not shows in no property of a program. */
  const trapless = <A extends Action<Servers>>(
    action: A | undefined,
    isNow = (_: Servers, __: object) => true,
  ) => ({
    ...action!,
    body: (s: Servers, choice: object) => {
      if (!isNow(s, choice)) return false;
      const changed = action!.body(s, choice as never);
      if (s.trap !== "") throw new Error(`multi-paxos-c: ${s.trap}`);
      return changed;
    },
  });
  const step = (action: Action<Servers> | undefined, s: Servers, choice: object): void =>
    void trapless(action).body(s, choice);
  const crash = (s: Servers, at: number): void => step(restart, s, { point: { at } });

  const wins = (s: Servers, choice: object): boolean => {
    const { ballot, to, from } = (choice as Promised).message;
    const { role, promised, votes } = s.nodes[to]!;
    const others = votes.filter((voter) => voter !== from);
    return role === "CANDIDATE" && promised === ballot && 2 * (others.length + 1) > nodes;
  };
  return {
    state: state as unknown as Cluster<Servers>["state"],
    network: {
      on_prepare: trapless(on_prepare),
      // One of up to three servers has won with the first promise.
      ...(nodes > 3 && { on_promise: trapless(on_promise, (s, choice) => !wins(s, choice)) }),
      on_accept: trapless(on_accept),
      on_accepted: trapless(on_accepted),
    },
    rounds(s, client) {
      const { promised } = s.nodes[client]!;
      const next = promised + 1 + ((client + nodes - (promised % nodes)) % nodes);
      return next > ballots ? [] : [next];
    },
    lacks: () => "ballots",
    supply: { bound: "ballots", ownerOf: (ballot) => (ballot - 1) % nodes },
    startElection(s, client) {
      if (s.nodes[client]!.role === "LEADER") crash(s, client);
      step(on_election_timeout, s, { at: client });
    },
    isCandidate: (s, client) => s.nodes[client]!.role === "CANDIDATE",
    elections: { wins: { ...trapless(on_promise, wins), winner: ({ message }: Promised) => message.to } },
    loseElection: crash,
    leadership(s, client) {
      const { role, promised, log, committed } = s.nodes[client]!;
      if (role !== "LEADER") return undefined;
      const own = (log: Log) =>
        log.filter(({ ballot, request }) => ballot === promised && request > 0).length;
      return {
        round: promised,
        log: namesOf(log),
        appended: own(log),
        most: entries,
        committed: own(log.slice(0, committed)),
        nameOf: (index) => `m${promised}.${index}`,
      };
    },
    append(s, client) {
      const request =
        1 + s.nodes[client]!.log.filter((entry) => entry.request > 0 && entry.client === client).length;
      step(on_request, s, { message: { type: "request", client, request, command: 0 }, at: client });
    },
    committed: (s) => namesOf(committedLog(s.network, nodes, ballots)),
    crash,
  };
}

/** The names of the methods in a log: each is known by its ballot, and by how many that leader had appended. */
function namesOf(log: Log): string[] {
  const counts = new Map<number, number>();
  return log.flatMap(({ ballot, request }) => {
    if (request === 0) return [];
    counts.set(ballot, (counts.get(ballot) ?? 0) + 1);
    return `m${ballot}.${counts.get(ballot)}`;
  });
}
