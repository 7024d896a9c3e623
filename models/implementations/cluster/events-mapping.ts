/**
 * What the events of the servers are to the model `multi-paxos`:
 * `muchado validate data/n?.events.jsonl --target multi-paxos --mapping models/implementations/cluster/events-mapping.ts --skew 1`.
 * The model counts the methods of each ballot, and the servers the places of the whole log.
 */

import type { Mapping } from "../../../src/index.ts";

export default {
  node: ({ node }) => node,
  time: ({ time }) => time * 1000,
  bounds: ({ ballot, slot }) => ({ ballots: Math.max(1, ballot), entries: Math.max(1, slot) }),
  // A server logs an election before anybody can learn of it. Else each ballot of the whole log could begin unseen, anywhere.
  logged: ["startElection"],
  event({ action, node, ballot, slot }) {
    const at = Number(node.slice(1)) - 1;
    switch (action) {
      case "startElection":
        return { action, with: { ballot } };
      case "promise":
        return { action, with: { message: { ballot }, at } };
      case "becomeLeader":
      case "invoke":
        return { action, with: { ballot }, after: ({ nodes }) => nodes[at].held.length === slot };
      case "accept": {
        const isIt = (message: { ballot: number; data: readonly string[] }): boolean =>
          message.ballot === ballot && message.data.length === slot;
        return { action, with: { message: isIt, at } };
      }
      case "commit":
        return {
          action: "answer",
          with: { ballot },
          // The leader stores a method as it invokes it, which is a step of its own in the model.
          after: ({ nodes, rounds }) =>
            nodes[at].accepted.data.length >= slot &&
            nodes[at].held.length - rounds[ballot].invoked + rounds[ballot].committed >= slot,
        };
      default:
        return null; // a server that begins again has lost nothing that the model needs to know of
    }
  },
} satisfies Mapping;
