/** For tests: a cluster of servers that decides as Multi-Paxos does, loses messages and leaders, and logs what it does. */

import type { LoggedEvent } from "./log.ts";
import type { Mapping } from "./mapping.ts";

export interface ServerEvent {
  readonly time: number;
  readonly node: string;
  readonly action: string;
  readonly ballot: number;
  readonly index?: number;
}

interface Server {
  promised: number;
  accepted: readonly [ballot: number, index: number];
  tried: number;
  role: "follower" | "candidate" | "leader";
  votes: Set<number>;
  invoked: number;
}

type Letter = { readonly to: number; readonly ballot: number } & (
  | { readonly kind: "prepare" }
  | { readonly kind: "promise"; readonly by: number }
  | { readonly kind: "accept"; readonly index: number }
);

/** The events of three servers; every twentieth message is lost, and one event in `elections` is an election. */
export function* serverEvents(seed: number, elections: number): Generator<ServerEvent, never> {
  let state = seed;
  const random = (below: number): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state % below;
  };
  const servers = Array.from(
    { length: 3 },
    (): Server => ({
      promised: 0,
      accepted: [0, 0],
      tried: 0,
      role: "follower",
      votes: new Set(),
      invoked: 0,
    }),
  );
  const post: Letter[] = [];
  let time = 0;
  const event = (at: number, action: string, ballot: number, index?: number): ServerEvent => {
    time += 1 + random(3);
    return { time, node: `n${at + 1}`, action, ballot, ...(index !== undefined && { index }) };
  };
  const send = (letter: Letter): void => {
    if (random(20) > 0) post.push(letter);
  };
  for (;;) {
    const latest = Math.max(...servers.flatMap(({ promised, tried }) => [promised, tried]));
    const leader = servers.findIndex(({ role, tried }) => role === "leader" && tried === latest);
    if (leader < 0 ? post.length === 0 : random(elections) === 0) {
      const ballot = latest + 1;
      const at = latest % 3;
      Object.assign(servers[at]!, { tried: ballot, role: "candidate", votes: new Set(), invoked: 0 });
      yield event(at, "startElection", ballot);
      for (const to of servers.keys()) send({ kind: "prepare", to, ballot });
    } else if (leader >= 0 && (post.length === 0 || (post.length < 4 && random(2) === 0))) {
      const index = ++servers[leader]!.invoked;
      yield event(leader, "invoke", latest, index);
      for (const to of servers.keys()) send({ kind: "accept", to, ballot: latest, index });
    } else {
      const [letter] = post.splice(random(Math.min(3, post.length)), 1) as [Letter];
      const { to, ballot } = letter;
      const server = servers[to]!;
      if (letter.kind === "prepare" && ballot > server.promised) {
        server.promised = ballot;
        yield event(to, "promise", ballot);
        send({ kind: "promise", to: (ballot - 1) % 3, ballot, by: to });
      } else if (letter.kind === "promise" && server.tried === ballot && server.role === "candidate") {
        if (server.votes.add(letter.by).size < 2) continue;
        server.role = "leader";
        yield event(to, "becomeLeader", ballot);
      } else if (letter.kind === "accept" && ballot >= server.promised) {
        const [last, index] = server.accepted;
        if (ballot < last || (ballot === last && letter.index <= index)) continue;
        Object.assign(server, { promised: ballot, accepted: [ballot, letter.index] });
        yield event(to, "accept", ballot, letter.index);
      }
    }
  }
}

/** Some events as a log. */
export const logOf = (events: readonly unknown[]): LoggedEvent[] =>
  events.map((value, i) => ({ value, place: `log:${i + 1}` }));

/** What the events are to the model of Multi-Paxos. */
export const serverMapping: Mapping = {
  node: ({ node }) => node,
  time: ({ time }) => time,
  bounds: ({ ballot, index = 1 }) => ({ ballots: ballot, entries: index }),
  event({ node, action, ballot, index }) {
    const at = Number(node.slice(1)) - 1;
    if (action === "promise") return { action, with: { message: { ballot }, at } };
    if (action === "accept") return { action, with: { message: { ballot, index }, at } };
    if (action === "invoke")
      return { action, with: { ballot }, after: (s) => s.rounds[ballot].invoked === index };
    return { action, with: { ballot } };
  },
};
