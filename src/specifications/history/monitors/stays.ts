/** The history of a queue or a stack as the stays of its items: when each may have entered, and when it may have left. */

import { partitionPoint } from "../../../base/long-list.ts";
import type { Operation } from "../operations/history.ts";
import { canonicalText, type Value } from "../operations/value.ts";

/** The answer of a monitor: a linearization as indices of operations, that there is none, or that it cannot tell. */
export type LinearizationMonitorResult = readonly number[] | "none" | "undecided";

/** The moments at which an operation may take effect, both included. Moment `n` lies just after event `n`. */
export interface LinearizationWindow {
  readonly from: number;
  readonly to: number;
  /** Index of the operation; `NO_OPERATION` for what the history does not have. */
  readonly operation: number;
}

export const NO_OPERATION = -1;

/** An item is certainly held at the moments strictly between `entry.to` and `exit.from`. */
export interface ItemLifetime {
  readonly entry: LinearizationWindow;
  readonly exit: LinearizationWindow;
}

export interface CollectionItemLifetimes {
  /** One for each item that a call has returned. */
  readonly stays: readonly ItemLifetime[];
  /** The entries of the items that went in for certain and that no call has returned, by their ends. */
  readonly unseen: readonly LinearizationWindow[];
  /** The calls that found nothing to take. */
  readonly empties: readonly LinearizationWindow[];
  /** Pending calls that may have taken an unseen item, by their beginnings. */
  readonly takers: readonly LinearizationWindow[];
  /** A moment after all events, at which whatever is left counts as leaving. */
  readonly end: LinearizationWindow;
}

/** The names of the methods of a collection, and what it holds at first. */
export interface CollectionSignature {
  readonly put: string;
  readonly take: string;
  readonly initial: readonly Value[];
}

/** The stays, if no item is put in twice and none is null. An item that a pending call put in counts only once it is seen. */
export function itemLifetimesOf(
  operations: readonly Operation[],
  { put, take, initial }: CollectionSignature,
): CollectionItemLifetimes | "none" | "undecided" {
  const { windows, end } = windowsOf(operations, 2 * initial.length);
  const entries = new Map<string, LinearizationWindow>();
  const enter = (item: Value, entry: LinearizationWindow): boolean =>
    item !== null && entries.size < entries.set(canonicalText(item), entry).size;
  for (const [i, item] of initial.entries())
    if (!enter(item, { from: 2 * i, to: 2 * i, operation: NO_OPERATION })) return "undecided";
  for (const [i, operation] of operations.entries()) {
    if (operation.method === take) continue;
    const isPut = operation.method === put && operation.args.length === 1;
    const isSilent = operation.kind === "pending" || operation.result === null;
    if (!isPut || !isSilent || !enter(operation.args[0]!, windows[i]!)) return "undecided";
  }

  const [stays, empties, takers]: [ItemLifetime[], LinearizationWindow[], LinearizationWindow[]] = [
    [],
    [],
    [],
  ];
  for (const [i, operation] of operations.entries()) {
    if (operation.method !== take) continue;
    const exit = windows[i]!;
    if (operation.kind === "pending") takers.push(exit);
    else if (operation.result === null) empties.push(exit);
    else {
      const item = canonicalText(operation.result);
      const entry = entries.get(item);
      if (entry === undefined || entry.from > exit.to) return "none";
      entries.delete(item);
      stays.push(narrowedItemLifetime(entry, exit));
    }
  }
  const unseen = [...entries.values()].filter(({ to }) => to < end.to).sort((a, b) => a.to - b.to);
  return { stays, unseen, empties, takers: takers.sort((a, b) => a.from - b.from), end };
}

/** Narrows the windows to what the order of entry and exit leaves of them. */
export function narrowedItemLifetime(entry: LinearizationWindow, exit: LinearizationWindow): ItemLifetime {
  return {
    entry: entry.to > exit.to ? { ...entry, to: exit.to } : entry,
    exit: exit.from < entry.from ? { ...exit, from: entry.from } : exit,
  };
}

/** Numbers the events from `first` on. The window of a pending operation lasts to the end. */
function windowsOf(
  operations: readonly Operation[],
  first: number,
): { windows: LinearizationWindow[]; end: LinearizationWindow } {
  const positions = Float64Array.from(
    operations.flatMap((one) => (one.kind === "complete" ? [one.invoked, one.returned] : [one.invoked])),
  ).sort();
  const eventAt = (position: number): number =>
    first + partitionPoint(positions.length, (i) => positions[i]! < position);
  const last = first + positions.length + 1;
  const windows = operations.map((one, operation) => {
    return {
      from: eventAt(one.invoked),
      to: one.kind === "complete" ? eventAt(one.returned) - 1 : last,
      operation,
    };
  });
  return { windows, end: { from: last, to: last, operation: NO_OPERATION } };
}

/** By moment, how many of the items are held for certain. */
export function heldItemCountsByMoment(stays: readonly ItemLifetime[], end: LinearizationWindow): Int32Array {
  const counts = new Int32Array(end.to + 1);
  for (const { entry, exit } of stays) {
    if (entry.to >= exit.from) continue;
    counts[entry.to + 1]!++;
    counts[exit.from]!--;
  }
  for (let moment = 1; moment < counts.length; moment++) counts[moment]! += counts[moment - 1]!;
  return counts;
}

/** An operation at the moment at which it takes effect. */
export interface LinearizationPoint {
  readonly at: number;
  readonly operation: number;
}

/** For each call that found nothing, the last moment at which no item is held for certain; `undefined` if one has none. */
export function linearizeEmptyRemovals(
  empties: readonly LinearizationWindow[],
  held: Int32Array,
): LinearizationPoint[] | undefined {
  const placed: LinearizationPoint[] = [];
  for (const { from, to, operation } of empties) {
    let at = to;
    while (at >= from && held[at]! > 0) at--;
    if (at < from) return undefined;
    placed.push({ at, operation });
  }
  return placed.sort((a, b) => a.at - b.at);
}
