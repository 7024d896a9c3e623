/**
 * Prunes the tree of a condensed object, and interns its branches. `condensed.ts` says what may be dropped and why. As there,
 * a time is represented by the number of open times at or before it.
 */

import { getOrCreate } from "../../base/get-or-create.ts";
import { type InternedValue, ValueInterner } from "./known-values.ts";

/** The clients positioned at one place, in ascending order, each with the time of its next cache. */
export type ClientsAtCacheNode = readonly (readonly [client: number, time: number])[];

/** A node of the tree, which is the end of the log or a cache: its children, and the clients positioned at it. */
export interface CacheTreeNode {
  readonly above: readonly CacheBranch[];
  readonly next: ClientsAtCacheNode;
}

export interface CacheBranch extends CacheTreeNode {
  readonly time: number;
  /** The client that can push the cache; 0 for none. */
  readonly owner: number;
  readonly state: InternedValue;
  /** The method's answer; `null` if no client can push the cache. */
  readonly answer: InternedValue;
}

/** An interned branch: equal branches share one such object. */
export interface InternedCacheBranch extends CacheBranch {
  readonly above: readonly InternedCacheBranch[];
  readonly number: number;
  /** Its JSON, by which siblings are sorted. */
  readonly text: string;
}

export interface InternedTreeNode extends CacheTreeNode {
  readonly above: readonly InternedCacheBranch[];
}

/** The facts about an object that decide which parts of its tree are kept. */
export interface CachePruningFacts {
  /** The owner of the latest time; 0 if there is none, or it is gone. */
  readonly owner: number;
  /** Whether the owner can still push its caches. */
  readonly canPush: boolean;
  /** The clients that may invoke at their position. */
  readonly invokers: readonly number[];
  /** A client whose position is dropped; 0 for none. */
  readonly dropped: number;
  /** Whether there are times that nobody has tried yet. */
  readonly hasTimesLeft: boolean;
  /** How many of the tried times a pull can still win. */
  readonly open: number;
  /** Gives the new number of a time. */
  readonly rank: (time: number) => number;
}

export class CacheTreeInterner {
  readonly values = new ValueInterner();
  readonly #branches = new Map<string, InternedCacheBranch>();
  #count = 0;

  /** Prunes the subtree of a place whose state is `state`. `isOwned`: the owner can push this cache or an ancestor. */
  prune(
    place: CacheTreeNode,
    state: InternedValue,
    pruning: CachePruningFacts,
    isOwned = false,
  ): InternedTreeNode {
    const { owner, canPush, invokers, dropped, open, hasTimesLeft, rank } = pruning;
    const next: (readonly [number, number])[] = [];
    for (const [client, time] of place.next) {
      const keeps = invokers.includes(client) || (isOwned && client === owner);
      if (keeps && client !== dropped) next.push([client, rank(time)]);
    }
    const above: InternedCacheBranch[] = [];
    for (const cache of place.above) {
      const isPushed = canPush && cache.owner > 0;
      const left = this.prune(cache, cache.state, pruning, isOwned || isPushed);
      if (!isPushed && cache.state === state) {
        above.push(...left.above);
        next.push(...left.next);
        continue;
      }
      const time = rank(cache.time);
      const isWanted =
        isPushed || hasTimesLeft || time < open || left.next.length > 0 || left.above.length > 0;
      if (!isWanted) continue;
      above.push(
        this.#intern({
          time,
          owner: isPushed ? cache.owner : 0,
          state: cache.state,
          answer: isPushed ? cache.answer : this.values.of(null),
          above: left.above,
          next: left.next,
        }),
      );
    }
    if (next.length > 1) next.sort(([a], [b]) => a - b);
    return { above: above.length > 1 ? distinct(above) : above, next };
  }

  /** Empties the tables of branches and values. Those that are interned later get new objects. */
  forget(): void {
    this.#branches.clear();
    this.values.forget();
  }

  #intern({
    time,
    owner,
    state,
    answer,
    above,
    next,
  }: InternedCacheBranch | (CacheBranch & InternedTreeNode)): InternedCacheBranch {
    const numbers = above.map(({ number }) => number).join();
    const key = `${time} ${owner} ${state.number} ${answer.number} ${numbers} ${next.join()}`;
    return getOrCreate(this.#branches, key, () => {
      const on = above.map((branch) => branch.text).join();
      const text = `{"time":${time},"owner":${owner},"state":${state.text},"answer":${answer.text},"above":[${on}],"next":${JSON.stringify(next)}}`;
      return { time, owner, state, answer, above, next, number: this.#count++, text };
    });
  }
}

/**
 * Moves every cache that nobody can push to the end of the log, and merges those with equal states. That is exact if no pull comes
 * late: only a pull can use such a cache, and sees only its state, and the next commit prunes it wherever it stands. Retries
 * that lead to the same states again then lead to the same tree.
 */
export function flattenUnpushableCaches(root: CacheTreeNode): CacheTreeNode {
  const pushable = ({ above }: CacheTreeNode): CacheBranch[] => above.filter(({ owner }) => owner > 0);
  const byState = new Map<InternedValue, CacheBranch>();
  const collect = ({ above }: CacheTreeNode): void => {
    for (const cache of above.filter(({ owner }) => owner === 0)) {
      const same = byState.get(cache.state) ?? { above: [], next: [] };
      const merged = { above: [...same.above, ...pushable(cache)], next: [...same.next, ...cache.next] };
      byState.set(cache.state, { ...cache, ...merged });
      collect(cache);
    }
  };
  collect(root);
  return { above: [...pushable(root), ...byState.values()], next: root.next };
}

/** Sorts sibling branches, and drops duplicates and those that a sibling replaces. */
function distinct(branches: readonly InternedCacheBranch[]): InternedCacheBranch[] {
  const sorted = [...new Set(branches)].sort((a, b) => (a.text < b.text ? -1 : 1));
  return sorted.filter((branch) => !sorted.some((other) => other !== branch && replaces(other, branch)));
}

/** Whether `branch` is redundant: a pull that adopts it could adopt `other`, with the same state. */
function replaces(other: InternedCacheBranch, branch: InternedCacheBranch): boolean {
  const isLeaf = branch.owner === 0 && branch.next.length === 0 && branch.above.length === 0;
  return isLeaf && other.owner === 0 && other.time <= branch.time && other.state === branch.state;
}
