/** A place that a pull can adopt, which is the end of the log or a cache, with its id and its path in the tree. */

import { type CacheId, childCacheId } from "./ado-21.ts";
import type { InternedValue } from "./known-values.ts";
import type { CacheTreeNode, ClientsAtCacheNode } from "./shared-caches.ts";

export interface PullTarget extends CacheTreeNode {
  /** Empty for the end of the log. */
  readonly id: CacheId;
  /** The indices of the children that lead here from the end of the log. */
  readonly path: readonly number[];
  readonly time: number;
  readonly state: InternedValue;
  /** `undefined` for the end of the log. */
  readonly answer: InternedValue | undefined;
}

/** The end of the log, then all caches in the order of their ids. */
export function pullTargetsOf({
  root,
  committed,
}: {
  readonly root: CacheTreeNode;
  readonly committed: InternedValue;
}): PullTarget[] {
  const caches: PullTarget[] = [];
  const visit = (at: CacheId, path: readonly number[], { above }: CacheTreeNode): void => {
    for (const [i, cache] of above.entries()) {
      // A cache without an owner gets a negative number, which only has to differ from those of its siblings.
      const id = childCacheId(at, cache.owner > 0 ? cache.owner : -1 - i, cache.time);
      const { time, state, answer, next } = cache;
      const way = [...path, i];
      caches.push({ id, path: way, time, state, answer, above: cache.above, next });
      visit(id, way, cache);
    }
  };
  visit("", [], root);
  if (caches.length > 1) caches.sort((a, b) => (a.id < b.id ? -1 : 1));
  const { above, next } = root;
  return [{ id: "", path: [], time: 0, state: committed, answer: undefined, above, next }, ...caches];
}

/** A copy of the tree in which `change` has replaced the place at the end of `path`. */
export function replaceCacheTreeNode<P extends CacheTreeNode>(
  place: P,
  path: readonly number[],
  change: (place: CacheTreeNode) => CacheTreeNode,
): P {
  const [first, ...rest] = path;
  if (first === undefined) return { ...place, ...change(place) };
  return {
    ...place,
    above: place.above.with(first, replaceCacheTreeNode(place.above[first]!, rest, change)),
  };
}

/** Whether the client has a position in the tree. */
export function isClientInCacheTree({ above, next }: CacheTreeNode, client: number): boolean {
  return (
    findClientAtCacheNode(next, client) !== undefined ||
    above.some((cache) => isClientInCacheTree(cache, client))
  );
}

/** The entry of `client` in a list of pairs, if it has one. */
export const findClientAtCacheNode = (
  next: ClientsAtCacheNode,
  client: number,
): ClientsAtCacheNode[number] | undefined => next.find((one) => one[0] === client);
