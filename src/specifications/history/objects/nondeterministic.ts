/** Objects whose calls have several possible outcomes. */

import type { SequentialObject } from "../operations/sequential-object.ts";
import { canonicalText, isSameValue, type Value } from "../operations/value.ts";

/** Like a {@link SequentialObject}, but a call may go more than one way, or none. */
export interface NondeterministicObject<State> {
  /** The states in which it may begin. */
  readonly initial: readonly State[];
  /**
   * Each state after a call with its result. `recorded` is the result in the history, or `undefined` for a call that is
   * pending. Outcomes with another result may be left out, which helps where there are too many to list.
   */
  outcomes(
    state: State,
    method: string,
    args: readonly Value[],
    recorded: Value | undefined,
  ): Iterable<readonly [State, Value]>;
  key: SequentialObject<State>["key"];
  describe?(state: State): string;
  readonly partition?: SequentialObject<State>["partition"];
}

/** The field of a result that stands for all that a call could have answered. */
export const ANY_OF_RESULT_FIELD = "#anyOf";

/** The object that a history is compared with. Its state is the set of all states that the calls so far allow. */
export function nondeterministic<State>(
  object: NondeterministicObject<State>,
): SequentialObject<readonly State[]> {
  if (!Array.isArray(object.initial) || object.initial.length === 0)
    throw new TypeError("initial is a list of the states in which the object may begin, at least one");
  const keyOf = (state: State): string => JSON.stringify(object.key(state));
  const setOf = (states: readonly State[]): State[] =>
    [...new Map(states.map((state) => [keyOf(state), state]))]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([, state]) => state);
  return {
    initial: setOf(object.initial),
    apply(states, method, args, recorded) {
      const all = states.flatMap((state) => [...object.outcomes(state, method, args, recorded)]);
      const fitting =
        recorded === undefined ? all : all.filter(([, result]) => isSameValue(result, recorded));
      const results = [
        ...new Map(
          (fitting.length > 0 ? fitting : all).map(([, result]) => [canonicalText(result), result]),
        ).values(),
      ];
      const after = fitting.length > 0 ? setOf(fitting.map(([state]) => state)) : states;
      return [after, results.length === 1 ? results[0]! : { [ANY_OF_RESULT_FIELD]: results }];
    },
    key: (states) => states.map(keyOf).join(),
    describe: (states) => states.map((state) => object.describe?.(state) ?? object.key(state)).join(" or "),
    ...(object.partition !== undefined && { partition: (operation) => object.partition!(operation) }),
  };
}
