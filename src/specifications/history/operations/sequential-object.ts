/** The interface that every sequential specification implements. */

import type { CompleteOperation, Operation } from "./history.ts";
import type { Value } from "./value.ts";

/**
 * The specification of a history: an object whose methods run one at a time, each a function of the state and its
 * arguments.
 */
export interface SequentialObject<State> {
  readonly initial: State;

  /** The state after a call and the call's result; `state` itself stays as it was. Only an object whose calls have
   *  several outcomes needs `recorded`, the result that the history has: see `nondeterministic`. No result counts as `null`.
   *  @throws RangeError if the object has no such method, or not with such arguments */
  apply(state: State, method: string, args: readonly Value[], recorded?: Value): readonly [State, Value];

  /** Equal for two states exactly if no sequence of calls can tell them apart. */
  key(state: State): string | number;

  /** A state as a reader wants to see it; its key if absent. */
  describe?(state: State): string;

  /** The part of the object that `operation` touches, if the object falls into parts that share nothing: each
   *  part is then checked by itself (P-compositionality, Horn & Kroening 2015). */
  partition?(operation: Operation): string;

  /** Whether `operation` leaves every state as it is in which it can have the recorded result, such as a
   *  read or a compare-and-set that failed. Only a saving: `false` is always right. */
  isReadOnly?(operation: Operation): boolean;

  /** For objects that most calls only add to. Only a saving: wrong answers cost time and change no verdict. */
  readonly growth?: AppendOnlyPruning<State>;
}

/** Lets a search drop an order of additions as soon as a later read contradicts it. */
export interface AppendOnlyPruning<State> {
  /** Whether `operation` only adds to the state. */
  isAddition(operation: Operation): boolean;
  /** Whether additions can lead from `state` to one in which `read` has its recorded result. */
  canLeadTo(state: State, read: CompleteOperation): boolean;
}
