/** The isolation levels, and what each one demands of a history. */

/** The requirements in which the levels differ. */
export interface IsolationRequirements {
  /** Whether a transaction sees each key as it was at one moment, so that it matters what was overwritten when. */
  readonly hasSnapshots: boolean;
  /** Whether a transaction may take effect later than at the moment whose state it sees. */
  readonly isSplit: boolean;
  /** Whether what a client has committed comes before its later transactions. */
  readonly keepsSessions: boolean;
  /** Whether what returned before another one was called comes before it. That includes the order of sessions. */
  readonly keepsTime: boolean;
}

const committed: IsolationRequirements = {
  hasSnapshots: false,
  isSplit: false,
  keepsSessions: false,
  keepsTime: false,
};
const snapshot: IsolationRequirements = { ...committed, hasSnapshots: true, isSplit: true };
const serializable: IsolationRequirements = { ...committed, hasSnapshots: true };

/** How strongly transactions are kept apart: what `--consistency` names. */
export const requirementsByIsolationLevel = {
  "read-committed": committed,
  "strong-session-read-committed": { ...committed, keepsSessions: true },
  "strong-read-committed": { ...committed, keepsTime: true },
  snapshot,
  "strong-session-snapshot-isolation": { ...snapshot, keepsSessions: true },
  "strong-snapshot-isolation": { ...snapshot, keepsTime: true },
  /** Adya's PL-2.99 differs from serializability only in reads by predicate, and a history has none. */
  "repeatable-read": serializable,
  serializable,
  "strong-session-serializable": { ...serializable, keepsSessions: true },
  "strict-serializable": { ...serializable, keepsTime: true },
} as const satisfies { readonly [level: string]: IsolationRequirements };

export type IsolationLevel = keyof typeof requirementsByIsolationLevel;

export const isolationLevels = Object.keys(requirementsByIsolationLevel) as readonly IsolationLevel[];

/** Other names that Elle and Adya have for the levels. */
const SYNONYMS: ReadonlyMap<string, IsolationLevel> = new Map([
  ["pl-2", "read-committed"],
  ["strong-session-pl-2", "strong-session-read-committed"],
  ["strong-pl-2", "strong-read-committed"],
  ["snapshot-isolation", "snapshot"],
  ["pl-si", "snapshot"],
  ["strong-session-snapshot", "strong-session-snapshot-isolation"],
  ["strong-snapshot", "strong-snapshot-isolation"],
  ["pl-2.99", "repeatable-read"],
  ["conflict-serializable", "serializable"],
  ["pl-3", "serializable"],
  ["strong-serializable", "strict-serializable"],
  ["strict-1sr", "strict-serializable"],
  ["pl-ss", "strict-serializable"],
]);

/** The level that a name stands for; `undefined` if it is none of them. */
export function isolationLevelNamed(name: string): IsolationLevel | undefined {
  return isolationLevels.find((level) => level === name) ?? SYNONYMS.get(name);
}

/** Levels of Elle that are not checked, each with a level that includes it. */
export const strongerCheckedLevelByName: ReadonlyMap<string, IsolationLevel> = new Map([
  ["read-uncommitted", "read-committed"],
  ["strong-session-read-uncommitted", "strong-session-read-committed"],
  ["strong-read-uncommitted", "strong-read-committed"],
  ["cursor-stability", "repeatable-read"],
  ["monotonic-atomic-view", "snapshot"],
  ["monotonic-view", "snapshot"],
  ["monotonic-snapshot-read", "snapshot"],
  ["read-atomic", "snapshot"],
  ["update-atomic", "snapshot"],
  ["consistent-view", "snapshot"],
  ["parallel-snapshot-isolation", "strong-session-snapshot-isolation"],
  ["forward-consistent-view", "snapshot"],
  ["update-serializable", "serializable"],
]);
