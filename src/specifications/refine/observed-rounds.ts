/**
 * Derives pulls, invokes and pushes from logs. A leader's term is a round. The round adopts the entries of earlier terms in the
 * leader's log, and the others are its methods. A commit pushes an entry in the round that appended it. If the ADO refuses a step,
 * the rounds stay as they were.
 */

import { isSameJsonValue } from "../../modelling/schema/plain/same.ts";
import {
  type AdoR,
  apply,
  best,
  comparePositions,
  findAdoRound,
  isPositionInAdoTree,
  type Position,
  positionsFromRoot,
  type Round,
  roundOwnerText,
} from "../ado/ado-r.ts";
import type { Entry } from "./observation.ts";
import { methodOfEntry, NO_OP, type Observed, showEntries, withPropertyViolation } from "./observed.ts";
import { type RoundTree, whyCommitIsRefused, whyLeaderIsRefused } from "./observed-reasons.ts";
import { matchAdoStep } from "./refines-ado.ts";

/** A node with its whole log. */
export interface NodeWithLog {
  readonly node: number;
  readonly term: number;
  readonly log: readonly Entry[];
  /** Whether a leader's quorum accepts the adopted entries anew, as in Paxos. They can then be pushed in the leader's round. */
  readonly reaccepts: boolean;
  /** Whether all nodes hold the entries that are committed after this step. */
  readonly isHeldByAll: boolean;
}

export const NOT_IN_ADO_TREE_MESSAGE = "no valid leader had these entries (they are not in the ADO's tree)";

/** Pulls the round of a leader, and invokes the entries that it has appended. */
export function observeLeader(before: Observed, leader: NodeWithLog): Observed {
  const { node: owner, term, log } = leader;
  const adopted = log.slice(0, log.findLastIndex((entry) => entry.term !== term) + 1);
  const was = findAdoRound(before.rounds, term);
  const isKnown = was !== undefined && isBranchUpTo(before.rounds, was.parent, adopted);
  const round: Round = {
    round: term,
    owner,
    parent: isKnown ? was.parent : parentOf(before.rounds, adopted, leader),
    methods: log.slice(adopted.length).map(methodOfEntry),
    committed: was?.committed ?? -1,
  };
  const rounds = [...before.rounds.filter((other) => other !== was), round].sort((a, b) => a.round - b.round);
  const what = `${roundOwnerText(owner)} leads term ${term} with the log ${showEntries(log)}`;
  const advanced =
    objectToMissingCommits(before, log, what) ??
    advanceObservedRounds(before, rounds, (tree) => `${what}, but ${whyLeaderIsRefused(tree, round, log)}`);
  // The ADO sees only where the adopted entries end, and not what they are.
  const isInvented = !isKnown && advanced.rounds === rounds && !isLogInRoundTree(rounds, log);
  const after = isInvented
    ? withPropertyViolation(before, "refines-ado", `${what}, but ${NOT_IN_ADO_TREE_MESSAGE}`)
    : advanced;
  return observeTermLeader(before, after, leader);
}

/** Objects to the second leader of a term, and remembers the first one even if the ADO has no round for it. */
export function observeTermLeader(
  before: Observed,
  after: Observed,
  { node: owner, term }: Pick<NodeWithLog, "node" | "term">,
): Observed {
  const first = findAdoRound(before.rounds, term) ?? before.strays.find((stray) => stray.round === term);
  if (first === undefined)
    return findAdoRound(after.rounds, term)
      ? after
      : { ...after, strays: [...after.strays, { round: term, owner }] };
  const both = `${roundOwnerText(first.owner)} and ${roundOwnerText(owner)} both lead term ${term}`;
  return first.owner === owner ? after : withPropertyViolation(after, "one-leader", both);
}

/**
 * The position that a new leader adopts, which is where its adopted entries end. If leaders have such entries accepted anew, it is
 * the start of the latest earlier round that adopted exactly these entries, if there is one.
 */
function parentOf(rounds: AdoR, adopted: readonly Entry[], { term, reaccepts }: NodeWithLog): Position {
  const latest =
    reaccepts &&
    rounds.findLast(({ round, parent }) => round < term && isBranchUpTo(rounds, parent, adopted));
  return latest ? { round: latest.round, index: 0 } : endOf(adopted);
}

/**
 * Pushes the first `count` entries of a node's log, unless they are committed already. Entries that all nodes hold may be
 * committed although a later round has passed them over (Ongaro & Ousterhout 2014, section 5.4.2). The ADO has no step for that,
 * so they wait for the next push, and all leaders and commits must have them from now on.
 */
export function observePush(before: Observed, holder: NodeWithLog, count: number): Observed {
  const { node, term, log, reaccepts, isHeldByAll } = holder;
  const { rounds, heldByAll = 0 } = before;
  const committed = log.slice(0, count);
  const end = endOf(committed);
  const isWithin = (last: Position): boolean =>
    positionsFromRoot(rounds, last).some((at) => comparePositions(at, end) === 0);
  if (committed.length === 0 || isWithin(best(rounds))) return before;
  const what = `${roundOwnerText(node)} commits ${showEntries(committed)}`;
  if (!isLogInRoundTree(rounds, committed))
    return withPropertyViolation(before, "refines-ado", `${what}, but ${NOT_IN_ADO_TREE_MESSAGE}`);
  if (count <= heldByAll && startsWith(before.committed, committed)) return before;
  const lacking = objectToMissingCommits(before, committed, what);
  if (lacking !== undefined) return lacking;
  const adopter = reaccepts && rounds.findLast(({ round, parent }) => round <= term && isWithin(parent));
  const at = adopter ? { round: adopter.round, index: 0 } : end;
  if (at.index <= findAdoRound(rounds, at.round)!.committed) return before;
  const after = advanceObservedRounds(
    before,
    apply(rounds, { kind: "push", ...at }),
    (tree) => `${what}, but ${whyCommitIsRefused(tree, at, committed)}`,
  );
  const isExcused = after.rounds === rounds && isHeldByAll && startsWith(committed, before.committed);
  return isExcused ? { ...before, heldByAll: committed.length } : after;
}

/** An objection if a log lacks entries that were committed without a push; else `undefined`. */
function objectToMissingCommits(before: Observed, log: readonly Entry[], what: string): Observed | undefined {
  const held = before.committed.slice(0, before.heldByAll ?? 0);
  if (startsWith(log, held)) return undefined;
  return withPropertyViolation(
    before,
    "refines-ado",
    `${what}, but ${showEntries(held)} was committed on all nodes`,
  );
}

const startsWith = (log: readonly Entry[], first: readonly Entry[]): boolean =>
  isSameJsonValue(log.slice(0, first.length), first);

/** Moves the observer to `rounds` if the ADO allows that step. Otherwise it objects in Raft's words, followed by the ADO's formula. */
export function advanceObservedRounds(
  before: Observed,
  rounds: AdoR,
  inWords: (tree: RoundTree) => string,
): Observed {
  const step = matchAdoStep(before.rounds, rounds);
  if (!("why" in step)) return { ...before, rounds };
  const sentence = inWords({ rounds: before.rounds, logTo: (end) => logEntriesUpTo(before.rounds, end) });
  return withPropertyViolation(before, "refines-ado", `${sentence} (${step.why})`);
}

/** Whether a log is a path from the root of the ADO's tree. */
export const isLogInRoundTree = (rounds: AdoR, log: readonly Entry[]): boolean =>
  isBranchUpTo(rounds, endOf(log), log);

/** Whether the branch up to a position is this log. */
function isBranchUpTo(rounds: AdoR, end: Position, log: readonly Entry[]): boolean {
  const named = (entries: readonly Entry[]) => entries.map((entry) => [entry.term, methodOfEntry(entry)]);
  return isPositionInAdoTree(rounds, end) && isSameJsonValue(named(logEntriesUpTo(rounds, end)), named(log));
}

/** Where a log ends in the tree. */
function endOf(log: readonly Entry[]): Position {
  const round = log.at(-1)?.term ?? 0;
  return { round, index: log.filter(({ term }) => term === round).length };
}

export function logEntriesUpTo(rounds: AdoR, end: Position): Entry[] {
  return positionsFromRoot(rounds, end).map(({ round, index }) => {
    const method = findAdoRound(rounds, round)!.methods[index - 1]!;
    return { term: round, value: method === NO_OP ? null : method };
  });
}
