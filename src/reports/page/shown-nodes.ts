/** Reads the nodes of a library from the states of a trace, and tells in Raft's words what each step does to them. */

import { adoMethodText, type Method, roundOwnerText } from "../../specifications/ado/ado-r.ts";
import { observedMembershipOf, showMembership } from "../../specifications/refine/members.ts";
import { committedCount, type Entry } from "../../specifications/refine/observation.ts";
import { type Observed, showEntry } from "../../specifications/refine/observed.ts";
import type { LocalState } from "../../systems/nodes/calls/values.ts";
import type { ClientRequests } from "../../systems/nodes/steps/requests.ts";

/** The parts of a state of black-box nodes that a page draws. */
export interface ClusterState {
  readonly nodes: readonly LocalState[];
  readonly requests: ClientRequests;
  readonly ado: Observed;
}

/** An entry of a node's log. */
export interface DisplayedLogEntry {
  /** `undefined` for a compacted entry that the observer does not know. */
  readonly entry: Entry | undefined;
  readonly isCommitted: boolean;
  readonly isCompacted: boolean;
}

/** A node that claims to have compacted more unknown entries than this gets no cells. */
const MAX_UNKNOWN = 100;

/** A node's whole log. The compacted entries are those that the observer knows to be committed. */
export function displayedLogEntriesOf({ nodes, ado }: ClusterState, node: number): DisplayedLogEntry[] {
  const { log = [], compacted = 0 } = nodes[node]!;
  if (compacted > ado.committed.length + MAX_UNKNOWN) return [];
  const count = committedCount(nodes[node]!);
  const entries = [...Array.from({ length: compacted }, (_, i) => ado.committed[i]), ...log];
  return entries.map((entry, i) => ({ entry, isCommitted: i < count, isCompacted: i < compacted }));
}

export const logEntryText = (entry: Entry | undefined): string =>
  entry === undefined ? "?" : showEntry(entry);

export const isNodeUp = ({ _host }: LocalState): boolean => _host.identity !== undefined;

/** `undefined` if the node shows no members. */
export function clusterMembersText(local: LocalState): string | undefined {
  const members = observedMembershipOf(local);
  return members && `voters ${showMembership(members)}`;
}

/** Whether another entry than this one has been committed at an index, counted from 0. */
export const conflictsWithCommittedEntry = (
  { ado }: ClusterState,
  { entry }: DisplayedLogEntry,
  index: number,
): boolean => index < ado.committed.length && logEntryText(ado.committed[index]) !== logEntryText(entry);

/** The positions in the ADO's tree of the entries that are committed, whether or not the ADO has allowed that. */
export function committedPositions(state: ClusterState): Set<string> {
  const own = state.nodes.map((_, node) =>
    displayedLogEntriesOf(state, node).flatMap(({ entry, isCommitted }) => (isCommitted && entry) || []),
  );
  return new Set(
    [state.ado.committed, ...own].flatMap((log) =>
      log.map(({ term }, i) => `(${term},${log.slice(0, i + 1).filter((one) => one.term === term).length})`),
    ),
  );
}

/** For each state, what the step into it does, in a few words each: `n1 leads term 2`, `n1 commits 2:r1`, `c1 gets 0`. */
export function clusterMilestonesByStep(states: readonly ClusterState[]): string[][] {
  let before = states[0]!;
  return states.map((state) => {
    const told = milestonesBetween(before, state);
    // A node that restarts is compared with what it was before its crash.
    const isDown = (local: LocalState): boolean => !isNodeUp(local) && !hasNodeFailed(local);
    before = { ...state, nodes: state.nodes.map((local, i) => (isDown(local) ? before.nodes[i]! : local)) };
    return told;
  });
}

export const hasNodeFailed = ({ _host }: LocalState): boolean => _host.failure !== undefined;

function milestonesBetween(before: ClusterState, after: ClusterState): string[] {
  const ofNodes = after.nodes.flatMap((local, node) => {
    if (hasNodeFailed(local) && !hasNodeFailed(before.nodes[node]!)) return `${roundOwnerText(node)} fails`;
    if (!isNodeUp(local) || !isNodeUp(before.nodes[node]!)) return [];
    const [was, is] = [displayedLogEntriesOf(before, node), displayedLogEntriesOf(after, node)];
    const differs = (others: readonly DisplayedLogEntry[]) => (cell: DisplayedLogEntry, i: number) =>
      i >= others.length || logEntryText(cell.entry) !== logEntryText(others[i]!.entry);
    const verbs = {
      loses: was.filter(differs(is)),
      appends: is.filter((cell, i) => !cell.isCompacted && differs(was)(cell, i)),
      commits: is.filter((cell, i) => cell.isCommitted && (!was[i]?.isCommitted || differs(was)(cell, i))),
    };
    const deeds = [
      ...(isElected(before, after, node) ? [`leads term ${local.term ?? 1}`] : []),
      ...(before.nodes[node]!.leads && !local.leads ? ["steps down"] : []),
      ...Object.entries(verbs).flatMap(([verb, cells]) =>
        cells.length === 0 ? [] : `${verb} ${cells.map(({ entry }) => logEntryText(entry)).join(", ")}`,
      ),
      ...(clusterMembersText(local) === clusterMembersText(before.nodes[node]!)
        ? []
        : [`now has ${clusterMembersText(local) ?? "no members"}`]),
    ];
    return deeds.length === 0 ? [] : `${roundOwnerText(node)} ${deeds.join("; ")}`;
  });
  const answers = after.requests.flatMap(({ results }, i) =>
    results.slice(before.requests[i]?.results.length).map((result) => `c${i + 1} gets ${resultText(result)}`),
  );
  return [...ofNodes, ...answers];
}

const resultText = (result: Method): string => adoMethodText(result) || '""';

function isElected(before: ClusterState, after: ClusterState, node: number): boolean {
  const [was, is] = [before.nodes[node]!, after.nodes[node]!];
  return is.leads === true && (!was.leads || was.term !== is.term);
}

/**
 * The earlier step that an election or a commit at step `at` contradicts: the other election for its term, the commit of an entry
 * that the leader lacks, the commit of another entry, or the election of a later leader without the entry. Either may be the mistake.
 */
export function earlierConflictingStep(states: readonly ClusterState[], at: number): number | undefined {
  const [before, after] = [states[at - 1]!, states[at]!];
  const firstWhere = (test: (state: ClusterState) => boolean): number | undefined => {
    const step = states.slice(0, at).findIndex(test);
    return step < 0 ? undefined : step;
  };
  const lacks = (cells: readonly DisplayedLogEntry[], entry: Entry | undefined, i: number): boolean =>
    logEntryText(cells[i]?.entry) !== logEntryText(entry);
  const steps = after.nodes.flatMap(({ term = 1 }, node) => {
    const cells = displayedLogEntriesOf(after, node);
    if (isElected(before, after, node))
      return [
        firstWhere(({ nodes }) => nodes.some((other) => other.leads && (other.term ?? 1) === term)),
        firstWhere(({ ado }) =>
          ado.committed.some((entry, i) => entry.term < term && lacks(cells, entry, i)),
        ),
      ];
    const last = cells.findLastIndex(({ isCommitted }) => isCommitted);
    const entry = cells[last]?.entry;
    if (entry === undefined || displayedLogEntriesOf(before, node)[last]?.isCommitted) return [];
    return [
      firstWhere((state) =>
        cells.some((cell, i) => cell.isCommitted && conflictsWithCommittedEntry(state, cell, i)),
      ),
      firstWhere((state) =>
        state.nodes.some(
          (other, id) =>
            other.leads &&
            (other.term ?? 1) > entry.term &&
            lacks(displayedLogEntriesOf(state, id), entry, last),
        ),
      ),
    ];
  });
  return steps.find((step) => step !== undefined);
}
