/** The memoized backtracking search for a linearization. */

import type { CompleteOperation, Operation } from "../operations/history.ts";
import type { AppendOnlyPruning, SequentialObject } from "../operations/sequential-object.ts";
import { ILLEGAL_STEP, SequentialObjectAutomaton } from "./automaton.ts";
import { CallReturnLinkedList, COMPLETE_CALLS_LIST_HEAD, RETURN_EVENT_MARKER } from "./event-list.ts";
import { LinearizedOperationSet } from "./linearized-set.ts";
import { VisitedConfigurations } from "./visited-configurations.ts";

/** How often it is asked whether to go on. */
export const CONFIGURATIONS_PER_POLL = 256;

/** How far a search looks for the next read. */
const MAX_EVENTS_AHEAD = 256;

/** What a search may spend. */
export interface LinearizeLimits {
  /** Sets of linearized operations, each with the state they lead to. */
  readonly maxConfigurations: number;
  /** Memory for configurations and states, by an estimate. */
  readonly maxBytes: number;
  /** Asked every few hundred configurations; `false` ends the search. */
  readonly keepGoing: () => boolean;
}

export type LinearizeLimit = "configurations" | "bytes" | "deadline";

/** `found`: a linearization, as indices of operations in order. `none`: there is none. `cut`: a limit was
 *  reached. */
export type LinearizationOutcome = (
  | { readonly kind: "found"; readonly order: readonly number[] }
  | { readonly kind: "none" }
  | { readonly kind: "cut"; readonly limit: LinearizeLimit }
) & {
  readonly configurations: number;
  /** Position of the furthest return that stopped a partial linearization; all before it can be
   *  linearized. */
  readonly furthest: number;
};

/** Told of each partial linearization that gets at least as far as those before it: the position of the
 *  return that stops it, its operations in order (a view of the search's own array), and the state it ends
 *  in. */
export type DeadEndObserver<State> = (position: number, order: Int32Array, state: State) => void;

/** Looks for a linearization of `operations` that `object` allows; they stand as `compareCompleteCallsFirst` puts them.
 *  Wing & Gong (1993) with Lowe's memo (2017); exponential in the worst case. */
export function findLinearization<State>(
  operations: readonly Operation[],
  object: SequentialObject<State>,
  limits: LinearizeLimits,
  observer?: DeadEndObserver<State>,
): LinearizationOutcome {
  return new Search(operations, object, limits, observer).run();
}

/** Like {@link findLinearization}, but drops states that the next read rules out by `growth`. Only `found` says anything: the other
 *  outcomes have not seen all dead ends, and pending operations are not reckoned with. */
export function linearizeWithLookahead<State>(
  operations: readonly Operation[],
  object: SequentialObject<State>,
  limits: LinearizeLimits,
): LinearizationOutcome {
  return new Search(operations, object, limits, undefined, object.growth).run();
}

/** Complete operations before pending ones, each by invocation. */
export function compareCompleteCallsFirst(a: Operation, b: Operation): number {
  if (a.kind !== b.kind) return a.kind === "complete" ? -1 : 1;
  return a.invoked - b.invoked;
}

/** Depth first: a partial linearization is extended by an operation called before the first return it
 *  lacks. Read-only operations are taken as soon as they are legal and for good: that can spoil nothing.
 *  Then come the other complete operations in turn, and last the pending ones: of equal pending ones the
 *  first called, since it can take the place of any other, and none whose effect the next operation undoes. */
class Search<State> {
  readonly #operations: readonly Operation[];
  readonly #growth: AppendOnlyPruning<State> | undefined;
  readonly #limits: LinearizeLimits;
  readonly #observer: DeadEndObserver<State> | undefined;
  readonly #automaton: SequentialObjectAutomaton<State>;
  readonly #events: CallReturnLinkedList;
  readonly #linearized: LinearizedOperationSet;
  readonly #visited = new VisitedConfigurations();
  readonly #completeCount: number;
  readonly #isReadOnly: Uint8Array;
  readonly #previousEqualCall: Int32Array;

  // The partial linearization, and for each of its operations what was the case before it was taken.
  readonly #order: Int32Array;
  readonly #stateBefore: Int32Array;
  readonly #wallBefore: Int32Array;
  #depth = 0;
  #state = SequentialObjectAutomaton.initial;
  /** How many complete operations are not linearized. */
  #missing: number;
  /** The entry of the next operation to try. */
  #entry = 0;
  /** The first return that is lacking, once the complete operations called before it were tried; till
   *  then, the end. */
  #wall = 0;
  #furthest = Number.NEGATIVE_INFINITY;

  constructor(
    operations: readonly Operation[],
    object: SequentialObject<State>,
    limits: LinearizeLimits,
    observer: DeadEndObserver<State> | undefined,
    growth?: AppendOnlyPruning<State>,
  ) {
    const count = operations.length;
    this.#operations = operations;
    this.#growth = growth;
    this.#limits = limits;
    this.#observer = observer;
    this.#automaton = new SequentialObjectAutomaton(object, operations);
    this.#events = new CallReturnLinkedList(operations);
    this.#completeCount = operations.filter((operation) => operation.kind === "complete").length;
    this.#linearized = new LinearizedOperationSet(this.#completeCount, count - this.#completeCount);
    this.#isReadOnly = new Uint8Array(
      operations.map((operation) => (object.isReadOnly?.(operation) ? 1 : 0)),
    );
    this.#previousEqualCall = previousEqualCalls(this.#automaton, this.#completeCount, count);
    this.#order = new Int32Array(count);
    this.#stateBefore = new Int32Array(count);
    this.#wallBefore = new Int32Array(count);
    this.#missing = this.#completeCount;
  }

  run(): LinearizationOutcome {
    const { next, operationAt, firstPending } = this.#events;
    this.#takeReads();
    while (this.#missing > 0) {
      const operation = operationAt[this.#entry]!;
      if (this.#entry >= this.#wall) {
        if (!this.#takeBack()) {
          this.#automaton.requireAllUnchanged();
          return this.#outcome({ kind: "none" });
        }
      } else if (operation === RETURN_EVENT_MARKER) {
        this.#noteDeadEnd();
        this.#wall = this.#entry;
        this.#entry = next[firstPending]!;
        continue;
      } else {
        const after = this.#automaton.step(this.#state, operation);
        if (
          after !== ILLEGAL_STEP &&
          this.#isUseful(operation, after) &&
          !this.#isSpared(operation, after) &&
          !this.#isRuledOut(operation, after)
        ) {
          this.#linearized.add(operation);
          if (this.#visited.add(this.#linearized, after)) {
            this.#take(operation, after);
            this.#takeReads();
            const limit = this.#limitReached();
            if (limit !== undefined) return this.#outcome({ kind: "cut", limit });
            continue;
          }
          this.#linearized.delete(operation);
        }
      }
      this.#entry = next[this.#entry]!;
    }
    return this.#outcome({ kind: "found", order: Array.from(this.#order.subarray(0, this.#depth)) });
  }

  #take(operation: number, after: number): void {
    this.#order[this.#depth] = operation;
    this.#stateBefore[this.#depth] = this.#state;
    this.#wallBefore[this.#depth] = this.#wall;
    this.#depth++;
    if (operation < this.#completeCount) this.#missing--;
    this.#events.takeOut(operation);
    this.#state = after;
  }

  #takeReads(): void {
    const { next, operationAt, end } = this.#events;
    this.#wall = end;
    let entry = next[COMPLETE_CALLS_LIST_HEAD]!;
    for (
      let operation = operationAt[entry]!;
      operation !== RETURN_EVENT_MARKER;
      operation = operationAt[entry]!
    ) {
      if (this.#isReadOnly[operation] === 1 && this.#isLegalRead(operation)) {
        this.#linearized.add(operation);
        this.#take(operation, this.#state);
      }
      entry = next[entry]!;
    }
    this.#entry = next[COMPLETE_CALLS_LIST_HEAD]!;
  }

  #isLegalRead(operation: number): boolean {
    const after = this.#automaton.step(this.#state, operation);
    if (after === ILLEGAL_STEP || after === this.#state) return after === this.#state;
    throw new Error(
      "an operation that isReadOnly calls read-only changed the state; usually apply writes there, or key tells equal states apart",
    );
  }

  /** Undoes the last operation that was a choice, and the reads since. Says whether there was one. */
  #takeBack(): boolean {
    let operation: number;
    do {
      if (this.#depth === 0) return false;
      operation = this.#order[--this.#depth]!;
      this.#events.putBack(operation);
      this.#linearized.delete(operation);
      if (operation < this.#completeCount) this.#missing++;
    } while (this.#isReadOnly[operation] === 1);
    this.#state = this.#stateBefore[this.#depth]!;
    this.#wall = this.#wallBefore[this.#depth]!;
    this.#entry = this.#events.callOf[operation]!;
    return true;
  }

  /**
   * Whether an operation is worth linearizing next. A pending one is not if it changes nothing, or if an earlier pending one with
   * the same method and arguments is not linearized yet, and so can take its place.
   */
  #isUseful(operation: number, after: number): boolean {
    if (operation < this.#completeCount) return true;
    const previous = this.#previousEqualCall[operation]!;
    return after !== this.#state && (previous === NO_EQUAL_CALL || this.#linearized.has(previous));
  }

  /** Whether `operation` leads to the same state without the pending operation that was taken last. Where that
   *  one is not taken, which is tried too, all that follows is possible as well, and more is left. */
  #isSpared(operation: number, after: number): boolean {
    const last = this.#depth - 1;
    if (last < 0 || this.#order[last]! < this.#completeCount) return false;
    return this.#automaton.step(this.#stateBefore[last]!, operation) === after;
  }

  /** Whether the read that returns next contradicts the state after `taken`, with nothing but additions called before its return. */
  #isRuledOut(taken: number, after: number): boolean {
    const growth = this.#growth;
    if (growth === undefined) return false;
    const { next, operationAt, returnOf, end } = this.#events;
    let read: CompleteOperation | undefined;
    for (
      let entry = next[COMPLETE_CALLS_LIST_HEAD]!, until = end, looks = 0;
      entry < until;
      entry = next[entry]!
    ) {
      if (++looks > MAX_EVENTS_AHEAD) return false;
      const operation = operationAt[entry]!;
      if (operation === RETURN_EVENT_MARKER || operation === taken) continue;
      if (this.#isReadOnly[operation] === 0) {
        if (!growth.isAddition(this.#operations[operation]!)) return false;
      } else if (returnOf[operation]! < until) {
        until = returnOf[operation]!;
        read = this.#operations[operation] as CompleteOperation;
      }
    }
    return read !== undefined && !growth.canLeadTo(this.#automaton.stateAt(after), read);
  }

  #noteDeadEnd(): void {
    const position = this.#events.positionAt[this.#entry]!;
    if (position < this.#furthest) return;
    this.#furthest = position;
    this.#observer?.(position, this.#order.subarray(0, this.#depth), this.#automaton.stateAt(this.#state));
  }

  #limitReached(): LinearizeLimit | undefined {
    const { size } = this.#visited;
    if (this.#missing === 0) return undefined;
    if (size >= this.#limits.maxConfigurations) return "configurations";
    if (size % CONFIGURATIONS_PER_POLL !== 0) return undefined;
    if (this.#visited.bytes + this.#automaton.bytes > this.#limits.maxBytes) return "bytes";
    return this.#limits.keepGoing() ? undefined : "deadline";
  }

  #outcome<Answer>(answer: Answer): Answer & { configurations: number; furthest: number } {
    return { ...answer, configurations: this.#visited.size, furthest: this.#furthest };
  }
}

const NO_EQUAL_CALL = -1;

/** For each pending operation, the latest earlier pending one with the same method and arguments, or `NO_EQUAL_CALL`. */
function previousEqualCalls(
  automaton: SequentialObjectAutomaton<unknown>,
  firstPending: number,
  count: number,
): Int32Array {
  const previous = new Int32Array(count).fill(NO_EQUAL_CALL);
  const latest = new Map<number, number>();
  for (let operation = firstPending; operation < count; operation++) {
    previous[operation] = latest.get(automaton.classOf(operation)) ?? NO_EQUAL_CALL;
    latest.set(automaton.classOf(operation), operation);
  }
  return previous;
}
