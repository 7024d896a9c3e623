import {
  array,
  messages,
  model,
  node,
  oneOf,
  option,
  range,
  received,
  type State,
  set,
  system,
} from "../../../src/index.ts";

export default model({
  name: "raft-vote-sets",
  about: "Raft's election with sets of votes",
  theorem: "each term has at most one leader",
  bounds: {
    servers: { default: 3, min: 1, max: 5, about: "servers" },
    terms: { default: 2, min: 1, max: 4, about: "terms" },
  },
  system({ servers, terms }) {
    const server = node(servers, "s");
    const term = range(0, terms);
    const net = messages({
      requestVote: { term, from: server },
      voteGranted: { term, to: server, from: server },
    });
    const state = {
      currentTerm: array(server, term),
      role: array(server, oneOf("follower", "candidate", "leader")),
      votedFor: array(server, option(server)),
      votesGranted: array(server, set(server)),
      net,
    };
    const isQuorum = (size: number) => size > servers / 2;
    function reset(s: State<typeof state>, i: number, role: "follower" | "candidate") {
      s.role[i] = role;
      s.votesGranted[i]!.clear();
    }
    return system(state, ({ action, fault, always }) => ({
      actions: {
        timeout: action({ i: server }, (s, { i }) => {
          if (s.role[i]! === "leader" || s.currentTerm[i]! >= terms) return false;
          reset(s, i, "candidate");
          s.currentTerm[i]!++;
          s.votedFor[i] = i;
          s.votesGranted[i]!.add(i);
          s.net.requestVote.send({ term: s.currentTerm[i]!, from: i });
        }),
        handleRequest: action({ i: server, m: received(net, "requestVote") }, (s, { i, m }) => {
          if (m.from === i || m.term < s.currentTerm[i]!) return false;
          if (m.term > s.currentTerm[i]!) {
            reset(s, i, "follower");
            s.currentTerm[i] = m.term;
            s.votedFor[i] = null;
          }
          if (s.votedFor[i]! === null || s.votedFor[i]! === m.from) {
            s.votedFor[i] = m.from;
            s.net.voteGranted.send({ term: m.term, to: m.from, from: i });
          }
        }),
        handleVote: action({ m: received(net, "voteGranted") }, (s, { m }) => {
          if (s.role[m.to]! !== "candidate" || s.currentTerm[m.to]! !== m.term) return false;
          s.votesGranted[m.to]!.add(m.from);
        }),
        becomeLeader: action({ i: server }, (s, { i }) => {
          if (s.role[i]! !== "candidate" || !isQuorum(s.votesGranted[i]!.size)) return false;
          s.role[i] = "leader";
        }),
      },
      faults: {
        restart: fault({ i: server }, (s, { i }) => {
          if (s.role[i]! === "follower") return false;
          reset(s, i, "follower");
        }),
      },
      properties: {
        oneLeader: always((s) => {
          for (let i = 0; i < servers; i++)
            for (let j = 0; j < i; j++)
              if (
                s.role[i]! === "leader" &&
                s.role[j]! === "leader" &&
                s.currentTerm[i]! === s.currentTerm[j]!
              )
                return "two leaders";
          return true;
        }),
      },
    }));
  },
});
