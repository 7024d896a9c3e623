/** A partial linearization that a search extends step by step, and may cut back by any number of steps. */

import { type CompleteOperation, type Operation, operationResultOf } from "../operations/history.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { isSameValue, type Value } from "../operations/value.ts";
import { CallReturnLinkedList, COMPLETE_CALLS_LIST_HEAD, RETURN_EVENT_MARKER } from "./event-list.ts";

/** States may be large. Beyond the last `RECENT_STEPS`, only pending steps and every `CHECKPOINT_STEPS`th keep theirs. */
const RECENT_STEPS = 128;
const CHECKPOINT_STEPS = 32;

export interface PartialLinearizationStep<State> {
  readonly operation: number;
  /** How many operations before it have changed the state. */
  readonly slot: number;
  /** The position of the first return that the order lacked before this step. */
  readonly wall: number;
  states: { readonly earlier: State; readonly before: State; readonly after: State } | undefined;
}

export class PartialLinearization<State> {
  readonly operations: readonly Operation[];
  readonly steps: PartialLinearizationStep<State>[] = [];
  state: State;
  /** The state before the last operation that changed it. */
  earlier: State;
  /** How many operations of the order have changed the state. */
  slot = 0;
  readonly #object: SequentialObject<State>;
  readonly #events: CallReturnLinkedList;
  readonly #isTaken: Uint8Array;

  constructor(operations: readonly Operation[], object: SequentialObject<State>) {
    this.operations = operations;
    this.state = object.initial;
    this.earlier = object.initial;
    this.#object = object;
    this.#events = new CallReturnLinkedList(operations);
    this.#isTaken = new Uint8Array(operations.length);
  }

  has(operation: number): boolean {
    return this.#isTaken[operation] === 1;
  }

  /** Whether `state` is equal to the state after the order. */
  isIn(state: State): boolean {
    return this.#object.key(state) === this.#object.key(this.state);
  }

  isPending(operation: number): boolean {
    return this.operations[operation]!.kind === "pending";
  }

  isReadOnly(operation: number): boolean {
    return this.#object.isReadOnly?.(this.operations[operation]!) === true;
  }

  /** The recorded result of a complete operation. */
  resultOf(operation: number): Value {
    return (this.operations[operation] as CompleteOperation).result;
  }

  /** The position of the return of a complete operation. */
  returnOf(operation: number): number {
    return (this.operations[operation] as CompleteOperation).returned;
  }

  /** The complete operations that may come next, in the order of their returns. */
  enabled(): number[] {
    const { next, operationAt } = this.#events;
    const found: number[] = [];
    for (
      let entry = next[COMPLETE_CALLS_LIST_HEAD]!;
      operationAt[entry] !== RETURN_EVENT_MARKER;
      entry = next[entry]!
    )
      found.push(operationAt[entry]!);
    return found.sort((a, b) => this.returnOf(a) - this.returnOf(b));
  }

  /** The pending operations that were called before `wall` and may change the state, the latest first. */
  pendingBefore(wall: number): number[] {
    const { next, operationAt, positionAt, firstPending, end } = this.#events;
    const found: number[] = [];
    for (let entry = next[firstPending]!; entry !== end && positionAt[entry]! < wall; entry = next[entry]!)
      found.push(operationAt[entry]!);
    return found.reverse().filter((operation) => !this.isReadOnly(operation));
  }

  /**
   * The state after an operation, and its answer; `undefined` if the object throws. A search that looks ahead asks in states in
   * which the operation can never run, so an error there is no fault of the object.
   */
  outcomeOf(operation: number, state: State): { readonly after: State; readonly answer: Value } | undefined {
    const call = this.operations[operation]!;
    try {
      const [after, answer = null] = this.#object.apply(
        state,
        call.method,
        call.args,
        operationResultOf(call),
      );
      return { after, answer };
    } catch {
      return undefined;
    }
  }

  answerOf(operation: number, state: State): Value {
    return this.outcomeOf(operation, state)?.answer ?? null;
  }

  /** Like `outcomeOf`, but also `undefined` if the answer is not the recorded one. */
  legalOutcomeOf(operation: number, state: State): { readonly after: State } | undefined {
    const outcome = this.outcomeOf(operation, state);
    if (outcome === undefined || this.isPending(operation)) return outcome;
    return isSameValue(outcome.answer, this.resultOf(operation)) ? outcome : undefined;
  }

  take(operation: number, after: State, wall: number): void {
    const { steps, earlier, state: before, slot } = this;
    steps.push({ operation, slot, wall, states: { earlier, before, after } });
    const old = steps.length - RECENT_STEPS;
    if (old > 0 && old % CHECKPOINT_STEPS !== 0 && !this.isPending(steps[old]!.operation))
      steps[old]!.states = undefined;
    this.#events.takeOut(operation);
    this.#isTaken[operation] = 1;
    if (after === before) return;
    this.earlier = before;
    this.state = after;
    this.slot++;
  }

  /** Cuts the order back to `length` steps, or to the last kept state before that. */
  cutBackTo(length: number): void {
    for (let step = this.steps.pop(); step !== undefined; step = this.steps.pop()) {
      this.#events.putBack(step.operation);
      this.#isTaken[step.operation] = 0;
      if (this.steps.length > length || step.states === undefined) continue;
      this.state = step.states.before;
      this.earlier = step.states.earlier;
      this.slot = step.slot;
      return;
    }
  }
}
