/**
 * A fast implementation of the operations of `condensed.ts`. It interns all parts of an object, so it compares them by
 * identity and serializes each once. Arguments and results are plain values, and equal results are the same object.
 */

import { getOrCreate } from "../../base/get-or-create.ts";
import type { CacheId } from "./ado-21.ts";
import type { Method } from "./ado-r.ts";
import {
  type CondensedAdo,
  type RemainingClientRights,
  remainingPullTimes,
  UNLIMITED_PULL_TIMES,
} from "./condensed.ts";
import type { InternedValue } from "./known-values.ts";
import { AdoInterner, type UncondensedAdo } from "./object-store.ts";
import type { CacheBranch, CacheTreeNode, ClientsAtCacheNode } from "./shared-caches.ts";
import { findClientAtCacheNode, replaceCacheTreeNode } from "./spots.ts";

/** Gives the condensed object after an operation, for what the client may still do with it. */
export type CondenseAdoForClientRights = (claim: RemainingClientRights) => CondensedAdo;

export interface AdoOperationOutcome {
  readonly after: CondenseAdoForClientRights;
  readonly seen: Method;
}

export interface SuccessfulPullOutcome extends AdoOperationOutcome {
  /** The cache that the client adopts; empty for the end of the log. */
  readonly at: CacheId;
  /** How many untried times the pull skips. They stay open, without an owner. */
  readonly skipped: number;
  /** The owner of the latest time after the pull. */
  readonly owner: number;
}

/** A permutation of the clients. */
export interface ClientPermutation {
  readonly nameOf: (client: number) => number;
  /** Applies the permutation to the clients that a state of the object names. */
  readonly restate: (state: Method) => Method;
}

export class InternedAdoOperations {
  readonly #store: AdoInterner;
  /** The cached effects of methods, by request and then by state. */
  #effects = new WeakMap<object, Map<Method, unknown>>();
  /** The cached results of each `restate`. */
  #restated = new WeakMap<ClientPermutation["restate"], Map<InternedValue, InternedValue>>();

  constructor(hasOwnersOnly = false) {
    this.#store = new AdoInterner(hasOwnersOnly);
  }

  get hasOwnersOnly(): boolean {
    return this.#store.hasOwnersOnly;
  }

  /** Empties all caches. */
  forget(): void {
    this.#store.forget();
    this.#restated = new WeakMap();
    this.#effects = new WeakMap();
  }

  /** The interned value that equals `value`. */
  valueOf(value: Method): Method {
    return this.#store.values.of(value).value;
  }

  /** The interned object that equals `object`. */
  same(object: CondensedAdo): CondensedAdo {
    return this.#store.of(object).plain;
  }

  /** Condenses the object. `claim` says what `client` may still do with it. */
  condense(object: CondensedAdo, client: number, claim: RemainingClientRights): CondensedAdo {
    return this.#store.claimed(object, client, claim).plain;
  }

  /**
   * All outcomes of a successful pull that skips at least `from` untried times, and fewer than `to`. The client receives the
   * state that it adopts.
   */
  pulls(object: CondensedAdo, client: number, from = 0, to = Infinity): SuccessfulPullOutcome[] {
    const before = this.#store.claimed(object, client, "none");
    const { open, owner, left, spots } = before;
    const latest = open + (owner > 0 ? 1 : 0);
    const invoked = before.invoked.filter(([other]) => other !== client);
    const wins: SuccessfulPullOutcome[] = [];
    /** Adds the outcomes in which the client wins `time`. Its next cache gets the time `own`. */
    const win = (time: number, own: number, skipped: number, change: Partial<UncondensedAdo>): void => {
      for (const { id, path, time: earlier, state } of spots) {
        if (earlier >= time) continue;
        const root = replaceCacheTreeNode(before.root as CacheTreeNode, path, ({ above, next }) => ({
          above,
          next: [...next, [client, own]],
        }));
        const uncondensed: UncondensedAdo = { ...before, invoked, ...change, root };
        const after: CondenseAdoForClientRights = (claim) =>
          this.#store.condense(uncondensed, client, claim).plain;
        wins.push({ after, seen: state.value, at: id, skipped, owner: uncondensed.owner });
      }
    };
    for (let time = 1; time <= open && from === 0; time++) {
      const rank = (other: number): number => (other >= time ? other - 1 : other);
      const isLatest = owner === 0 && time === open;
      win(time, time, 0, { open: open - 1, owner: isLatest ? client : owner, rank });
    }
    for (let skipped = from; skipped < Math.min(left, to); skipped++) {
      const change = {
        open: open + skipped,
        owner: client,
        canPush: false,
        left: remainingPullTimes(left, skipped + 1),
      };
      win(latest + skipped + 1, open + skipped, skipped, change);
    }
    return wins;
  }

  /** All outcomes of a successful pull that takes a new time beside the bounded ones, so that as many are left as before. */
  extraPulls(object: CondensedAdo, client: number): SuccessfulPullOutcome[] {
    const left = object.left === UNLIMITED_PULL_TIMES ? UNLIMITED_PULL_TIMES : object.left + 1;
    // A pull at an open time would keep the extra time.
    return this.pulls({ ...object, left }, client, 0, 1).filter(
      ({ after }) => after("invoke").left === object.left,
    );
  }

  /** All outcomes of a failed pull by `client` that preempts the owner of the latest time. Each uses up 1 to `most` times. */
  preempted(object: CondensedAdo, client: number, most = object.left): CondenseAdoForClientRights[] {
    const before = this.#store.of(object);
    return Array.from({ length: Math.min(before.left, most) }, (_, i) => {
      const spent = i + 1;
      const { open, left } = before;
      const uncondensed = { ...before, open: open + spent, left: left - spent, owner: 0, canPush: false };
      return (claim) => this.#store.condense(uncondensed, client, claim).plain;
    });
  }

  /** The state on which the client's next method would run; `undefined` if it cannot invoke. */
  stateForNext(object: CondensedAdo, client: number): Method | undefined {
    return this.#store.of(object).spots.find(({ next }) => findClientAtCacheNode(next, client))?.state.value;
  }

  /** Caches the result of `run`, which must depend only on the request and the state. */
  effectOf<E>(request: object, state: Method, run: () => E): E {
    const effects = getOrCreate(this.#effects, request, () => new Map<Method, unknown>());
    return getOrCreate(effects, state, run) as E;
  }

  /** The client invokes a method that leads to `state` and returns `answer`. */
  invokes(
    object: CondensedAdo,
    client: number,
    state: Method,
    answer: Method,
    isCounted: boolean,
  ): CondenseAdoForClientRights {
    const before = this.#store.of(object);
    const { path, next } = before.spots.find((spot) => findClientAtCacheNode(spot.next, client))!;
    const { values } = this.#store;
    const own = findClientAtCacheNode(next, client)!;
    const cache: CacheBranch = {
      time: own[1],
      owner: before.owner === client ? client : 0,
      state: values.of(state),
      answer: values.of(answer),
      above: [],
      next: [own],
    };
    const root = replaceCacheTreeNode(before.root as CacheTreeNode, path, (place) => ({
      above: [...place.above, cache],
      next: place.next.filter((one) => one !== own),
    }));
    const uncondensed = {
      ...before,
      root,
      ...(isCounted && { invoked: countInvocation(before.invoked, client) }),
    };
    return (claim) => this.#store.condense(uncondensed, client, claim).plain;
  }

  /** All outcomes of a successful push, each with the number of methods it commits. The client receives the last one's answer. */
  pushes(object: CondensedAdo, client: number): (AdoOperationOutcome & { readonly count: number })[] {
    const before = this.#store.of(object);
    const found: (AdoOperationOutcome & { readonly count: number })[] = [];
    const visit = ({ above }: CacheTreeNode, count: number): void => {
      for (const cache of above) {
        if (cache.owner === client) {
          // The commit closes the open times up to this cache's. Later ones stay open, and are renumbered.
          const open = before.open - cache.time;
          const rank = (time: number): number => Math.max(0, time - cache.time);
          const uncondensed = { ...before, committed: cache.state, root: cache, open, rank };
          const after: CondenseAdoForClientRights = (claim) =>
            this.#store.condense(uncondensed, client, claim).plain;
          found.push({ after, seen: cache.answer.value, count });
        }
        visit(cache, count + 1);
      }
    };
    visit(before.root, 1);
    return found;
  }

  /** The object with its clients permuted. The answers in its caches must not name clients. */
  renamed(object: CondensedAdo, { nameOf, restate }: ClientPermutation): CondensedAdo {
    const before = this.#store.of(object);
    const { values } = this.#store;
    const rename = (client: number): number => (client > 0 ? nameOf(client) : 0);
    const renameAll = (next: ClientsAtCacheNode): ClientsAtCacheNode =>
      next.map(([client, of]) => [rename(client), of] as const);
    const states = getOrCreate(this.#restated, restate, () => new Map<InternedValue, InternedValue>());
    const stateOf = (state: InternedValue): InternedValue =>
      getOrCreate(states, state, () => values.of(restate(state.value)));
    const place = ({ above, next }: CacheTreeNode): CacheTreeNode => ({
      above: above.map((cache) => ({
        ...cache,
        ...place(cache),
        owner: rename(cache.owner),
        state: stateOf(cache.state),
      })),
      next: renameAll(next),
    });
    const uncondensed = {
      ...before,
      committed: stateOf(before.committed),
      owner: rename(before.owner),
      root: place(before.root),
      invokers: before.invokers.map(rename).sort((a, b) => a - b),
      invoked: renameAll(before.invoked).toSorted(([a], [b]) => a - b),
    };
    return this.#store.condense(uncondensed, 0, "push").plain;
  }
}

/** Adds one to the count of `client`. */
function countInvocation(invoked: CondensedAdo["invoked"], client: number): CondensedAdo["invoked"] {
  const count = findClientAtCacheNode(invoked, client)?.[1] ?? 0;
  const others = invoked.filter(([other]) => other !== client);
  return [...others, [client, count + 1] as const].sort(([a], [b]) => a - b);
}
