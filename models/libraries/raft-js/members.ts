/** Configurations and their quorums (Ongaro's thesis, chapter 4). */

export interface Members {
  readonly voters: readonly number[];
  /** The voters before a joint change, while that lasts. */
  readonly outgoing: readonly number[];
  /** They get the log, and count for nothing. */
  readonly learners: readonly number[];
}

/** The nodes of these lists, each once and in order. */
export const union = (...lists: (readonly number[])[]): number[] =>
  [...new Set(lists.flat())].sort((a, b) => a - b);

export const votersOf = ({ voters, outgoing }: Members): number[] => union(voters, outgoing);

export const everyoneOf = ({ voters, outgoing, learners }: Members): number[] =>
  union(voters, outgoing, learners);

export const isJoint = ({ outgoing }: Members): boolean => outgoing.length > 0;

export const isMajority = (nodes: readonly number[], of: readonly number[]): boolean =>
  2 * of.filter((node) => nodes.includes(node)).length > of.length;

export function isQuorum(nodes: readonly number[], members: Members): boolean {
  return isMajority(nodes, members.voters) && (!isJoint(members) || isMajority(nodes, members.outgoing));
}

/** How many nodes are in just one of the lists. */
export const distance = (a: readonly number[], b: readonly number[]): number =>
  2 * union(a, b).length - a.length - b.length;
