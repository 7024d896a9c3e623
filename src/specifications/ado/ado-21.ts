/**
 * ADO-21, the atomic distributed object of "Much ADO about Failures" (Honoré et al., OOPSLA 2021, Fig. 3–5): a log of
 * committed methods and a tree of uncommitted ones, of which a push commits a branch and prunes the rest. It is what
 * applications run on.
 *
 * One rule is read by its prose: a client can invoke while the *parent* of its next cache is in the tree or is the end
 * of the log. As printed (the next cache itself in the tree) the guard could never hold right after a pull.
 */

import type { Method } from "./ado-r.ts";

/** The path from the root to a cache, as `client:time` steps joined by slashes. The root's id is empty. */
export type CacheId = string;

/** Marks a time that some client preempted without winning it. */
export const NO_OWNER = -1;

export interface AdoCache {
  readonly id: CacheId;
  readonly method: Method;
}

/** All parts are plain values; lists of pairs stand for maps and are sorted by key. */
export interface Ado2021State {
  /** The committed methods in order. */
  readonly persist: readonly AdoCache[];
  /** The uncommitted methods, sorted by cache id. */
  readonly tree: readonly AdoCache[];
  /** The next cache of each client that has pulled. */
  readonly next: readonly (readonly [client: number, id: CacheId])[];
  /** The owner of each time, or {@link NO_OWNER}. */
  readonly owners: readonly (readonly [time: number, owner: number])[];
}

export const EMPTY_ADO: Ado2021State = { persist: [], tree: [], next: [], owners: [] };

/** The id of the cache that `client` adds after `parent` at `time`. */
export const childCacheId = (parent: CacheId, client: number, time: number): CacheId =>
  parent === "" ? `${client}:${time}` : `${parent}/${client}:${time}`;

export const parentCacheId = (id: CacheId): CacheId => id.slice(0, Math.max(0, id.lastIndexOf("/")));

/** The time of a cache; 0 for the root. */
export const cacheTime = (id: CacheId): number => (id === "" ? 0 : Number(id.slice(id.lastIndexOf(":") + 1)));

const ownerOf = (id: CacheId): number => Number(id.slice(id.lastIndexOf("/") + 1, id.lastIndexOf(":")));

/** Whether `id` comes strictly after `ancestor` on one branch. */
export const isDescendant = (id: CacheId, ancestor: CacheId): boolean =>
  ancestor === "" ? id !== "" : id.startsWith(`${ancestor}/`);

/** The id of the last committed cache, at which the tree of uncommitted ones begins. */
export const lastCommittedCacheId = ({ persist }: Ado2021State): CacheId => persist.at(-1)?.id ?? "";

const canContinueAt = (ado: Ado2021State, id: CacheId): boolean =>
  id === lastCommittedCacheId(ado) || ado.tree.some((cache) => cache.id === id);

const ownerAt = ({ owners }: Ado2021State, time: number): number | undefined =>
  owners.find(([t]) => t === time)?.[1];

/** The places where a pull can continue: the end of the log and every cache of the tree. */
export const pullableCacheIds = (ado: Ado2021State): CacheId[] => [
  lastCommittedCacheId(ado),
  ...ado.tree.map(({ id }) => id),
];

/** The times up to `last` that a pull can still win: first the preempted ones without an owner, then the untried ones. */
export function winnablePullTimes(ado: Ado2021State, last: number): number[] {
  const times = ado.owners.filter(([, owner]) => owner === NO_OWNER).map(([time]) => time);
  return [...times, ...untriedPullTimes(ado, last)];
}

/** The times after the latest one that a pull has tried, up to `last`. */
export function untriedPullTimes({ owners }: Ado2021State, last: number): number[] {
  const latest = owners.at(-1)?.[0] ?? 0;
  return Array.from({ length: Math.max(0, last - latest) }, (_, i) => latest + 1 + i);
}

/** Pull+ : `client` wins `time` and continues after `at`; `undefined` where it cannot. */
export function applyAdoPull(
  ado: Ado2021State,
  client: number,
  time: number,
  at: CacheId,
): Ado2021State | undefined {
  if ((ownerAt(ado, time) ?? NO_OWNER) !== NO_OWNER || !canContinueAt(ado, at) || cacheTime(at) >= time)
    return undefined;
  const owners = put(voteNoOwner(ado.owners, time - 1), time, client);
  return { ...ado, owners, next: put(ado.next, client, childCacheId(at, client, time)) };
}

/** Pull* : someone preempts all times up to `time` without winning one; `undefined` if the time was tried before. */
export function applyAdoPreempt(ado: Ado2021State, time: number): Ado2021State | undefined {
  if (ownerAt(ado, time) !== undefined) return undefined;
  return { ...ado, owners: voteNoOwner(ado.owners, time) };
}

/** Invoke+ : adds a method at the client's next cache; `undefined` if it has none or its branch was pruned. */
export function applyAdoInvoke(ado: Ado2021State, client: number, method: Method): Ado2021State | undefined {
  const id = clientNextCacheId(ado, client);
  if (id === undefined || !canContinueAt(ado, parentCacheId(id))) return undefined;
  const tree = [...ado.tree, { id, method }].sort((a, b) => (a.id < b.id ? -1 : 1));
  return { ...ado, tree, next: put(ado.next, client, childCacheId(id, client, cacheTime(id))) };
}

/** The caches that a push by `client` may commit: its own of its current time, while it owns the latest time. */
export function pushableCaches(ado: Ado2021State, client: number): CacheId[] {
  const next = clientNextCacheId(ado, client);
  const [, owner] = ado.owners.at(-1) ?? [0, NO_OWNER];
  if (next === undefined || owner !== client) return [];
  return ado.tree
    .map(({ id }) => id)
    .filter((id) => ownerOf(id) === client && cacheTime(id) === cacheTime(next));
}

/** Push+ : commits the branch up to `at` and prunes what does not come after it; `undefined` where it cannot. */
export function applyAdoPush(ado: Ado2021State, client: number, at: CacheId): Ado2021State | undefined {
  return pushableCaches(ado, client).includes(at) ? commitAdoBranch(ado, at) : undefined;
}

/** Commits the branch up to `at` and prunes the tree, without checking who may push. */
export function commitAdoBranch(ado: Ado2021State, at: CacheId): Ado2021State {
  return {
    ...ado,
    persist: [...ado.persist, ...branchTo(ado, at)],
    tree: ado.tree.filter(({ id }) => isDescendant(id, at)),
  };
}

/** The methods that a client sees: the log, then its branch up to `at`. */
export function methodsUpToCache(ado: Ado2021State, at: CacheId): Method[] {
  return [...ado.persist, ...branchTo(ado, at)].map(({ method }) => method);
}

/** The uncommitted caches up to `at`, in order. */
function branchTo({ tree }: Ado2021State, at: CacheId): AdoCache[] {
  return tree.filter(({ id }) => id === at || isDescendant(at, id)).sort((a, b) => a.id.length - b.id.length);
}

export const clientNextCacheId = ({ next }: Ado2021State, client: number): CacheId | undefined =>
  next.find(([owner]) => owner === client)?.[1];

function put<V>(map: readonly (readonly [number, V])[], key: number, value: V): (readonly [number, V])[] {
  return [...map.filter(([k]) => k !== key), [key, value] as const].sort(([a], [b]) => a - b);
}

/** Marks every untried time up to `time` as having no owner. */
function voteNoOwner(owners: Ado2021State["owners"], time: number): Ado2021State["owners"] {
  const marked = Array.from({ length: Math.max(0, time) }, (_, i) => i + 1).map((t) => {
    return owners.find(([known]) => known === t) ?? ([t, NO_OWNER] as const);
  });
  return [...marked, ...owners.filter(([t]) => t > time)];
}
