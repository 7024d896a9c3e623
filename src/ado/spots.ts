/** Where a client can continue in a shared tree: the end of the log and its caches, with their ids. */

import { type CacheId, extend } from "./ado-21.ts";
import type { Known } from "./known-values.ts";
import type { Place, Standing } from "./shared-caches.ts";

export interface Spot extends Place {
  /** Empty for the end of the log. */
  readonly id: CacheId;
  /** The positions that lead there from the end of the log. */
  readonly path: readonly number[];
  readonly time: number;
  readonly state: Known;
  /** `undefined` for the end of the log. */
  readonly answer: Known | undefined;
}

/** The end of the log, then all caches in the order of their ids. */
export function spotsOf({ root, committed }: { readonly root: Place; readonly committed: Known }): Spot[] {
  const caches: Spot[] = [];
  const look = (at: CacheId, path: readonly number[], { above }: Place): void => {
    for (const [i, cache] of above.entries()) {
      // A cache that nobody can push is told from those beside it only.
      const id = extend(at, cache.owner > 0 ? cache.owner : -1 - i, cache.time);
      const { time, state, answer, next } = cache;
      const way = [...path, i];
      caches.push({ id, path: way, time, state, answer, above: cache.above, next });
      look(id, way, cache);
    }
  };
  look("", [], root);
  if (caches.length > 1) caches.sort((a, b) => (a.id < b.id ? -1 : 1));
  const { above, next } = root;
  return [{ id: "", path: [], time: 0, state: committed, answer: undefined, above, next }, ...caches];
}

/** The tree with another place at the end of `path`. */
export function replaceAt<P extends Place>(
  place: P,
  path: readonly number[],
  change: (place: Place) => Place,
): P {
  const [first, ...rest] = path;
  if (first === undefined) return { ...place, ...change(place) };
  return { ...place, above: place.above.with(first, replaceAt(place.above[first]!, rest, change)) };
}

/** Whether the next cache of a client stands in the tree. */
export function standsIn({ above, next }: Place, client: number): boolean {
  return nextAmong(next, client) !== undefined || above.some((cache) => standsIn(cache, client));
}

/** The next cache of a client, if it is among some. */
export const nextAmong = (next: Standing, client: number): Standing[number] | undefined =>
  next.find((one) => one[0] === client);
