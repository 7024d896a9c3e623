/** Explains a linearizability violation by the shortest prefix of the history that fails. */

import { linearizeByMonitor } from "../monitors/monitor.ts";
import { type History, type Operation, operationResultOf } from "../operations/history.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { sequentialObjectTraitsOf } from "../operations/traits.ts";
import type { Value } from "../operations/value.ts";
import { briefLinearizeLimits, linearizeCollection } from "./collections.ts";
import { defaultLinearizeLimits, type Linearizability } from "./linearize.ts";
import {
  compareCompleteCallsFirst,
  findLinearization,
  type LinearizationOutcome,
  type LinearizeLimits,
} from "./search.ts";

/** Why a history is not linearizable. Operations are indices into the history. */
export interface Explanation {
  /** Position of a return: the events of the part up to and with it cannot be linearized. */
  readonly position: number;
  /** The operation that returns there. */
  readonly returning: number;
  /** Whether the events before that return can be linearized; otherwise a limit ended the search for a
   *  shorter prefix, or there was none, since nobody had brought the value that the operation shows. */
  readonly isShortest: boolean;
  /** The part's operations called up to there, by invocation; those that return later count as pending. */
  readonly operations: readonly number[];
  /** Partial linearizations that got furthest, with different states, the longest first. */
  readonly attempts: readonly FailedLinearization[];
}

export interface FailedLinearization {
  /** In order, each operation with the result it has here. */
  readonly steps: readonly { readonly operation: number; readonly result: Value }[];
  /** The state after them. */
  readonly state: string;
  /** The operation that should be next, since it returned before any other that is left was called. */
  readonly stuck: number;
  /** What it would return in that state; something else was recorded. */
  readonly answer: Value;
}

/** Explains why `history` is not linearizable. Each of a logarithmic number of searches may use all of the
 *  limits. */
export function explain<State>(
  history: History,
  object: SequentialObject<State>,
  verdict: Extract<Linearizability, { kind: "not-linearizable" }>,
  options: Partial<LinearizeLimits> & { readonly maxAttempts?: number } = {},
): Explanation {
  const limits = { ...defaultLinearizeLimits, ...options };
  const part = verdict.part.operations;
  if (verdict.unwritten !== undefined) {
    const { operation: returning } = verdict.unwritten;
    const operations = inOrderOfCalls(prefixOf(history, part, verdict.furthest), history);
    return { position: verdict.furthest, returning, isShortest: false, operations, attempts: [] };
  }
  const { position, isShortest } = shortestBadPrefix(
    history,
    part,
    verdict.furthest,
    (operations) =>
      linearizeCollection(operations, object, limits) ?? findLinearization(operations, object, limits),
  );
  const prefix = prefixOf(history, part, position);
  const { orders, stuck } = furthestOrders(prefix.operations, position, object, limits);
  return {
    position,
    isShortest,
    returning: part.find((index) => returnOf(history[index]!) === position)!,
    operations: inOrderOfCalls(prefix, history),
    attempts: orders.slice(0, options.maxAttempts ?? 3).map((order) => attempt(prefix, object, order, stuck)),
  };
}

/** Partial linearizations of operations that end with a return at `position`, the longest first, and what stops them. */
function furthestOrders<State>(
  operations: readonly Operation[],
  position: number,
  object: SequentialObject<State>,
  limits: LinearizeLimits,
): { orders: (readonly number[])[]; stuck: number } {
  const returningAt = (at: number): number => operations.findIndex((operation) => returnOf(operation) === at);
  const searchWithin = (given: LinearizeLimits) => {
    const deadEnds = new FurthestDeadEnds<State>();
    const { kind } = findLinearization(operations, object, given, (at, order, state) =>
      deadEnds.note(at, order, state),
    );
    return { orders: deadEnds.longestFirst(), stuck: returningAt(deadEnds.position), isCut: kind === "cut" };
  };
  const { collection } = sequentialObjectTraitsOf(object);
  if (collection === undefined) return searchWithin(limits);
  const brief = searchWithin(briefLinearizeLimits(limits));
  if (!brief.isCut) return brief;
  // Where no search gets that far, an order of all that came before the last return shows what goes wrong.
  const stuck = returningAt(position);
  const before = linearizeByMonitor(
    operations.with(stuck, toPending(operations[stuck]!)),
    collection,
    limits.keepGoing,
  );
  if (typeof before === "string") return searchWithin(limits);
  return { orders: [before.includes(stuck) ? before.slice(0, before.indexOf(stuck)) : before], stuck };
}

/**
 * Finds the return at which the shortest prefix without a linearization ends. It is a galloping search that starts at `furthest`,
 * because the return that stopped the search of the whole history is most often the culprit.
 */
function shortestBadPrefix(
  history: History,
  part: readonly number[],
  furthest: number,
  searchPrefix: (operations: readonly Operation[]) => LinearizationOutcome,
): { position: number; isShortest: boolean } {
  const returns = part.map((index) => returnOf(history[index]!)).filter((position) => position !== undefined);
  returns.sort((a, b) => a - b);
  let good = returns.findLastIndex((position) => position < furthest);
  let bad = returns.length - 1;
  let isShortest = true;
  for (let stride = 1; good + 1 < bad;) {
    const candidate = good + Math.min(stride, (bad - good) >>> 1);
    const outcome = searchPrefix(prefixOf(history, part, returns[candidate]!).operations);
    if (outcome.kind === "none") {
      bad = candidate;
    } else {
      good = candidate;
      isShortest = outcome.kind === "found";
      stride *= 2;
    }
  }
  return { position: returns[bad]!, isShortest };
}

interface Prefix {
  /** Indices into the history, in the order that a search wants. */
  readonly indices: readonly number[];
  /** The operations as they stand at the end of the prefix. */
  readonly operations: readonly Operation[];
}

function prefixOf(history: History, part: readonly number[], position: number): Prefix {
  const called = part
    .filter((index) => history[index]!.invoked <= position)
    .map((index) => ({ index, operation: asOf(position, history[index]!) }))
    .sort((a, b) => compareCompleteCallsFirst(a.operation, b.operation));
  return { indices: called.map(({ index }) => index), operations: called.map(({ operation }) => operation) };
}

function inOrderOfCalls({ indices }: Prefix, history: History): number[] {
  return indices.toSorted((a, b) => history[a]!.invoked - history[b]!.invoked);
}

/** What was known of `operation` at `position`. */
function asOf(position: number, operation: Operation): Operation {
  return operation.kind === "pending" || operation.returned <= position ? operation : toPending(operation);
}

function toPending({ client, method, args, invoked }: Operation): Operation {
  return { kind: "pending", client, method, args, invoked };
}

function returnOf(operation: Operation): number | undefined {
  return operation.kind === "complete" ? operation.returned : undefined;
}

/** How many states are kept to choose attempts from. */
const maxKept = 100;

/** For each state the longest of the partial linearizations that end in it and got furthest. */
class FurthestDeadEnds<State> {
  position = Number.NEGATIVE_INFINITY;
  readonly #orders = new Map<State, readonly number[]>();

  note(position: number, order: Int32Array, state: State): void {
    if (position > this.position) this.#orders.clear();
    this.position = position;
    const known = this.#orders.get(state);
    if (known === undefined ? this.#orders.size < maxKept : known.length < order.length) {
      this.#orders.set(state, Array.from(order));
    }
  }

  longestFirst(): (readonly number[])[] {
    return [...this.#orders.values()].sort((a, b) => b.length - a.length);
  }
}

function attempt<State>(
  { indices, operations }: Prefix,
  object: SequentialObject<State>,
  order: readonly number[],
  stuck: number,
): FailedLinearization {
  let state = object.initial;
  const take = (index: number) => {
    const operation = operations[index]!;
    const [after, result = null] = object.apply(
      state,
      operation.method,
      operation.args,
      operationResultOf(operation),
    );
    return [after, result] as const;
  };
  const steps = order.map((index) => {
    const [after, result] = take(index);
    state = after;
    return { operation: indices[index]!, result };
  });
  return {
    steps,
    state: object.describe?.(state) ?? String(object.key(state)),
    stuck: indices[stuck]!,
    answer: take(stuck)[1],
  };
}
