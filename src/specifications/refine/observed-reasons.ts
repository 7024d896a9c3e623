/**
 * Says in Raft's words why the ADO has refused an observed step. The reason is stored in the observer's state, so each further
 * detail in it could split one state into several. These clauses therefore mention only the log in question, and facts of the tree
 * that never change.
 */

import {
  type AdoR,
  comparePositions,
  findAdoRound,
  isPositionInAdoTree,
  type Position,
  type Round,
  roundOwnerText,
} from "../ado/ado-r.ts";
import type { Entry } from "./observation.ts";
import { showEntries, showEntry } from "./observed.ts";

/** The rounds before the refused step, and the log that ends at each of their positions. */
export interface RoundTree {
  readonly rounds: AdoR;
  logTo(end: Position): readonly Entry[];
}

/** Continues "n2 leads term 2 with the log […], but". `wanted` is the round that this log would make. */
export function whyLeaderIsRefused(
  { rounds, logTo }: RoundTree,
  wanted: Round,
  log: readonly Entry[],
): string {
  const { round: term, owner, parent } = wanted;
  const was = findAdoRound(rounds, term);
  if (was !== undefined) {
    if (was.owner !== owner) return `${roundOwnerText(was.owner)} was elected for that term already`;
    if (comparePositions(was.parent, parent) !== 0)
      return `it was elected for that term with ${showEntries(logTo(was.parent))}`;
    const own = firstLacking(log, logTo({ round: term, index: was.methods.length }));
    return `it no longer has ${own ?? "all entries"}, which it appended in that term`;
  }
  if (parent.round > term) return `that log has an entry of the later term ${parent.round}`;
  if (!isPositionInAdoTree(rounds, parent))
    return `no leader of term ${parent.round} has appended all of these entries`;
  const commits = rounds.flatMap(({ round, committed: index }) =>
    round < term && index >= 0 ? { round, index } : [],
  );
  const passed = commits.find((commit) => comparePositions(parent, commit) < 0);
  if (passed === undefined) return "no leader may have that log";
  const lacking = firstLacking(log, logTo(passed));
  return lacking === undefined
    ? `that log is older than the one that term ${passed.round} has committed`
    : `it lacks ${lacking}, which is committed`;
}

/** Continues "n1 commits […], but". The commit is a push of the position `at`. */
export function whyCommitIsRefused(
  { rounds, logTo }: RoundTree,
  at: Position,
  committed: readonly Entry[],
): string {
  const later = rounds.find(({ round, parent }) => round > at.round && comparePositions(parent, at) < 0);
  if (later === undefined) return `the leader of term ${at.round} could not commit that`;
  const lacking = firstLacking(logTo(later.parent), committed);
  const how = lacking === undefined ? "with an older log" : `without ${lacking}`;
  return `${roundOwnerText(later.owner)} was elected for term ${later.round} ${how}`;
}

/** `the entry 1:r1 at index 1`; `undefined` if the log begins with all these entries. */
function firstLacking(log: readonly Entry[], entries: readonly Entry[]): string | undefined {
  const held = log.map(showEntry);
  const at = entries.findIndex((entry, i) => showEntry(entry) !== held[i]);
  return at < 0 ? undefined : `the entry ${showEntry(entries[at]!)} at index ${at + 1}`;
}
