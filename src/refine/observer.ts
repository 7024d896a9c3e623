/**
 * Derives the ADO from observations of nodes, so that nobody has to keep history variables.
 *
 * A leader's term is a round. The round adopts the entries of earlier terms in the leader's log, and the others are its
 * methods. A node that reports an entry as committed pushes it in the round that appended it.
 */

import {
  type AdoR,
  apply,
  best,
  branchPositions,
  comparePositions,
  exists,
  type Method,
  type Position,
  type Round,
  roundAt,
  showMethod,
  showOwner,
} from "../ado/ado-r.ts";
import { isSame } from "../schema/plain/same.ts";
import type { Entry, Observation } from "./observation.ts";
import { adoSpecification } from "./refines-ado.ts";

/** What the observer remembers of a run. */
export interface Observed {
  readonly rounds: AdoR;
  /** The longest log that a node has reported as committed. */
  readonly committed: readonly Entry[];
  /** The longest list of applied values, from nodes that show no log. */
  readonly applied: readonly Method[];
  /** Why the last step violates a property, by the property's name. */
  readonly wrong: Objections;
}

export type Objections = { readonly [property: string]: string };

export const NOTHING_OBSERVED: Observed = { rounds: [], committed: [], applied: [], wrong: {} };

/** What the observer learns in a step. */
export interface Sight {
  readonly nodes: readonly (readonly [node: number, observation: Observation])[];
  /** What else is wrong with the step. */
  readonly wrong?: Objections;
}

/** The observer after a step. If the ADO refuses the step, the rounds stay as they were. */
export function observe(before: Observed, { nodes, wrong = {} }: Sight): Observed {
  // In one step of a model, followers may already hold what their leader appends.
  const leadersFirst = nodes.toSorted(([, a], [, b]) => Number(b.leads ?? false) - Number(a.leads ?? false));
  return leadersFirst.reduce((observed, [node, seen]) => observeNode(observed, node, seen), {
    ...before,
    wrong,
  });
}

function observeNode(before: Observed, node: number, seen: Observation): Observed {
  const who = showOwner(node);
  const log = wholeLog(before, seen);
  if (log === undefined)
    return objecting(
      before,
      "agreement",
      `${who} has compacted ${seen.compacted} entries, which no node has committed`,
    );
  const count = Math.max(seen.committed ?? 0, seen.compacted ?? 0);
  const committed = log.slice(0, count);
  const led = seen.leads ? lead(before, node, seen.term ?? 1, log) : before;
  let observed = agree(push(led, who, committed), who, committed);
  if (!isBranch(observed.rounds, log))
    observed = objecting(
      observed,
      "log-match",
      `${who} holds ${showLog(log)}, which is no branch of the ADO`,
    );
  if (seen.log !== undefined && count > log.length)
    observed = objecting(
      observed,
      "agreement",
      `${who} has committed ${count} entries, and holds only ${log.length}`,
    );
  return compareApplied(observed, who, seen, count);
}

/** A node's log with its compacted entries; `undefined` if nobody knows those. */
function wholeLog({ rounds, committed }: Observed, seen: Observation): readonly Entry[] | undefined {
  const { log = [], compacted = 0, term = 1 } = seen;
  // A leader can commit and compact in one step.
  const own = roundAt(rounds, term);
  const known =
    compacted > committed.length && own
      ? entriesTo(rounds, { round: term, index: own.methods.length })
      : committed;
  return compacted > known.length ? undefined : [...known.slice(0, compacted), ...log];
}

/** Pulls the round of a leader, and invokes the entries that it has appended. */
function lead(before: Observed, owner: number, term: number, log: readonly Entry[]): Observed {
  const adopted = log.findLastIndex((entry) => entry.term !== term) + 1;
  const was = roundAt(before.rounds, term);
  const round: Round = {
    round: term,
    owner,
    parent: endOf(log.slice(0, adopted)),
    methods: log.slice(adopted).map(methodOf),
    committed: was?.committed ?? -1,
  };
  const rounds = [...before.rounds.filter((other) => other !== was), round].sort((a, b) => a.round - b.round);
  const after = advance(
    before,
    rounds,
    `${showOwner(owner)} leads term ${term} with the log ${showLog(log)}`,
  );
  if (was === undefined || was.owner === owner) return after;
  return objecting(
    after,
    "one-leader",
    `${showOwner(was.owner)} and ${showOwner(owner)} both lead term ${term}`,
  );
}

function push(before: Observed, who: string, committed: readonly Entry[]): Observed {
  const { rounds } = before;
  const end = endOf(committed);
  const isPushed = branchPositions(rounds, best(rounds)).some((at) => comparePositions(at, end) === 0);
  if (committed.length === 0 || isPushed) return before;
  const what = `${who} commits ${showLog(committed)}`;
  if (!isBranch(rounds, committed))
    return objecting(before, "refines-ado", `${what}, which is not in the tree`);
  if (end.index <= roundAt(rounds, end.round)!.committed) return before;
  return advance(before, apply(rounds, { kind: "push", ...end }), what);
}

const ADO = adoSpecification();

function advance(before: Observed, rounds: AdoR, what: string): Observed {
  const step = ADO.explain({ rounds: before.rounds, answers: [] }, { rounds, answers: [] });
  return "why" in step ? objecting(before, "refines-ado", `${what}: ${step.why}`) : { ...before, rounds };
}

/** Compares a node's committed entries with those of all nodes so far. This does not depend on the tree. */
function agree(before: Observed, who: string, committed: readonly Entry[]): Observed {
  const at = firstDifference(committed, before.committed);
  if (at < 0) return committed.length > before.committed.length ? { ...before, committed } : before;
  const [is, was] = [committed, before.committed].map((entries) => showEntry(entries[at]!));
  return objecting(
    before,
    "agreement",
    `two values are committed at index ${at + 1}: ${was}, and ${is} at ${who}`,
  );
}

function compareApplied(
  before: Observed,
  who: string,
  { applied = 0, log }: Observation,
  count: number,
): Observed {
  if (typeof applied === "number") {
    if (applied <= count) return before;
    return objecting(
      before,
      "agreement",
      `${who} has applied ${applied} entries, and committed only ${count}`,
    );
  }
  const expected =
    log === undefined
      ? before.applied
      : before.committed.flatMap(({ value }) => (value === null ? [] : [value!]));
  const isPrefix = firstDifference(applied, expected) < 0;
  if (isPrefix && applied.length <= expected.length) return before;
  if (isPrefix && log === undefined) return { ...before, applied };
  const [is, was] = [applied, expected].map((values) => `[${values.map(showMethod).join(", ")}]`);
  const other = log === undefined ? "another node has applied" : "the committed values are";
  return objecting(before, "agreement", `${who} has applied ${is}, but ${other} ${was}`);
}

/** Whether a node holds the committed entries. One that cannot be observed, because it is down, counts as one that does. */
export function holdsLog(seen: Observation | undefined, committed: readonly Entry[]): boolean {
  const { log = [], compacted = 0 } = seen ?? {};
  return seen === undefined || committed.slice(compacted).every((entry, i) => isSame(entry, log[i]));
}

/** Objects unless a quorum of the nodes holds the committed entries. */
export function withQuorumChecked(
  observed: Observed,
  nodes: readonly (Observation | undefined)[],
  quorum: number,
): Observed {
  const { committed } = observed;
  const holders = nodes.flatMap((seen, node) => (holdsLog(seen, committed) ? showOwner(node) : []));
  if (holders.length >= quorum || committed.length === 0) return observed;
  const held = holders.length === 0 ? "no node holds it" : `it is held only by ${holders.join(" and ")}`;
  return objecting(observed, "committed-on-quorum", `${showLog(committed)} is committed, but ${held}`);
}

/** Keeps the first reason for each property. */
export function objecting(observed: Observed, property: string, why: string): Observed {
  return { ...observed, wrong: { [property]: why, ...observed.wrong } };
}

/** Where a log ends in the tree. */
function endOf(log: readonly Entry[]): Position {
  const round = log.at(-1)?.term ?? 0;
  return { round, index: log.filter(({ term }) => term === round).length };
}

function isBranch(rounds: AdoR, log: readonly Entry[]): boolean {
  const end = endOf(log);
  const named = (entries: readonly Entry[]) => entries.map((entry) => [entry.term, methodOf(entry)]);
  return exists(rounds, end) && isSame(named(entriesTo(rounds, end)), named(log));
}

function entriesTo(rounds: AdoR, end: Position): Entry[] {
  return branchPositions(rounds, end).map(({ round, index }) => {
    const method = roundAt(rounds, round)!.methods[index - 1]!;
    return { term: round, value: method === NO_OP ? null : method };
  });
}

/** The first index at which both lists have an item and these differ; −1 if one is a prefix of the other. */
function firstDifference<T>(a: readonly T[], b: readonly T[]): number {
  return a.findIndex((item, i) => i < b.length && !isSame(item, b[i]));
}

const NO_OP = "no-op";
const methodOf = ({ value }: Entry): Method => value ?? NO_OP;

/** `2:r1`, the term before the value. */
const showEntry = (entry: Entry): string => `${entry.term}:${showMethod(methodOf(entry))}`;

export const showLog = (log: readonly Entry[]): string => `[${log.map(showEntry).join(", ")}]`;
