import {
  array,
  bags,
  model,
  node,
  oneOf,
  option,
  range,
  received,
  record,
  type State,
  system,
} from "../../../src/index.ts";

export default model({
  name: "raft-vote-counters",
  about: "Raft's election with a counter of votes, over a network that does not repeat messages",
  theorem: "each term has at most one leader",
  bounds: {
    servers: { default: 3, min: 1, max: 5, about: "servers" },
    terms: { default: 2, min: 1, max: 4, about: "terms" },
  },
  system({ servers, terms }) {
    const server = node(servers, "s");
    const term = range(0, terms);
    const net = bags({ vote: { to: server, term } }, servers * terms);
    const state = {
      nodes: array(
        server,
        record({
          term,
          role: oneOf("follower", "candidate", "leader"),
          votedFor: option(server),
          votes: range(0, servers),
        }),
      ),
      net,
    };
    type Node = State<typeof state>["nodes"][number];
    const stepDown = (n: Node) => {
      n.role = "follower";
      n.votes = 0;
    };
    return system(state, ({ action, fault, always }) => ({
      actions: {
        timeout: action({ at: server }, (s, { at }) => {
          const n = s.nodes[at]!;
          if (n.role === "leader" || n.term === terms) return false;
          n.term++;
          n.role = "candidate";
          n.votedFor = at;
          n.votes = 1;
        }),
        // The request is delivered at once; only the answer travels.
        grant: action({ voter: server, candidate: server }, (s, { voter, candidate }) => {
          const v = s.nodes[voter]!;
          const c = s.nodes[candidate]!;
          if (c.role !== "candidate" || c.term < v.term) return false;
          if (c.term === v.term && v.votedFor !== null) return false;
          stepDown(v);
          v.term = c.term;
          v.votedFor = candidate;
          s.net.vote.send({ to: candidate, term: c.term });
        }),
        count: action({ m: received(net, "vote") }, (s, { m }) => {
          s.net.vote.take(m);
          const n = s.nodes[m.to]!;
          if (n.role === "candidate" && n.term === m.term && n.votes < servers) n.votes++;
        }),
        win: action({ at: server }, (s, { at }) => {
          const n = s.nodes[at]!;
          if (n.role !== "candidate" || 2 * n.votes <= servers) return false;
          n.role = "leader";
        }),
      },
      faults: {
        restart: fault({ at: server }, (s, { at }) => {
          if (s.nodes[at]!.role === "follower") return false;
          stepDown(s.nodes[at]!);
        }),
      },
      properties: {
        electionSafety: always((s) =>
          s.nodes.every((a, i) =>
            s.nodes.every(
              (b, j) => i === j || a.role !== "leader" || b.role !== "leader" || a.term !== b.term,
            ),
          ),
        ),
      },
    }));
  },
});
