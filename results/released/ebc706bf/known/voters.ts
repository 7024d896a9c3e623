import { defineNode, javascript, nodeModel } from "muchado/nodes";

/** It has two bugs: a voter votes for everyone who asks, and a second vote makes a leader throw. */
export const node = defineNode({
  start: () => ({ leads: false }),
  receive(voter, message: "ask" | "vote", from, env) {
    if (message === "ask") return env.send(from, "vote");
    if (voter.leads) throw new Error("a leader got a vote");
    voter.leads = true;
  },
  timers: { election: (_, env) => env.peers.forEach((peer) => env.send(peer, "ask")) },
  observe: ({ leads }) => ({ term: 1, leads }),
});

export default nodeModel({
  name: "voters",
  about: "nodes that vote for one of them",
  host: javascript(import.meta.url),
  nodes: 2,
  timers: { election: 2 },
});
