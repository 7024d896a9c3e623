/**
 * Compares what nodes have committed and applied. These checks do not use the ADO's tree, so they still work after the ADO refuses a
 * step.
 */

import { isSameJsonValue } from "../../modelling/schema/plain/same.ts";
import { adoMethodText, type Method, roundOwnerText } from "../ado/ado-r.ts";
import { isQuorum, showMembership } from "./members.ts";
import type { Entry, Observation } from "./observation.ts";
import { type Observed, showEntries, showEntry, withPropertyViolation } from "./observed.ts";

const objectToDisagreement = (observed: Observed, why: string): Observed =>
  withPropertyViolation(observed, "agreement", why);

/**
 * Objects to a commit that the observer cannot follow. It objects for every property about commits, because a run may check only one
 * of them.
 */
export const recordCommitViolation = (observed: Observed, why: string): Observed =>
  ["agreement", "committed-on-quorum", "refines-ado"].reduce(
    (result, property) => withPropertyViolation(result, property, why),
    observed,
  );

/** Compares a node's committed entries with those of all nodes so far. */
export function observeCommitted(before: Observed, node: number, committed: readonly Entry[]): Observed {
  const at = firstDifference(committed, before.committed);
  if (at < 0) return committed.length > before.committed.length ? { ...before, committed } : before;
  const [is, was] = [committed, before.committed].map((entries) => showEntry(entries[at]!));
  return recordCommitViolation(
    before,
    `two values are committed at index ${at + 1}: ${was}, and ${is} at ${roundOwnerText(node)}`,
  );
}

/**
 * Compares what a node has applied with the committed entries or, if it shows no log, with what others have applied.
 * The log must include the compacted entries.
 */
export function observeAppliedEntries(before: Observed, node: number, seen: Observation): Observed {
  const { applied = 0, log } = seen;
  const { committed } = before;
  const has = `${roundOwnerText(node)} has applied`;
  if (typeof applied === "number") {
    if (log === undefined) return before;
    if (applied > committed.length)
      return objectToDisagreement(
        before,
        `${has} ${applied} entries, but only ${committed.length} are committed`,
      );
    // A node may apply entries beyond its own commit index, so checking its committed entries has not covered these.
    const at = firstDifference(log.slice(0, applied), committed);
    if (at < 0) return before;
    const [is, was] = [log, committed].map((entries) => showEntry(entries[at]!));
    return objectToDisagreement(before, `${has} ${is} at index ${at + 1}, where ${was} is committed`);
  }
  const expected = log === undefined ? before.applied : valuesIn(committed);
  const isPrefix = firstDifference(applied, expected) < 0;
  if (isPrefix && applied.length <= expected.length) return before;
  if (isPrefix && log === undefined) return { ...before, applied };
  const other = log === undefined ? "another node has applied" : "the committed values are";
  const advice =
    log && seen.committed === undefined
      ? "; with a log and a list as `applied`, observe `committed` too"
      : "";
  return objectToDisagreement(
    before,
    `${has} ${showValues(applied)}, but ${other} ${showValues(expected)}${advice}`,
  );
}

/** Compares what nodes without a log have applied with what the others have committed. Either may be ahead, as learners are in Paxos. */
export function checkLearnerAgreement(observed: Observed): Observed {
  const { applied } = observed;
  const values = valuesIn(observed.committed);
  if (firstDifference(applied, values) < 0) return observed;
  return objectToDisagreement(
    observed,
    `a node without a log has applied ${showValues(applied)}, but the committed values are ${showValues(values)}`,
  );
}

const valuesIn = (entries: readonly Entry[]): Method[] =>
  entries.flatMap(({ value = null }) => (value === null ? [] : [value]));

/** Shows a value. A string gets quotes only if it could be taken for another value, or for several. */
const showValue = (value: Method): string =>
  typeof value === "string" && /^(?:$|[-\d"[{]|(?:true|false|null)$)|, /.test(value)
    ? JSON.stringify(value)
    : adoMethodText(value);

const showValues = (values: readonly Method[]): string => `[${values.map(showValue).join(", ")}]`;

/** The first index at which both lists have an item and these differ; −1 if one is a prefix of the other. */
function firstDifference<T>(a: readonly T[], b: readonly T[]): number {
  return a.findIndex((item, i) => i < b.length && !isSameJsonValue(item, b[i]));
}

/** Whether a node holds the committed entries. One that cannot be observed, because it is down, counts as one that does. */
export function hasCommittedEntries(seen: Observation | undefined, committed: readonly Entry[]): boolean {
  const { log = [], compacted = 0 } = seen ?? {};
  return seen === undefined || committed.slice(compacted).every((entry, i) => isSameJsonValue(entry, log[i]));
}

/**
 * Whether a quorum holds the committed entries. If members are observed, it must be one of a configuration that may have committed them.
 * @param holds by node, whether it holds the committed entries
 * @param quorum gives the size of a quorum for a number of voters
 */
export function isHeldByQuorum(
  { committed, committedBy }: Observed,
  holds: readonly boolean[],
  quorum: (voters: number) => number,
): boolean {
  const configurations = committedBy ?? [{ voters: [...holds.keys()] }];
  return (
    committed.length === 0 || configurations.some((one) => isQuorum(one, (node) => holds[node]!, quorum))
  );
}

/** Whether nodes accept slot by slot, and a quorum holds each committed entry. Each may have another quorum. */
function isEachSlotHeld(
  observed: Observed,
  nodes: readonly (Observation | undefined)[],
  quorum: (voters: number) => number,
): boolean {
  const holdersOf = (entry: Entry, i: number): boolean[] =>
    nodes.map((seen) => {
      const { log = [], compacted = 0 } = seen ?? {};
      return seen === undefined || i < compacted || isSameJsonValue(entry, log[i - compacted]);
    });
  return (
    nodes.some((seen) => Array.isArray(seen?.acceptedIn)) &&
    observed.committed.every((entry, i) => isHeldByQuorum(observed, holdersOf(entry, i), quorum))
  );
}

/** Objects unless a quorum holds the committed entries. */
export function checkCommitQuorum(
  observed: Observed,
  nodes: readonly (Observation | undefined)[],
  quorum: (voters: number) => number,
): Observed {
  const { committed, committedBy } = observed;
  const holds = nodes.map((seen) => hasCommittedEntries(seen, committed));
  if (isHeldByQuorum(observed, holds, quorum) || isEachSlotHeld(observed, nodes, quorum)) return observed;
  const holders = holds.flatMap((isHolder, node) => (isHolder ? roundOwnerText(node) : []));
  const held = holders.length === 0 ? "no node holds it" : `it is held only by ${holders.join(" and ")}`;
  const among =
    committedBy === undefined ? "" : ` among the voters ${committedBy.map(showMembership).join(" or ")}`;
  return withPropertyViolation(
    observed,
    "committed-on-quorum",
    `${showEntries(committed)} is committed${among}, but ${held}`,
  );
}
