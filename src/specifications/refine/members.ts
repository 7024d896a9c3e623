/** The members of a cluster as one node sees them, and their quorums. */

import { roundOwnerText } from "../ado/ado-r.ts";

/** The configuration on which a node acts. Nodes are numbered from 0. */
export interface Members {
  /** Empty at a node that is outside the cluster and knows no member. */
  readonly voters: readonly number[];
  /** In a joint configuration, the earlier voters. A quorum is then one of both sets. */
  readonly outgoing?: readonly number[];
  /** The members that get the log and have no vote. */
  readonly learners?: readonly number[];
}

/** The members in an observation. A field `members` without `voters` means something else to the harness, and is ignored. */
export function observedMembershipOf({ members }: { readonly members?: unknown }): Members | undefined {
  const isOurs = typeof members === "object" && members !== null && "voters" in members;
  return isOurs ? (members as Members) : undefined;
}

export const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;

export const votersOf = ({ voters, outgoing = [] }: Members): number[] => [
  ...new Set([...voters, ...outgoing]),
];

/**
 * Whether the nodes for which `has` is true include a quorum of the configuration.
 * @param sizeOf gives the size of a quorum for a number of voters
 */
export function isQuorum(
  { voters, outgoing }: Members,
  has: (node: number) => boolean,
  sizeOf: (voters: number) => number = majorityOf,
): boolean {
  const isQuorumOf = (some: readonly number[]): boolean => some.filter(has).length >= sizeOf(some.length);
  return voters.length > 0 && isQuorumOf(voters) && (outgoing === undefined || isQuorumOf(outgoing));
}

/**
 * Given the size of a commit quorum for each number of voters, gives the larger of that size and the size of an election quorum,
 * which must intersect every commit quorum.
 */
export const largerQuorumSize =
  (quorum: (voters: number) => number) =>
  (voters: number): number =>
    Math.max(quorum(voters), voters + 1 - quorum(voters));

/** Whether every quorum of one configuration shares a node with every quorum of another. */
export function quorumsOverlap(one: Members, other: Members, sizeOf: (voters: number) => number): boolean {
  const shared = votersOf(one).filter((node) => votersOf(other).includes(node));
  for (let chosen = 0; chosen < 2 ** shared.length; chosen++) {
    const mayJoin = (side: number) => (node: number) =>
      !shared.includes(node) || ((chosen >> shared.indexOf(node)) & 1) === side;
    if (isQuorum(one, mayJoin(0), sizeOf) && isQuorum(other, mayJoin(1), sizeOf)) return false;
  }
  return true;
}

/** `{n1, n2} joint with {n1, n3}, learners {n4}` */
export function showMembership({ voters, outgoing, learners }: Members): string {
  const show = (nodes: readonly number[]): string => `{${nodes.map(roundOwnerText).join(", ")}}`;
  return `${show(voters)}${outgoing ? ` joint with ${show(outgoing)}` : ""}${learners ? `, learners ${show(learners)}` : ""}`;
}
