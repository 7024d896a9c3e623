/** What the observer remembers of a run. It is a value, and a field of the state. */

import { type AdoR, adoMethodText, type Method } from "../ado/ado-r.ts";
import { EMPTY_SLOT, NO_TERM } from "./ballot-report.ts";
import type { Members } from "./members.ts";
import type { Entry } from "./observation.ts";

export interface Observed {
  readonly rounds: AdoR;
  /** The leaders whose pulls the ADO has refused. */
  readonly strays: readonly { readonly round: number; readonly owner: number }[];
  /** The longest log that a node has reported as committed. */
  readonly committed: readonly Entry[];
  /** How many of these were committed without a push, because all nodes held them. */
  readonly heldByAll?: number;
  /** For Paxos, each commit of only a part of what a round has adopted: that round, and how many entries later ones must have. */
  readonly waiting?: readonly { readonly round: number; readonly count: number }[];
  /** The longest list of applied values, from nodes that show no log. */
  readonly applied: readonly Method[];
  /** By node, the voters on which it has last acted. This and the next three are absent unless members are observed. */
  readonly configurations?: readonly (Members | null)[];
  /** The latest commit needs a quorum of one of these: a step can both commit and change the voters, in either order. */
  readonly committedBy?: readonly Members[];
  /** The configurations that leaders have left, as in a crash, and on which they may have committed more than any node has shown. */
  readonly forgotten?: readonly FormerConfiguration[];
  /** The entries that have changed their leaders' voters, and are not committed. */
  readonly changes?: readonly { readonly term: number; readonly index: number }[];
  /** Why the last step violates a property, by the property's name. */
  readonly wrong: ViolationsByProperty;
}

/** A configuration that a leader has left, and whose quorum may have committed entries that no node has shown yet. */
export interface FormerConfiguration {
  readonly members: Members;
  /** The most entries that it can have committed. */
  readonly count: number;
  /** Whether it has committed that many, in a call that a crash has interrupted. */
  readonly hasCommitted?: true;
}

export type ViolationsByProperty = { readonly [property: string]: string };

export const INITIAL_OBSERVER_STATE: Observed = {
  rounds: [],
  strays: [],
  committed: [],
  applied: [],
  wrong: {},
};

/** Records that the step violates `property`. If the step has a reason for that property already, the earlier one is kept. */
export function withPropertyViolation(observed: Observed, property: string, why: string): Observed {
  return { ...observed, wrong: { [property]: why, ...observed.wrong } };
}

export const NO_OP = "no-op";
export const methodOfEntry = ({ value }: Entry): Method => value ?? NO_OP;

/** Shows an entry as its term and its value: `2:r1`. An entry of Paxos has only a value. */
export function showEntry(entry: Entry): string {
  if (entry.term === EMPTY_SLOT.term) return "(empty)";
  return (entry.term === NO_TERM ? "" : `${entry.term}:`) + adoMethodText(methodOfEntry(entry));
}

export const showEntries = (log: readonly Entry[]): string => `[${log.map(showEntry).join(", ")}]`;
