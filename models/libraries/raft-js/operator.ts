/** What an operator asks of a leader. Nodes are chosen by their distance from the leader, which keeps the model symmetric. */

import { everyoneOf, union } from "./members.ts";
import type { Raft } from "./raft.ts";

/** The members as a node sees them. Each list of other nodes begins with the next one after it. */
function viewOf({ server }: Raft, nodes: number) {
  const { id } = server.options;
  const { members } = server.log;
  const others = Array.from({ length: nodes - 1 }, (_, i) => (id + 1 + i) % nodes);
  return {
    id,
    ...members,
    otherVoters: others.filter((node) => members.voters.includes(node)),
    nonVoters: others.filter((node) => !members.voters.includes(node)),
    outsiders: others.filter((node) => !everyoneOf(members).includes(node)),
  };
}

const without = (nodes: readonly number[], node: number): number[] => nodes.filter((one) => one !== node);

/** Each does nothing if there is no node that it could apply to. */
export const operations = {
  addLearner(raft: Raft, nodes: number): void {
    const { voters, learners, outsiders } = viewOf(raft, nodes);
    if (outsiders.length > 0) raft.change({ voters, learners: union(learners, outsiders.slice(0, 1)) });
  },

  /** Promotes a learner, or adds a node from outside. */
  addVoter(raft: Raft, nodes: number): void {
    const { voters, learners, nonVoters } = viewOf(raft, nodes);
    const [node] = nonVoters;
    if (node !== undefined) raft.change({ voters: union(voters, [node]), learners: without(learners, node) });
  },

  removeVoter(raft: Raft, nodes: number): void {
    const { voters, learners, otherVoters } = viewOf(raft, nodes);
    const [node] = otherVoters;
    if (node !== undefined && voters.length > 1) raft.change({ voters: without(voters, node), learners });
  },

  removeLeader(raft: Raft, nodes: number): void {
    const { id, voters, learners, otherVoters } = viewOf(raft, nodes);
    if (otherVoters.length > 0 && voters.includes(id)) raft.change({ voters: without(voters, id), learners });
  },

  /** Replaces the voters with all other nodes, or with the leader alone if all nodes vote. */
  replaceVoters(raft: Raft, nodes: number): void {
    const { id, nonVoters } = viewOf(raft, nodes);
    if (nodes > 1) raft.change({ voters: nonVoters.length > 0 ? union(nonVoters) : [id], learners: [] });
  },

  transfer(raft: Raft, nodes: number): void {
    const [node] = viewOf(raft, nodes).otherVoters;
    if (node !== undefined) raft.transfer(node);
  },
};
