/**
 * Derives the ADO from the nodes of a Paxos library, whose entries do not say who first proposed them. A ballot is a round, and the
 * observer picks the positions. A leader adopts the latest position of an earlier round whose values begin its log, and invokes the
 * rest. A commit is a push in the latest round that has its values and may push them.
 *
 * Any choice is sound, since the ADO judges each step. These choices also refuse no correct Paxos, which ensures that values chosen
 * in a ballot are in the log of every leader of a higher one. So each such leader adopts a position at or after those values, and a
 * push in that ballot or a later one is allowed.
 *
 * One commit has no step in the ADO: that of only a part of what a round has adopted. Classic Multi-Paxos accepts adopted slots
 * one by one, and may still lose the others. Such entries wait for the next push, and every later round must have them.
 */

import { isSameJsonValue } from "../../modelling/schema/plain/same.ts";
import {
  type AdoR,
  adoMethodText,
  apply,
  branch,
  findAdoRound,
  type Position,
  type Round,
  roundOwnerText,
} from "../ado/ado-r.ts";
import { countProposedSlots, NO_TERM, paxosEntry } from "./ballot-report.ts";
import { committedCount, type Entry, type Observation } from "./observation.ts";
import { methodOfEntry, NO_OP, type Observed, showEntries, withPropertyViolation } from "./observed.ts";
import {
  checkLearnerAgreement,
  observeAppliedEntries,
  observeCommitted,
  recordCommitViolation,
} from "./observed-commits.ts";
import { type RoundTree, whyCommitIsRefused, whyLeaderIsRefused } from "./observed-reasons.ts";
import { advanceObservedRounds, NOT_IN_ADO_TREE_MESSAGE, observeTermLeader } from "./observed-rounds.ts";

/** A node with its whole log. */
interface Acceptor {
  readonly node: number;
  readonly term: number;
  readonly log: readonly Entry[];
  /** The ballot of the log, or of each of its entries. It is 0 for an entry that is decided. */
  readonly acceptedIn: number | readonly number[];
}

/** A node that leads a term. */
interface Proposer {
  readonly node: number;
  readonly term: number;
  /** Its values from the first slot on. */
  readonly proposals: readonly Entry[];
  /** Whether a slot shows the decided value, which need not be the one that the node has proposed. */
  readonly isLearnt: (slot: number) => boolean;
}

/** The observer after it has seen one node whose observation comes from a `PaxosReport`. */
export function observePaxosNode(before: Observed, node: number, seen: Observation): Observed {
  const { term = 0, compacted = 0, acceptedIn = 0, proposedIn, proposedLog } = seen;
  const led = proposedIn ?? (seen.leads ? term : undefined);
  const who = roundOwnerText(node);
  // A leader can commit and compact in one step.
  const known = compacted > before.committed.length ? logOf(before.rounds, led ?? term) : before.committed;
  if (compacted > known.length) {
    const why = `${who} has compacted ${compacted} entries, which no node has committed`;
    const refused = withPropertyViolation(recordCommitViolation(before, why), "log-match", why);
    return led === undefined ? refused : observeTermLeader(before, refused, { node, term: led });
  }
  const snapshot = known.slice(0, compacted);
  const log = [...snapshot, ...(seen.log ?? [])];
  const ballots = typeof acceptedIn === "number" ? acceptedIn : [...Array(compacted).fill(0), ...acceptedIn];
  const acceptor = { node, term, log, acceptedIn: ballots };
  const count = committedCount(seen);
  const held = log.slice(0, count).filter((entry) => entry.term === NO_TERM);
  const own = proposedLog?.map((value) => paxosEntry(value));
  const proposals = [...snapshot, ...(own ?? log.slice(compacted, compacted + countProposedSlots(seen)))];
  const isLearnt = (i: number): boolean =>
    typeof ballots !== "number" && (own ? i < compacted : ballots[i] === 0);
  let observed =
    led === undefined ? before : observeProposer(before, { node, term: led, proposals, isLearnt });
  if (held.length < count)
    return recordCommitViolation(
      observed,
      `${who} has committed ${count} entries, and holds only ${held.length}`,
    );
  observed = observeCommitted(observeDecision(observed, acceptor, held), node, held);
  const unproposed = whatNoLeaderProposed(observed, acceptor, count);
  if (unproposed !== undefined)
    observed = withPropertyViolation(
      observed,
      "log-match",
      `${who} holds ${unproposed} (it is no branch of the ADO)`,
    );
  return checkLearnerAgreement(observeAppliedEntries(observed, node, { ...seen, log }));
}

/** Pulls the round of a leader, and invokes what it has proposed. */
function observeProposer(before: Observed, leader: Proposer): Observed {
  const { node: owner, term, proposals, isLearnt } = leader;
  const { rounds } = before;
  const was = findAdoRound(rounds, term);
  const proposed = was?.owner === owner ? logOf(rounds, term) : [];
  // A leader that does not know of its successor may learn a value in place of the one that it has proposed.
  const log = proposals.map((entry, i) => (isLearnt(i) && proposed[i]) || entry);
  const parent =
    was && startsWith(log, logTo(rounds, was.parent)) ? was.parent : latestPrefix(rounds, term, log);
  const methods = log.slice(logTo(rounds, parent).length).map(methodOfEntry);
  const round: Round = { round: term, owner, parent, methods, committed: was?.committed ?? -1 };
  const next = [...rounds.filter((other) => other !== was), round].sort((a, b) => a.round - b.round);
  const what = `${roundOwnerText(owner)} leads term ${term} with the log ${showEntries(log)}`;
  const lacked = before.waiting
    ?.filter((one) => one.round < term)
    .map(({ count }) => before.committed.slice(0, count))
    .find((entries) => !startsWith(log, entries));
  const after = lacked
    ? withPropertyViolation(
        before,
        "refines-ado",
        `${what}, but ${showEntries(lacked)} was committed in an earlier term`,
      )
    : advanceObservedRounds(
        before,
        next,
        () => `${what}, but ${whyLeaderIsRefused(treeOf(rounds), round, log)}`,
      );
  return observeTermLeader(before, after, leader);
}

/** The latest position of a round before `term` whose values begin a log. */
function latestPrefix(rounds: AdoR, term: number, log: readonly Entry[]): Position {
  const found = rounds.findLast(
    ({ round, parent }) => round < term && startsWith(log, logTo(rounds, parent)),
  );
  if (found === undefined) return { round: 0, index: 0 };
  const rest = log.slice(logTo(rounds, found.parent).length).map(methodOfEntry);
  const differsAt = found.methods.findIndex((method, i) => !isSameJsonValue(method, rest[i]));
  return { round: found.round, index: differsAt < 0 ? found.methods.length : differsAt };
}

/** Pushes the decided entries of a node, unless as many are committed already. */
function observeDecision(before: Observed, acceptor: Acceptor, decided: readonly Entry[]): Observed {
  const { rounds, committed } = before;
  if (decided.length <= committed.length) return before;
  const what = `${roundOwnerText(acceptor.node)} commits ${showEntries(decided)}`;
  // The learner of a slot need not have promised the ballot that has chosen it.
  const highest = typeof acceptor.acceptedIn === "number" ? acceptor.term : Infinity;
  const holders = rounds.filter(({ round }) => round <= highest && startsWith(logOf(rounds, round), decided));
  const attempts = holders.map((round) => commitIn(before, round, { decided, what }));
  const allowed = attempts.findLast(({ wrong }) => wrong === before.wrong);
  return (
    allowed ??
    attempts.at(-1) ??
    withPropertyViolation(before, "refines-ado", `${what}, but ${NOT_IN_ADO_TREE_MESSAGE}`)
  );
}

/** The observer after a commit of entries with which the log of this round begins. */
function commitIn(
  before: Observed,
  { round, parent }: Round,
  { decided, what }: { readonly decided: readonly Entry[]; readonly what: string },
): Observed {
  const { rounds } = before;
  const at = { round, index: decided.length - logTo(rounds, parent).length };
  const why = (): string => `${what}, but ${whyCommitIsRefused(treeOf(rounds), at, decided)}`;
  if (at.index >= 0) return advanceObservedRounds(before, apply(rounds, { kind: "push", ...at }), why);
  const lacking = rounds.find(
    (later) => later.round > round && !startsWith(logTo(rounds, later.parent), decided),
  );
  if (lacking === undefined)
    return { ...before, waiting: [...(before.waiting ?? []), { round, count: decided.length }] };
  const leader = `${roundOwnerText(lacking.owner)} was elected for term ${lacking.round}`;
  return withPropertyViolation(before, "refines-ado", `${what}, but ${leader} without these entries`);
}

/** Words the undecided entries of a node that the leader of their ballot has not proposed; `undefined` if there are none. */
function whatNoLeaderProposed(
  { rounds, strays }: Observed,
  { term, log, acceptedIn }: Acceptor,
  decided: number,
): string | undefined {
  const blame = (ballot: number): string => {
    const accepted = `as accepted in term ${ballot}`;
    if (findAdoRound(rounds, ballot)) return `${accepted}, whose leader has not proposed that`;
    const wasLed = strays.some(({ round }) => round === ballot);
    return `${accepted}, which ${wasLed ? "has no valid leader" : "no node was seen to lead"}`;
  };
  if (typeof acceptedIn === "number") {
    // A node may get the log of the leader whom it has promised before it notes that ballot as accepted.
    const isSource = ({ round }: Round): boolean =>
      round >= acceptedIn && round <= term && startsWith(logOf(rounds, round), log);
    return log.length === decided || rounds.some(isSource)
      ? undefined
      : `${showEntries(log)} ${blame(acceptedIn)}`;
  }
  const isProposed = (entry: Entry, i: number): boolean =>
    rounds.some(
      ({ round }) =>
        [0, round].includes(acceptedIn[i]!) && startsWith(logOf(rounds, round).slice(i), [entry]),
    );
  const at = log.findIndex((entry, i) => i >= decided && entry.term === NO_TERM && !isProposed(entry, i));
  return at < 0
    ? undefined
    : `${adoMethodText(methodOfEntry(log[at]!))} at index ${at + 1} ${blame(acceptedIn[at]!)}`;
}

const startsWith = (log: readonly Entry[], first: readonly Entry[]): boolean =>
  isSameJsonValue(log.slice(0, first.length).map(methodOfEntry), first.map(methodOfEntry));

const logTo = (rounds: AdoR, end: Position): Entry[] =>
  branch(rounds, end).map((method) => paxosEntry(method === NO_OP ? null : method));

/** All that the leader of a round has adopted and invoked; empty if nobody has led it. */
function logOf(rounds: AdoR, round: number): Entry[] {
  const found = findAdoRound(rounds, round);
  return found ? logTo(rounds, { round, index: found.methods.length }) : [];
}

const treeOf = (rounds: AdoR): RoundTree => ({ rounds, logTo: (end) => logTo(rounds, end) });
