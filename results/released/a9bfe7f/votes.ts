import { array, bags, model, node, oneOf, received, record, set, system } from "muchado";

export default model({
  name: "election",
  about: "one candidate collects votes",
  bounds: { nodes: { default: 4, min: 2, max: 9, about: "nodes" } },
  system({ nodes }) {
    const id = node(nodes);
    const state = {
      nodes: array(id, record({ role: oneOf("follower", "candidate", "leader"), votes: set(id) })),
      voted: set(id),
      post: bags({ vote: { to: id, from: id } }, nodes),
    };
    return system(state, ({ action, always }) => ({
      actions: {
        stand: action({ at: id }, (s, { at }) => {
          if (s.nodes.some(({ role }) => role !== "follower")) return false;
          s.nodes[at].role = "candidate";
        }),
        vote: action({ from: id, to: id }, (s, { from, to }) => {
          if (s.voted.has(from) || s.nodes[to].role === "follower") return false;
          s.voted.add(from);
          s.post.vote.send({ to, from });
        }),
        count: action({ vote: received(state.post, "vote") }, (s, { vote }) => {
          const self = s.nodes[vote.to];
          s.post.vote.take(vote);
          if (self.role !== "candidate") return;
          self.votes.add(vote.from);
          if (self.votes.size * 2 > nodes) self.role = "leader";
        }),
      },
      properties: { single: always((s) => s.nodes.filter(({ role }) => role === "leader").length <= 1) },
    }));
  },
});
