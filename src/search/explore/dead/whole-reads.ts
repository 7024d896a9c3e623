/** Remembers where steps have read a whole set of messages, or the whole state. `obstacles.ts` decides whether that matters. */

/** Why a query of a set counts as reading every message. */
export type WholeSetReadCause =
  /** It has no test, as with `size`, `values()` or a loop. */
  | "noTest"
  /** Its test cannot be tried on all possible messages, since they cannot be listed or are too many. */
  | "largeType"
  /** Its test may have side effects. */
  | "impureTest"
  /** Its test throws for some possible message. */
  | "throwingTest";

export class WholeSetReadLog {
  /** For the leaf of each set, the first query that has read all of it. */
  readonly queries = new Map<number, { readonly cause: WholeSetReadCause; readonly stack: Error }>();
  /** The actions whose bodies have run again on plain data. */
  readonly rerunActions = new Set<number>();
  /** For the leaf of each set, the number of the latest state in which a query has read all of it. */
  readonly #latestStates = new Map<number, number>();

  /** Call this while the query runs, so that the stack shows its place. */
  noteQuery(leaf: number, state: number, cause: WholeSetReadCause): void {
    this.#latestStates.set(leaf, state);
    if (!this.queries.has(leaf)) this.queries.set(leaf, { cause, stack: new Error() });
  }

  /** Whether a query has read all of a set in the current state, which has this number. */
  isReadIn(leaf: number, state: number): boolean {
    return this.#latestStates.get(leaf) === state;
  }
}
