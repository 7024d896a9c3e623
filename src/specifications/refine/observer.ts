/** Derives the ADO from observations of nodes, so that nobody has to keep history variables. */

import { findAdoRound, roundOwnerText } from "../ado/ado-r.ts";
import { observePaxosNode } from "./ballot-observer.ts";
import { majorityOf, observedMembershipOf } from "./members.ts";
import { committedCount, type Entry, type Observation } from "./observation.ts";
import {
  type FormerConfiguration,
  type Observed,
  showEntries,
  type ViolationsByProperty,
  withPropertyViolation,
} from "./observed.ts";
import {
  checkLearnerAgreement,
  observeAppliedEntries,
  observeCommitted,
  recordCommitViolation,
} from "./observed-commits.ts";
import { type NodeStateAfterStep, observeMembership, trackFormerConfigurations } from "./observed-members.ts";
import {
  isLogInRoundTree,
  logEntriesUpTo,
  type NodeWithLog,
  observeLeader,
  observePush,
  observeTermLeader,
} from "./observed-rounds.ts";

/** What the observer learns in a step. */
export interface StepObservation {
  readonly nodes: readonly (readonly [node: number, observation: Observation])[];
  /** The configurations of a call that has committed and was interrupted. Its commit may first show later, at any node. */
  readonly interrupted?: readonly FormerConfiguration[];
  /** What else is wrong with the step. */
  readonly wrong?: ViolationsByProperty;
}

/** What the observer must know besides a sight. */
type Context = Pick<NodeWithLog, "reaccepts" | "isHeldByAll"> & Pick<NodeStateAfterStep, "quorum">;

/**
 * The observer after a step. Finding out whether all nodes hold the committed entries takes a look at every node, so a caller first
 * leaves out `isHeldByAll`. If the result {@link isRefusedCommitStep} and all nodes do hold them, it calls again with that option.
 */
export function advanceObserver(
  before: Observed,
  { nodes, interrupted, wrong = {} }: StepObservation,
  { reaccepts = false, isHeldByAll = false, quorum = majorityOf }: Partial<Context> = {},
): Observed {
  let observed = { ...(interrupted ? trackFormerConfigurations(before, interrupted) : before), wrong };
  for (const [node, seen] of sortEarliestLeaderFirst(nodes))
    observed = observeNode(observed, node, seen, { reaccepts, isHeldByAll, quorum });
  return observed;
}

/** In one step of a model, followers and later leaders may already hold what a leader appends, so the earliest leader comes first. */
export const sortEarliestLeaderFirst = (nodes: StepObservation["nodes"]): StepObservation["nodes"] =>
  nodes.toSorted(([, a], [, b]) => ledTermOf(a) - ledTermOf(b));

/** The term that a node leads. For a follower it is above all terms. */
const ledTermOf = ({ term = 1, leads, proposedIn }: Observation): number =>
  proposedIn ?? (leads ? term : Number.MAX_SAFE_INTEGER);

/** Whether the ADO has refused a step that commits more entries. Such a commit may still be safe, if all nodes hold the entries. */
export const isRefusedCommitStep = (before: Observed, after: Observed): boolean =>
  "refines-ado" in after.wrong && after.committed.length > before.committed.length;

/** The observer after it has seen one node. */
export function observeNode(before: Observed, node: number, seen: Observation, context: Context): Observed {
  if (seen.acceptedIn !== undefined) return observePaxosNode(before, node, seen);
  const { term = 1, compacted = 0 } = seen;
  const who = roundOwnerText(node);
  const log = wholeLog(before, seen);
  if (log === undefined) {
    const why = `${who} has compacted ${compacted} entries, which no node has committed`;
    const refused = withPropertyViolation(recordCommitViolation(before, why), "log-match", why);
    return seen.leads ? observeTermLeader(before, refused, { node, term }) : refused;
  }
  const holder = { node, term, log, ...context };
  const count = committedCount(seen);
  let observed = observePush(seen.leads ? observeLeader(before, holder) : before, holder, count);
  observed = observeCommitted(observed, node, log.slice(0, count));
  const members = observedMembershipOf(seen);
  if (members)
    observed = observeMembership(before, observed, { ...holder, leads: seen.leads ?? false, members });
  if (!isLogInRoundTree(observed.rounds, log))
    observed = withPropertyViolation(
      observed,
      "log-match",
      `${who} holds ${showEntries(log)}, which no valid leader had (it is no branch of the ADO)`,
    );
  if (seen.log !== undefined && count > log.length)
    observed = recordCommitViolation(
      observed,
      `${who} has committed ${count} entries, and holds only ${log.length}`,
    );
  return checkLearnerAgreement(observeAppliedEntries(observed, node, { ...seen, ...(seen.log && { log }) }));
}

/** A node's log with its compacted entries; `undefined` if nobody knows those. */
function wholeLog({ rounds, committed }: Observed, seen: Observation): readonly Entry[] | undefined {
  const { log = [], compacted = 0, term = 1 } = seen;
  // A leader can commit and compact in one step.
  const own = compacted > committed.length && findAdoRound(rounds, term);
  const known = own ? logEntriesUpTo(rounds, { round: term, index: own.methods.length }) : committed;
  return compacted > known.length ? undefined : [...known.slice(0, compacted), ...log];
}
