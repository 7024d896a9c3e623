/**
 * The tree of a condensed object as branches that are the same object where they are equal, and what condensing makes of one.
 * `condensed.ts` says what may be forgotten and why; times are counted as there, by how many open ones lie at or before them.
 */

import { entry } from "../schema/plain/entry.ts";
import { type Known, KnownValues } from "./known-values.ts";

/** Clients whose next cache stands somewhere, in ascending order, with its time. */
export type Standing = readonly (readonly [client: number, time: number])[];

/** The end of the log or a cache: what stands on it. */
export interface Place {
  readonly above: readonly Branch[];
  readonly next: Standing;
}

export interface Branch extends Place {
  readonly time: number;
  /** Who can push the cache; 0 for nobody. */
  readonly owner: number;
  readonly state: Known;
  /** `null` where nobody can push it. */
  readonly answer: Known;
}

/** A branch of which there is one. */
export interface KnownBranch extends Branch {
  readonly above: readonly KnownBranch[];
  readonly number: number;
  /** By which branches are put in order. */
  readonly text: string;
}

export interface KnownPlace extends Place {
  readonly above: readonly KnownBranch[];
}

/** What decides on what is left of a tree. */
export interface Pruning {
  /** Who owns the latest time; 0 for nobody that matters. */
  readonly owner: number;
  /** Whether the owner can push what it could push before. */
  readonly canPush: boolean;
  /** Clients that may invoke where they stand. */
  readonly invokers: readonly number[];
  /** A client that has no place in the tree any more; 0 for none. */
  readonly dropped: number;
  /** Whether there are times that nobody has tried yet. */
  readonly hasTimesLeft: boolean;
  /** How many times can still be won of those that were tried. */
  readonly open: number;
  /** What a time is from now on. */
  readonly rank: (time: number) => number;
}

export class SharedCaches {
  readonly values = new KnownValues();
  readonly #branches = new Map<string, KnownBranch>();
  #count = 0;

  /** What is left of a place whose state is `state`; `isOwned` says whether it stands on a cache that the owner can push. */
  prune(place: Place, state: Known, pruning: Pruning, isOwned = false): KnownPlace {
    const { owner, canPush, invokers, dropped, open, hasTimesLeft, rank } = pruning;
    const next: (readonly [number, number])[] = [];
    for (const [client, time] of place.next) {
      const keeps = invokers.includes(client) || (isOwned && client === owner);
      if (keeps && client !== dropped) next.push([client, rank(time)]);
    }
    const above: KnownBranch[] = [];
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
        this.#known({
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

  /** Gives up all branches and values: what is equal to one of them will be another object. */
  forget(): void {
    this.#branches.clear();
    this.values.forget();
  }

  #known({ time, owner, state, answer, above, next }: KnownBranch | (Branch & KnownPlace)): KnownBranch {
    const numbers = above.map(({ number }) => number).join();
    const key = `${time} ${owner} ${state.number} ${answer.number} ${numbers} ${next.join()}`;
    return entry(this.#branches, key, () => {
      const on = above.map((branch) => branch.text).join();
      const text = `{"time":${time},"owner":${owner},"state":${state.text},"answer":${answer.text},"above":[${on}],"next":${JSON.stringify(next)}}`;
      return { time, owner, state, answer, above, next, number: this.#count++, text };
    });
  }
}

/** Branches in a fixed order, without those beside which another one is as good. */
function distinct(branches: readonly KnownBranch[]): KnownBranch[] {
  const sorted = [...new Set(branches)].sort((a, b) => (a.text < b.text ? -1 : 1));
  return sorted.filter((branch) => !sorted.some((other) => other !== branch && replaces(other, branch)));
}

/** Whether to continue from `branch` is to continue from `other`, too. */
function replaces(other: KnownBranch, branch: KnownBranch): boolean {
  const isLeaf = branch.owner === 0 && branch.next.length === 0 && branch.above.length === 0;
  return isLeaf && other.owner === 0 && other.time <= branch.time && other.state === branch.state;
}
