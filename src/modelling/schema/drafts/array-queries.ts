/**
 * Lets `set.values().filter(test)` and `[...set].filter(test)` count as a query of the set with that test, and not as a read of
 * all its elements. The same goes for `some`, `every` and `find`. The sensors of a model file rewrite such a call to
 *
 *     beforeArrayQuery(set).values().filter(noteArrayQuery(test, true))
 *
 * The array has no name, and the test is an arrow function of one parameter, which sees neither an index nor the array. So the
 * result depends only on the elements that the test selects. No code of the model runs between the two calls.
 */

import type { SetWatcher } from "./access-watcher.ts";
import { showValue } from "./errors.ts";

/** The draft of a set of records or messages whose queries are watched. */
interface WatchedSet {
  readonly $watcher: SetWatcher;
  /** Like `values`, but the watcher of the set does not hear of it. */
  $unwatchedValues(): unknown[];
}

const watchedSets = new WeakSet<object>();

/** The watcher of the set that {@link beforeArrayPredicateCall} has just read. */
let waitingWatcher: SetWatcher | undefined;

/** Each watched set calls this when it is made. */
export function registerWatchedSet(set: WatchedSet): void {
  watchedSets.add(set);
}

/** Returns a stand-in with the same elements for a watched set, and anything else as it is. {@link noteArrayPredicateCall} must follow. */
export function beforeArrayPredicateCall(source: unknown): unknown {
  if (!watchedSets.has(source as object)) return source;
  const set = source as WatchedSet;
  const elements = set.$unwatchedValues();
  waitingWatcher = set.$watcher;
  return { values: () => elements, [Symbol.iterator]: () => elements.values() };
}

/** Like {@link beforeArrayPredicateCall}, for `[...source]`. JavaScript's own error for a wrong source would name the sensor. */
export function beforeSpreadPredicateCall(source: unknown): unknown {
  if ((source as Partial<Iterable<unknown>> | undefined)?.[Symbol.iterator] === undefined)
    throw new TypeError(`${showValue(source)} is not iterable`);
  return beforeArrayPredicateCall(source);
}

/** Tells the watcher of that set, if there is one, that the query is about the elements for which `test` has the result `sought`. */
export function noteArrayPredicateCall<T extends (element: never) => unknown>(test: T, sought: boolean): T {
  const watcher = waitingWatcher;
  waitingWatcher = undefined;
  watcher?.test(test, sought);
  return test;
}
