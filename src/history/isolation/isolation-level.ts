/** The isolation levels, and what each one demands of a history. */

/** How strongly transactions are kept apart: what `--consistency` names, from the weakest level to the strongest. */
export const isolationLevels = ["read-committed", "snapshot", "serializable", "strict-serializable"] as const;

export type IsolationLevel = (typeof isolationLevels)[number];

/** What a level asks for beyond what all of them do. */
export interface Demands {
  /** Whether a transaction sees each key as it was at one moment, so that it matters what was overwritten when. */
  readonly hasSnapshots: boolean;
  /** Whether a transaction may take effect later than at the moment whose state it sees. */
  readonly isSplit: boolean;
  /** Whether what returned before another one was called comes before it. */
  readonly keepsTime: boolean;
}

export const demandsOf: { readonly [Level in IsolationLevel]: Demands } = {
  "read-committed": { hasSnapshots: false, isSplit: false, keepsTime: false },
  snapshot: { hasSnapshots: true, isSplit: true, keepsTime: false },
  serializable: { hasSnapshots: true, isSplit: false, keepsTime: false },
  "strict-serializable": { hasSnapshots: true, isSplit: false, keepsTime: true },
};
