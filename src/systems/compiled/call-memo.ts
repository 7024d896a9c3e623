/**
 * Memoizes the calls of handlers. A node has the same local state in many states of the system, and a handler is a function of
 * that state and its input, so most calls repeat an earlier one.
 */

/** The memo is emptied beyond this many outcomes. A search needs few of the old ones again. */
const MOST = 1_000_000;

/** By handler, then by input. */
export type OutcomesByCall<Outcome> = Map<string, Map<unknown, Outcome>>;
type Trie = Map<number, unknown>;

export class HandlerCallCache<Outcome> {
  #states: Trie = new Map();
  #kept = 0;

  /** The cached outcomes for a state. Every state must be given as the same number of integers. */
  callsFor(state: readonly number[]): OutcomesByCall<Outcome> {
    let level = this.#states;
    for (const number of state) {
      let next = level.get(number) as Trie | undefined;
      if (next === undefined) {
        next = new Map();
        level.set(number, next);
      }
      level = next;
    }
    return level as unknown as OutcomesByCall<Outcome>;
  }

  keep(
    calls: OutcomesByCall<Outcome>,
    { handler, input }: { handler: string; input: unknown },
    outcome: Outcome,
  ): void {
    if (++this.#kept > MOST) {
      this.#states = new Map();
      this.#kept = 0;
    }
    const known = calls.get(handler);
    if (known) known.set(input, outcome);
    else calls.set(handler, new Map([[input, outcome]]));
  }
}
