/** Interns condensed objects, and converts between their plain values and the trees that operations work on. */

import { getOrCreate } from "../../base/get-or-create.ts";
import { type CacheId, cacheTime, childCacheId, NO_OWNER, parentCacheId } from "./ado-21.ts";
import type { Method } from "./ado-r.ts";
import {
  type CondensedAdo,
  latestAdoOwner,
  type RemainingClientRights,
  UNLIMITED_PULL_TIMES,
} from "./condensed.ts";
import type { InternedValue, ValueInterner } from "./known-values.ts";
import {
  type CacheBranch,
  type CachePruningFacts,
  CacheTreeInterner,
  type CacheTreeNode,
  flattenUnpushableCaches,
  type InternedTreeNode,
} from "./shared-caches.ts";
import { isClientInCacheTree, type PullTarget, pullTargetsOf } from "./spots.ts";

/** An object that an operation has changed and that is not condensed yet. */
export interface UncondensedAdo extends Pick<CachePruningFacts, "owner" | "open" | "canPush" | "rank"> {
  readonly committed: InternedValue;
  readonly left: number;
  readonly root: CacheTreeNode;
  readonly invokers: readonly number[];
  readonly invoked: CondensedAdo["invoked"];
}

/** An interned condensed object. Its times are renumbered already, so `rank` is the identity. */
export interface InternedAdo extends UncondensedAdo {
  readonly root: InternedTreeNode;
  readonly plain: CondensedAdo;
  readonly spots: readonly PullTarget[];
  /** The cached results of {@link AdoInterner.claimed}, by client and claim. */
  readonly claimed: (InternedAdo | undefined)[];
}

type Parts = Omit<InternedAdo, "plain" | "spots" | "claimed" | "canPush" | "rank">;

const CLAIMS: readonly RemainingClientRights[] = ["gone", "none", "push", "invoke"];

const sameTime = (time: number): number => time;

export class AdoInterner {
  /** Whether only the owner of the latest time may still invoke, so that other clients' positions are dropped. */
  readonly hasOwnersOnly: boolean;
  readonly #caches = new CacheTreeInterner();
  readonly #objects = new Map<string, InternedAdo>();
  #known = new WeakMap<CondensedAdo, InternedAdo>();

  constructor(hasOwnersOnly: boolean) {
    this.hasOwnersOnly = hasOwnersOnly;
  }

  get values(): ValueInterner {
    return this.#caches.values;
  }

  /** Empties the store. An object that is interned later is a new one, even if it equals an earlier one. */
  forget(): void {
    this.#caches.forget();
    this.#objects.clear();
    this.#known = new WeakMap();
  }

  /**
   * {@link condense} for an object that is condensed already. It caches the result, since most operations ask for the same
   * few.
   */
  claimed(object: CondensedAdo, client: number, claim: RemainingClientRights): InternedAdo {
    const before = this.of(object);
    const at = (client - 1) * CLAIMS.length + CLAIMS.indexOf(claim);
    before.claimed[at] ??=
      before.owner === client || isClientInCacheTree(before.root, client)
        ? this.condense(before, client, claim)
        : before;
    return before.claimed[at];
  }

  /** Condenses and interns an object. `claim` says what `client` may still do with it. */
  condense(object: UncondensedAdo, client: number, claim: RemainingClientRights): InternedAdo {
    const { committed, left, open, rank } = object;
    const isDropped = claim === "gone" || claim === "none";
    const owner = claim === "gone" && object.owner === client ? 0 : object.owner;
    const others = object.invokers.filter((other) => other !== client);
    const all = claim === "invoke" ? [...others, client].sort((a, b) => a - b) : others;
    const invokers = this.hasOwnersOnly ? all.filter((other) => other === owner) : all;
    const pruning: CachePruningFacts = {
      owner,
      canPush: object.canPush && !(isDropped && client === object.owner),
      invokers,
      dropped: isDropped ? client : 0,
      open,
      hasTimesLeft: left > 0,
      rank,
    };
    const pruned = this.#caches.prune(object.root, committed, pruning);
    const root =
      left === UNLIMITED_PULL_TIMES
        ? this.#caches.prune(flattenUnpushableCaches(pruned), committed, pruning)
        : pruned;
    const isOwned = owner > 0 && (open > 0 || isClientInCacheTree(root, owner));
    return this.#intern({
      committed,
      left,
      open,
      owner: isOwned ? owner : 0,
      root,
      invokers: invokers.filter((other) => isClientInCacheTree(root, other)),
      invoked: object.invoked.filter(([other]) => isClientInCacheTree(root, other)),
    });
  }

  #intern(parts: Parts): InternedAdo {
    const { committed, left, open, owner, root, invokers, invoked } = parts;
    const above = root.above.map(({ number }) => number).join();
    const key = `${committed.number} ${left} ${open} ${owner} ${above} ${root.next.join()} ${invokers.join()} ${invoked.join()}`;
    return getOrCreate(this.#objects, key, () => {
      const spots = pullTargetsOf(parts);
      const plain = plainOf(parts, spots);
      const shared = {
        committed,
        left,
        open,
        owner,
        root,
        invokers,
        invoked,
        canPush: true,
        rank: sameTime,
        plain,
        spots,
        claimed: [],
      };
      this.#known.set(shared.plain, shared);
      return shared;
    });
  }

  /** The interned object for a plain value. */
  of(object: CondensedAdo): InternedAdo {
    const known = this.#known.get(object);
    if (known !== undefined) return known;
    const { committed, left, ado, invokers, invoked } = object;
    const { values } = this.#caches;
    const subtreeAt = (at: CacheId): CacheTreeNode => ({
      above: ado.tree
        .filter(({ id }) => id !== "" && parentCacheId(id) === at)
        .map(({ id, method }): CacheBranch => {
          const [state, answer] = method as readonly [Method, Method];
          const owner = Math.max(0, Number(id.slice(id.lastIndexOf("/") + 1, id.lastIndexOf(":"))));
          const [one, other] = [values.of(state), values.of(answer)];
          return { time: cacheTime(id), owner, state: one, answer: other, ...subtreeAt(id) };
        }),
      next: ado.next.flatMap(([client, id]) =>
        parentCacheId(id) === at ? [[client, cacheTime(id)] as const] : [],
      ),
    });
    const owner = latestAdoOwner(object);
    const open = ado.owners.length - (owner > 0 ? 1 : 0);
    const uncondensed = { committed: values.of(committed), left, open, owner, canPush: true, rank: sameTime };
    const shared = this.condense({ ...uncondensed, root: subtreeAt(""), invokers, invoked }, 0, "push");
    this.#known.set(object, shared);
    return shared;
  }
}

function plainOf(object: Parts, spots: readonly PullTarget[]): CondensedAdo {
  const { committed, left, open, owner, invokers, invoked } = object;
  const next: (readonly [number, CacheId])[] = [];
  for (const spot of spots)
    for (const [client, time] of spot.next) next.push([client, childCacheId(spot.id, client, time)]);
  const owners = Array.from({ length: open }, (_, i) => [i + 1, NO_OWNER] as const);
  const tree = spots.slice(1).map(({ id, state, answer }) => ({ id, method: [state.value, answer!.value] }));
  return {
    committed: committed.value,
    left,
    ado: {
      persist: [],
      tree,
      next: next.sort(([a], [b]) => a - b),
      owners: owner > 0 ? [...owners, [open + 1, owner]] : owners,
    },
    invokers,
    invoked,
  };
}
