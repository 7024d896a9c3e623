/** Numbers the states of a sequential object and caches its transitions for the search. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { type Operation, operationResultOf } from "../operations/history.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { isSameValue, type Value, valueIdentityKey } from "../operations/value.ts";
import { AutomatonTransitionCache, TRANSITION_NOT_CACHED } from "./step-table.ts";

/** The answer of `SequentialObjectAutomaton.step` where the object would not give the recorded result. */
export const ILLEGAL_STEP = -1;

/** Steps after which it is looked whether the state before is as it was. */
const WATCHED_STEPS = 512;

/** Where operations fall into more classes, few are alike, and finding those costs more than sharing their steps saves. */
const MAX_SHARED_CLASSES = 512;

/** A sequential object as seen by some operations, in small integers: states are numbered as they are met,
 *  and a step that was computed once is remembered. */
export class SequentialObjectAutomaton<State> {
  /** The number of the initial state. */
  static readonly initial = 0;

  readonly #object: SequentialObject<State>;
  readonly #operations: readonly Operation[];
  readonly #states: State[] = [];
  readonly #numberOf = new Map<string | number, number>();
  readonly #steps = new AutomatonTransitionCache();
  #watched = 0;
  #keyUnits = 0;
  readonly #classOf: Int32Array;
  /** For each class the recorded result; `undefined` if pending. */
  readonly #results: (Value | undefined)[] = [];

  constructor(object: SequentialObject<State>, operations: readonly Operation[]) {
    this.#object = object;
    this.#operations = operations;
    this.#classOf = this.#classify(operations);
    this.#number(object.initial);
  }

  /** An estimate: a state is taken to be as large as its key. */
  get bytes(): number {
    return this.#steps.bytes + 4 * this.#keyUnits + 200 * this.#states.length;
  }

  /** The class of an operation. Those of one class have the same method, arguments and result; equal pending ones share theirs. */
  classOf(operation: number): number {
    return this.#classOf[operation]!;
  }

  stateAt(number: number): State {
    return this.#states[number]!;
  }

  /** The state after `operation` in `state`, or `ILLEGAL_STEP`. A pending operation is legal in every state. */
  step(state: number, operation: number): number {
    const known = this.#steps.get(state, this.#classOf[operation]!);
    return known === TRANSITION_NOT_CACHED ? this.#computeStep(state, operation) : known;
  }

  #computeStep(state: number, operation: number): number {
    const { method, args } = this.#operations[operation]!;
    const before = this.#states[state]!;
    const operationClass = this.#classOf[operation]!;
    const recorded = this.#results[operationClass];
    const [after, result = null] = this.#object.apply(before, method, args, recorded);
    if (state === SequentialObjectAutomaton.initial || this.#watched++ < WATCHED_STEPS)
      this.#requireUnchanged(state, method);
    const isLegal = recorded === undefined || isSameValue(recorded, result);
    const successor = !isLegal ? ILLEGAL_STEP : after === before ? state : this.#number(after);
    this.#steps.add(state, operationClass, successor);
    return successor;
  }

  /** @throws Error if the state of that number has another key than when it was met */
  #requireUnchanged(state: number, method?: string): void {
    const key = this.#object.key(this.#states[state]!);
    // A key that is an object is equal to no other.
    if (typeof key === "object" || this.#numberOf.get(key) === state) return;
    const call = method === undefined ? "apply" : `apply of ${method}`;
    throw new Error(
      `${call} changed the state that it was given, or key is not a function of the state; apply must return a new state and leave the old one as it was`,
    );
  }

  /** Looks at all states once more, for a change that came later than the first steps.  @throws Error */
  requireAllUnchanged(): void {
    for (let state = 0; state < this.#states.length; state++) this.#requireUnchanged(state);
  }

  #number(state: State): number {
    const key = this.#object.key(state);
    const known = this.#numberOf.get(key);
    if (known !== undefined) return known;
    const number = this.#states.push(state) - 1;
    this.#keyUnits += String(key).length;
    this.#numberOf.set(key, number);
    return number;
  }

  #classify(operations: readonly Operation[]): Int32Array {
    const classes = new Map<string, number>();
    const classOf = new Int32Array(operations.length);
    for (let i = 0; i < operations.length; i++) {
      const operation = operations[i]!;
      const result = operationResultOf(operation);
      const fresh = this.#results.length;
      const isAlone = result !== undefined && classes.size >= MAX_SHARED_CLASSES;
      classOf[i] = isAlone ? fresh : getOrCreate(classes, textOf(operation, result), () => fresh);
      if (classOf[i] === fresh) this.#results.push(result);
    }
    return classOf;
  }
}

function textOf({ method, args }: Operation, result: Value | undefined): string {
  return `${method}${valueIdentityKey(args)}${result === undefined ? "" : valueIdentityKey(result)}`;
}
