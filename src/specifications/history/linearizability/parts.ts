/** Partitions a history into parts that can be checked independently. */

import type { History, Operation } from "../operations/history.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { compareCompleteCallsFirst } from "./search.ts";

/** The operations of a history on a part of the object that shares nothing with the rest. */
export interface IndependentSubhistory {
  /** The instance, if the history has several, and what the object calls the part. Empty if there is one
   *  part. */
  readonly name: string;
  /** Indices into the history, in the order that a search wants. */
  readonly operations: readonly number[];
}

/** A history is linearizable exactly if each of its parts is: instances because linearizability is local
 *  (Herlihy & Wing 1990), parts of one instance by P-compositionality (Horn & Kroening 2015). */
export function independentSubhistories(
  history: History,
  object: SequentialObject<unknown>,
): IndependentSubhistory[] {
  const parts = new Map<string, number[]>();
  for (let index = 0; index < history.length; index++) {
    const name = subhistoryNameOf(history[index]!, object);
    const part = parts.get(name);
    if (part === undefined) parts.set(name, [index]);
    else part.push(index);
  }
  return Array.from(parts, ([name, operations]) => ({
    name,
    operations: operations.sort((a, b) => compareCompleteCallsFirst(history[a]!, history[b]!)),
  }));
}

/** The name of the part that an operation belongs to. */
export function subhistoryNameOf(operation: Operation, object: SequentialObject<unknown>): string {
  const { instance } = operation;
  const part = object.partition?.(operation);
  return instance === undefined || part === undefined ? (instance ?? part ?? "") : `${instance} ${part}`;
}
