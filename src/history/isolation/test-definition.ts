/** For tests: the levels of isolation as their definitions read, by trying every order of the transactions. */

import { isSame, type Value } from "../operations/value.ts";
import type { IsolationLevel } from "./isolation-level.ts";
import { identityOf, type Step, type Transaction } from "./transaction.ts";

type State = ReadonlyMap<string | number, Value>;

/** Whether some order of all committed transactions, and of some of the pending ones, explains every read. */
export function isAllowed(
  transactions: readonly Transaction[],
  level: IsolationLevel,
  initial: Value,
): boolean {
  const committed = transactions.filter(({ outcome }) => outcome === "committed");
  const pending = transactions.filter(({ outcome }) => outcome === "pending");
  const isExplained = (all: readonly Transaction[]): boolean => {
    switch (level) {
      case "read-committed":
        return orders(all, () => true).some((order) => readsCommitted(order, initial));
      case "snapshot":
        return hasSnapshots(all, initial);
      case "serializable":
        return orders(all, () => true).some((order) => explainsAll(order, initial));
      case "strict-serializable":
        return orders(all, (first, second) => second.returned >= first.invoked).some((order) =>
          explainsAll(order, initial),
        );
    }
  };
  return subsets(pending).some((some) => isExplained([...committed, ...some]));
}

function subsets<Item>(items: readonly Item[]): Item[][] {
  const [first, ...others] = items;
  if (first === undefined) return [[]];
  return subsets(others).flatMap((some) => [some, [first, ...some]]);
}

/** Every order in which `mayPrecede` holds of each two. */
function orders(
  items: readonly Transaction[],
  mayPrecede: (first: Transaction, second: Transaction) => boolean,
): Transaction[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((first) => {
    const others = items.filter((item) => item !== first);
    if (!others.every((other) => mayPrecede(first, other))) return [];
    return orders(others, mayPrecede).map((order) => [first, ...order]);
  });
}

const isListKey = (steps: readonly Step[], key: Value): boolean =>
  steps.some((step) => isSame(step.key, key) && (step.kind === "append" || Array.isArray(step.value)));

function valueIn(state: State, key: Value, initial: Value, isList: boolean): Value {
  return state.get(identityOf(key)) ?? (isList ? [] : initial);
}

function written(value: Value, step: Step): Value {
  return step.kind === "append" ? [...((value ?? []) as Value[]), step.value] : step.value;
}

const isRead = (seen: Value, { value }: Step, isList: boolean): boolean =>
  isSame(seen, isList ? (value ?? []) : value);

/** The state after the steps, if they read what is there. */
function after(
  state: State,
  { steps, outcome }: Transaction,
  initial: Value,
  all: readonly Step[],
): State | undefined {
  const next = new Map(state);
  for (const step of steps) {
    const isList = isListKey(all, step.key);
    const value = valueIn(next, step.key, initial, isList);
    if (step.kind !== "read") next.set(identityOf(step.key), written(value, step));
    else if (outcome === "committed" && !isRead(value, step, isList)) return undefined;
  }
  return next;
}

function explainsAll(order: readonly Transaction[], initial: Value): boolean {
  const all = order.flatMap(({ steps }) => steps);
  let state: State | undefined = new Map();
  for (const transaction of order) {
    state = after(state, transaction, initial, all);
    if (state === undefined) return false;
  }
  return true;
}

/** Each transaction sees one state that there was when it began, and of two that write the same key, one begins after the
 *  other has committed. */
function hasSnapshots(transactions: readonly Transaction[], initial: Value): boolean {
  const all = transactions.flatMap(({ steps }) => steps);
  const keysOf = ({ steps }: Transaction): Set<string | number> =>
    new Set(steps.filter(({ kind }) => kind !== "read").map(({ key }) => identityOf(key)));
  const goOn = (
    waiting: readonly Transaction[],
    running: readonly { transaction: Transaction; next: State; since: number }[],
    state: State,
    changed: ReadonlyMap<string | number, number>,
    now: number,
  ): boolean => {
    if (waiting.length === 0 && running.length === 0) return true;
    return (
      waiting.some((transaction) => {
        const next = after(state, transaction, initial, all);
        if (next === undefined) return false;
        const others = waiting.filter((other) => other !== transaction);
        return goOn(others, [...running, { transaction, next, since: now }], state, changed, now + 1);
      }) ||
      running.some((one) => {
        const keys = [...keysOf(one.transaction)];
        if (keys.some((key) => (changed.get(key) ?? -1) > one.since)) return false;
        const committed = new Map(state);
        const changes = new Map(changed);
        for (const key of keys) {
          committed.set(key, one.next.get(key)!);
          changes.set(key, now);
        }
        return goOn(
          waiting,
          running.filter((other) => other !== one),
          committed,
          changes,
          now + 1,
        );
      })
    );
  };
  return goOn(transactions, [], new Map(), new Map(), 0);
}

/** Each read shows what some transaction before had left in the key, or what it is at first; after a write of its own, a
 *  transaction sees that. */
function readsCommitted(order: readonly Transaction[], initial: Value): boolean {
  const all = order.flatMap(({ steps }) => steps);
  const versions = new Map<string | number, Value[]>();
  const versionsOf = (key: Value): Value[] =>
    versions.get(identityOf(key)) ?? [isListKey(all, key) ? [] : initial];
  for (const { steps, outcome } of order) {
    const own = new Map<string | number, Value>();
    for (const step of steps) {
      const identity = identityOf(step.key);
      const isList = isListKey(all, step.key);
      const mine = own.get(identity);
      if (step.kind !== "read") own.set(identity, written(mine ?? versionsOf(step.key).at(-1)!, step));
      else if (outcome !== "committed") continue;
      else if (
        !(own.has(identity) ? [mine!] : versionsOf(step.key)).some((seen) => isRead(seen, step, isList))
      )
        return false;
    }
    for (const { key } of steps) {
      const value = own.get(identityOf(key));
      if (value !== undefined) {
        versions.set(identityOf(key), [...versionsOf(key), value]);
        own.delete(identityOf(key));
      }
    }
  }
  return true;
}
