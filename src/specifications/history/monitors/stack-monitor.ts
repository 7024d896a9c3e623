/** Decides the history of a stack with distinct items. Without pending pops, it takes n log n time and always answers. */

import { type NestedItemLifetime, nestItemLifetimes } from "./nesting.ts";
import {
  type CollectionItemLifetimes,
  heldItemCountsByMoment,
  type LinearizationMonitorResult,
  type LinearizationPoint,
  type LinearizationWindow,
  linearizeEmptyRemovals,
  NO_OPERATION,
  narrowedItemLifetime,
} from "./stays.ts";

/** Each round nests all stays anew. Hardly a history needs more than three. */
const MAX_ROUNDS = 20;
const MAX_GUESSES = 4;

/**
 * An unseen item that is in the way must leave through a pending pop, and which through which is not known. At first, each
 * may leave as soon as the first pending pop is called; if that fails, nothing succeeds. Where more items then leave than
 * pops were called, one that can wait is made to, in the next round. That choice is a guess, so later failures prove nothing.
 */
export function linearizeStackHistory(
  all: CollectionItemLifetimes,
  keepGoing: () => boolean,
): LinearizationMonitorResult {
  const { takers, end } = all;
  const latest = latestPops(all);
  const needed = latest.filter(({ until }) => until < end.to).sort((a, b) => a.until - b.until);
  if (needed.some(({ until }, i) => (takers[i] ?? end).from > until)) return "none";
  for (let guess = 0; guess < MAX_GUESSES; guess++) {
    const decision = decideByRounds(all, latest, guess, keepGoing);
    if (decision !== "undecided") return decision;
  }
  return "undecided";
}

/** @param guess how many of the items that can wait are passed over, from the one that leaves last */
function decideByRounds(
  all: CollectionItemLifetimes,
  latest: readonly Push[],
  guess: number,
  keepGoing: () => boolean,
): LinearizationMonitorResult {
  const { stays, unseen, empties, takers, end } = all;
  const exits = unseen.map(() => takers[0] ?? end);
  for (let round = 0; round < MAX_ROUNDS && keepGoing(); round++) {
    const whole = [...stays, ...unseen.map((entry, i) => narrowedItemLifetime(entry, exits[i]!))];
    const placed = linearizeEmptyRemovals(empties, heldItemCountsByMoment(whole, end));
    const nested = placed && nestItemLifetimes(whole, end);
    if (nested === undefined) return round === 0 ? "none" : "undecided";
    const seen = nested.filter(({ stay }) => stay.exit.to < end.to);
    const { order, removals } = run(all, seen, placed!);
    const waiting: number[] = [];
    let taken = 0;
    let isLate = false;
    for (const { item, at } of removals) {
      waiting.push(item);
      const taker = takers[taken++] ?? end;
      if (taker.from <= at) continue;
      const patient = waiting.filter((one) => latest[one]!.until >= taker.from);
      const chosen = patient.at(-1 - (guess % patient.length))!;
      waiting.splice(waiting.lastIndexOf(chosen), 1);
      exits[chosen] = taker;
      isLate = true;
    }
    if (!isLate) return order;
  }
  return "undecided";
}

/** Whatever is pushed strictly between two moments must be popped by a third. */
interface Span {
  readonly after: number;
  readonly before: number;
  readonly until: number;
}

/** For each unseen item, a moment after which it is in the way in every linearization. */
function latestPops({ stays, unseen, empties, end }: CollectionItemLifetimes): Push[] {
  return bestPushes(unseen, end, [
    ...stays.map(({ entry, exit }) => ({ after: entry.to, before: exit.from, until: exit.to })),
    ...empties.map(({ from, to }) => ({ after: -1, before: from, until: to })),
  ]);
}

/** The moment of a push, and until when its item can stay. */
interface Push {
  readonly at: number;
  readonly until: number;
}

/** For each entry, the moment that lets its item stay longest. */
function bestPushes(
  entries: readonly LinearizationWindow[],
  end: LinearizationWindow,
  spans: Span[],
): Push[] {
  if (entries.length === 0) return [];
  const untilAt = new Int32Array(end.to + 1).fill(end.to);
  // The spans that end first write their moments first, and later ones skip what is written.
  const next = untilAt.map((_, moment) => moment);
  const unwrittenFrom = (moment: number): number => {
    let at = moment;
    while (next[at] !== at) at = next[at] = next[next[at]!]!;
    return at;
  };
  for (const { after, before, until } of spans.sort((a, b) => a.until - b.until)) {
    for (let at = unwrittenFrom(after + 1); at < before; at = unwrittenFrom(at)) {
      untilAt[at] = until;
      next[at] = at + 1;
    }
  }
  return entries.map(({ from, to }) => {
    let at = from;
    for (let moment = from; moment <= to; moment++) if (untilAt[moment]! >= untilAt[at]!) at = moment;
    return { at, until: untilAt[at]! };
  });
}

/** A step of the stack. Those of one moment come in the order of `KINDS`. */
interface Move extends LinearizationPoint {
  readonly kind: (typeof KINDS)[number];
  /** Its index, if the item is unseen. */
  readonly item?: number;
}

const KINDS = ["pop", "empty", "passing", "unseen", "push"] as const;

/** Runs the stack. Each unseen item leaves only when it is in the way, through the next pending pop, called yet or not. */
function run(
  { unseen, takers, end }: CollectionItemLifetimes,
  nested: readonly NestedItemLifetime[],
  empties: readonly LinearizationPoint[],
) {
  const pushes = bestPushes(unseen, end, [
    ...nested.map(({ pushed, popped }) => ({ after: pushed, before: popped, until: popped })),
    ...empties.map(({ at }) => ({ after: -1, before: at, until: at })),
  ]);
  const moves: Move[] = [
    ...nested.flatMap(({ stay: { entry, exit }, pushed, popped }): Move[] =>
      pushed < popped
        ? [{ kind: "push", at: pushed, operation: entry.operation }]
        : [entry, exit].map(({ operation }) => ({ kind: "passing", at: pushed, operation })),
    ),
    ...nested
      .toReversed()
      .flatMap(({ stay, pushed, popped }): Move[] =>
        pushed < popped ? [{ kind: "pop", at: popped, operation: stay.exit.operation }] : [],
      ),
    ...empties.map((empty): Move => ({ kind: "empty", ...empty })),
    ...pushes.map(({ at }, item): Move => ({ kind: "unseen", at, operation: unseen[item]!.operation, item })),
  ].sort((a, b) => a.at - b.at || KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));

  const order: number[] = [];
  const removals: { readonly item: number; readonly at: number }[] = [];
  const stack: (number | undefined)[] = [];
  for (const { kind, at, operation, item } of moves) {
    if (kind === "push" || kind === "unseen") stack.push(item);
    else if (kind !== "passing") {
      for (let top = stack.pop(); top !== undefined; top = stack.pop()) {
        order.push((takers[removals.length] ?? end).operation);
        removals.push({ item: top, at });
      }
    }
    if (operation !== NO_OPERATION) order.push(operation);
  }
  return { order, removals };
}
