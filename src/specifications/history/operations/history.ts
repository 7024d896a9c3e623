/** Defines histories and their operations, and checks that a history is well formed. */

import type { Value } from "./value.ts";

/** The operations that clients saw, in any order. The positions of their events give the order in time. */
export type History = readonly Operation[];

/** One call of a method by a client. A pending one may or may not have taken effect; nobody saw its
 *  result. */
export type Operation = CompleteOperation | PendingOperation;

export interface CompleteOperation extends Invocation {
  readonly kind: "complete";
  /** Position of the return. */
  readonly returned: number;
  readonly result: Value;
}

export interface PendingOperation extends Invocation {
  readonly kind: "pending";
  /** Position at which the client stopped waiting, after which it may call again; absent if it still
   *  waits. */
  readonly abandoned?: number;
}

interface Invocation {
  readonly client: string;
  /** Which of several independent objects is called; absent if the history is about one. */
  readonly instance?: string;
  readonly method: string;
  readonly args: readonly Value[];
  /** Position of the invocation in the total order of all events of the history. */
  readonly invoked: number;
}

/** Position after which the client of `operation` may call again. */
export function operationEndPosition(operation: Operation): number {
  return operation.kind === "complete"
    ? operation.returned
    : (operation.abandoned ?? Number.POSITIVE_INFINITY);
}

/** The result of an operation; `undefined` if it is pending. */
export function operationResultOf(operation: Operation): Value | undefined {
  return operation.kind === "complete" ? operation.result : undefined;
}

/** @throws RangeError if two events share a position, an operation ends before it begins, or a client has two
 *  operations in flight. */
export function requireWellFormedHistory(history: History): void {
  requireDistinctPositions(history);
  const latest = new Map<string, Operation>();
  for (const operation of history.toSorted((a, b) => a.invoked - b.invoked)) {
    const { client, invoked } = operation;
    if (operationEndPosition(operation) < invoked) {
      throw new RangeError(
        `client ${client} has a return at ${operationEndPosition(operation)} before its call at ${invoked}`,
      );
    }
    const previous = latest.get(client);
    if (previous !== undefined && operationEndPosition(previous) > invoked) {
      throw new RangeError(
        `client ${client} has two operations in flight: it called ${operation.method} at ${invoked}, ` +
          `while ${previous.method}, called at ${previous.invoked}, had not returned`,
      );
    }
    latest.set(client, operation);
  }
}

function requireDistinctPositions(history: History): void {
  // Sorting numbers is quicker than remembering who has which, which only matters where two are the same.
  const positions = new Float64Array(2 * history.length);
  for (let index = 0; index < history.length; index++) {
    const operation = history[index]!;
    const end = operationEndPosition(operation);
    positions[2 * index] = operation.invoked;
    positions[2 * index + 1] = end === Number.POSITIVE_INFINITY ? Number.NaN : end;
  }
  positions.sort();
  let at = 1;
  while (at < positions.length && positions[at] !== positions[at - 1]) at++;
  if (at >= positions.length) return;
  const clientAt = new Map<number, string>();
  for (const operation of history) {
    const end = operationEndPosition(operation);
    for (const position of end === Number.POSITIVE_INFINITY
      ? [operation.invoked]
      : [operation.invoked, end]) {
      const other = clientAt.get(position);
      if (other !== undefined) {
        throw new RangeError(
          `clients ${other} and ${operation.client} both have an event at position ${position}`,
        );
      }
      clientAt.set(position, operation.client);
    }
  }
}
