/**
 * History that a protocol keeps in its state, so that a state can be seen as rounds of the ADO: where the owner of a round
 * continued, how many methods it invoked, and how many are committed. Of it, actions read what an owner or its client knows.
 */

import { type Method, type Round, range, record, type State } from "../../src/index.ts";

/** What is kept of each of some rounds, whose owners invoke at most so many methods. */
export function historyFields(rounds: number, methods: number) {
  const index = range(0, methods);
  return {
    parent: record({ round: range(0, rounds), index }),
    invoked: index,
    /** How many methods are committed; −1 if not even what was adopted. */
    committed: range(-1, methods),
  };
}

type History = State<ReturnType<typeof historyFields>>;

/** What the `index`-th method of a round is called, counted from 1, where it need not say more. */
export const methodName = (round: number, index: number): string => `m${round}.${index}`;

export function roundOf(
  { parent, invoked, committed }: History,
  { round, owner }: { readonly round: number; readonly owner: number },
  method: (round: number, index: number) => Method = methodName,
): Round {
  return {
    round,
    owner,
    parent: { round: parent.round, index: parent.index },
    methods: Array.from({ length: invoked }, (_, i) => method(round, i + 1)),
    committed,
  };
}
