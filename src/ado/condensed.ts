/**
 * An ADO-21 without the details that no client can observe. A search of an application stores objects in this form. The rules
 * are those of `ado-21.ts`, but a cache holds the result of its method instead of the method. Condensing then does this:
 *
 * - It replaces the log by its last state. It drops the times up to the log's end, and numbers only the later ones that are
 *   open.
 * - It removes the owner and the answer of a cache that nobody can push, since a pull can only adopt its state. It drops such
 *   a cache if the method changed nothing, and merges it with equal siblings.
 * - It drops a cache that no client can continue from or push, unless the cache leads to one that is kept.
 * - It drops the position of a client that will pull again before it invokes or pushes.
 *
 * All values are plain and canonical: equal ones have equal JSON.
 */

import {
  type Ado21,
  type Cache,
  type CacheId,
  EMPTY,
  extend,
  invoke,
  isAfter,
  NO_OWNER,
  nextOf,
  openTimes,
  parentOf,
  places,
  preempt,
  pull,
  push,
  pushable,
  rootOf,
  timeOf,
  untriedTimes,
} from "./ado-21.ts";
import type { Method } from "./ado-r.ts";

export interface Condensed {
  /** The state of the object at the end of the log. */
  readonly committed: Method;
  /** How many times nobody has tried yet. */
  readonly left: number;
  /** The ADO with an empty log. The `method` of each cache is a pair: the state after the method, and its answer. */
  readonly ado: Ado21;
  /** The clients that may still invoke at their position. Other clients in the tree can only push. */
  readonly invokers: readonly number[];
  /** How many methods each client in the tree has invoked since its pull, if a bound limits that. */
  readonly invoked: readonly (readonly [client: number, count: number])[];
}

/** What a client may still do with an object before its next pull. A client that is `gone` will not pull again either. */
export type RemainingUse = "gone" | "none" | "push" | "invoke";

/** The initial object, with `times` untried times. */
export function untouched(state: Method, times: number): Condensed {
  return { committed: state, left: times, ado: EMPTY, invokers: [], invoked: [] };
}

/** Refills the object's untried times, up to `times` in all. Times then never run out, so a run can have a cycle. */
export function renewed(object: Condensed, times: number): Condensed {
  return { ...object, left: Math.max(0, times - object.ado.owners.length) };
}

/** The outcome of an operation: the object before it is condensed again, and the value that the client receives. */
export interface OperationOutcome {
  readonly after: Condensed;
  readonly seen: Method;
}

/** A pull that succeeds. */
export interface Won extends OperationOutcome {
  readonly at: CacheId;
  /** How many untried times the pull skips. They stay open, without an owner. */
  readonly skipped: number;
}

/** All outcomes of a successful pull. The client receives the state that it adopts. */
export function pulls(object: Condensed, client: number): Won[] {
  const before = condense(object, client, "none");
  const { ado } = before;
  const latest = latestOf(ado);
  return openTimes(ado, latest + before.left).flatMap((time) =>
    places(ado).flatMap((at) => {
      const pulled = pull(ado, client, time, at);
      if (pulled === undefined) return [];
      const invoked = before.invoked.filter(([other]) => other !== client);
      const after = { ...triedAfter(before, pulled), invoked };
      return [{ after, seen: stateAt(before, at), at, skipped: Math.max(0, time - latest - 1) }];
    }),
  );
}

/** The owner of the latest time; 0 if there is none, or condensing has dropped it. */
export function ownerOf({ ado }: Condensed): number {
  return Math.max(0, ado.owners.at(-1)?.[1] ?? 0);
}

/** All outcomes of a failed pull that preempts the owner of the latest time. Each uses up one or more times. */
export function preempted(object: Condensed): Condensed[] {
  const { ado, left } = object;
  return untriedTimes(ado, latestOf(ado) + left).map((time) => triedAfter(object, preempt(ado, time)!));
}

/** The state on which the client's next method would run; `undefined` if it cannot invoke. */
export function stateForNext({ ado, ...object }: Condensed, client: number): Method | undefined {
  const next = nextOf(ado, client);
  if (next === undefined || invoke(ado, client, null) === undefined) return undefined;
  return stateAt({ ...object, ado }, parentOf(next));
}

/** How many methods the client has invoked since its pull; 0 if they are not counted. */
export function countOf({ invoked }: Condensed, client: number): number {
  return invoked.find(([other]) => other === client)?.[1] ?? 0;
}

/** The object after the client invokes a method that leads to `state` and returns `answer`. */
export function invokes(
  object: Condensed,
  client: number,
  state: Method,
  answer: Method,
  isCounted: boolean,
): Condensed {
  const ado = invoke(object.ado, client, [state, answer])!;
  if (!isCounted) return { ...object, ado };
  const others = object.invoked.filter(([other]) => other !== client);
  const invoked = [...others, [client, countOf(object, client) + 1] as const].sort(([a], [b]) => a - b);
  return { ...object, ado, invoked };
}

/** All outcomes of a successful push, each with the number of methods it commits. The client receives the last one's answer. */
export function pushes(object: Condensed, client: number): (OperationOutcome & { readonly count: number })[] {
  return pushable(object.ado, client).map((at) => {
    const ado = push(object.ado, client, at)!;
    return { after: { ...object, ado }, seen: answerOf(ado.persist.at(-1)!), count: ado.persist.length };
  });
}

/** Condenses the object after an operation. `claim` says what `client` may still do with it. */
export function condense(object: Condensed, client: number, claim: RemainingUse): Condensed {
  const owners = object.ado.owners.map(([time, owner]) =>
    claim === "gone" && owner === client ? ([time, 0] as const) : ([time, owner] as const),
  );
  const isDropped = claim === "gone" || claim === "none";
  const next = object.ado.next.filter(([other]) => !(isDropped && other === client));
  const others = object.invokers.filter((other) => other !== client);
  const invokers = claim === "invoke" ? [...others, client].sort((a, b) => a - b) : others;
  return new Condenser({ ...object, ado: { ...object.ado, owners, next }, invokers }).result();
}

const stateOf = ({ method }: Cache): Method => (method as readonly Method[])[0]!;
const answerOf = ({ method }: Cache): Method => (method as readonly Method[])[1]!;

function stateAt({ committed, ado }: Condensed, at: CacheId): Method {
  const cache = ado.tree.find(({ id }) => id === at);
  return cache === undefined ? committed : stateOf(cache);
}

const latestOf = ({ owners }: Ado21): number => owners.at(-1)?.[0] ?? 0;

/** Puts `ado` into the object, and subtracts the times that it has newly tried from `left`. */
function triedAfter(object: Condensed, ado: Ado21): Condensed {
  return { ...object, ado, left: object.left - (latestOf(ado) - latestOf(object.ado)) };
}

/** A cache with its subtree. */
interface Branch {
  /** The number of open times at or before the cache's time. */
  readonly time: number;
  /** The client that can push it; 0 for none. */
  readonly owner: number;
  readonly state: Method;
  readonly answer: Method;
  /** The clients whose next cache is a child of this one, each with that cache's time. */
  readonly next: readonly (readonly [client: number, time: number])[];
  readonly above: readonly Branch[];
}

class Condenser {
  readonly #object: Condensed;
  readonly #root: CacheId;
  /** The times that can still be won. */
  readonly #open: readonly number[];
  /** The owner of the latest time, who alone can push. */
  readonly #owner: number;
  readonly #below = new Map<CacheId, Cache[]>();
  readonly #tree: Cache[] = [];
  readonly #next: (readonly [number, CacheId])[] = [];

  constructor(object: Condensed) {
    this.#object = object;
    const { ado } = object;
    this.#root = rootOf(ado);
    const rootTime = timeOf(this.#root);
    this.#open = ado.owners
      .filter(([time, owner]) => owner === NO_OWNER && time > rootTime)
      .map(([time]) => time);
    this.#owner = ado.owners.at(-1)?.[1] ?? NO_OWNER;
    for (const cache of ado.tree) {
      const parent = parentOf(cache.id);
      const siblings = this.#below.get(parent);
      if (siblings === undefined) this.#below.set(parent, [cache]);
      else siblings.push(cache);
    }
  }

  result(): Condensed {
    const { committed, left, ado, invoked } = this.#object;
    const end = ado.persist.at(-1);
    const state = end === undefined ? committed : stateOf(end);
    const { above, next } = this.#raise(this.#root, state);
    this.#write("", above, next);
    const clients = this.#next.map(([client]) => client);
    const owners = this.#open.map((_, i) => [i + 1, NO_OWNER] as const);
    const isOwned = this.#owner > 0 && (this.#open.length > 0 || clients.includes(this.#owner));
    const last = isOwned ? [[this.#open.length + 1, this.#owner] as const] : [];
    return {
      committed: state,
      left,
      ado: {
        persist: [],
        tree: this.#tree.sort((a, b) => (a.id < b.id ? -1 : 1)),
        next: this.#next.sort(([a], [b]) => a - b),
        owners: [...owners, ...last],
      },
      invokers: this.#object.invokers.filter((client) => clients.includes(client)),
      invoked: invoked.filter(([client]) => clients.includes(client)),
    };
  }

  /** How many open times lie at or before `time`. */
  #rank(time: number): number {
    return this.#open.filter((open) => open <= time).length;
  }

  /** The condensed children of the cache `at`, whose state is `state`, and the clients positioned at it. */
  #raise(at: CacheId, state: Method): Pick<Branch, "above" | "next"> {
    const next = this.#object.ado.next
      .filter(([client, id]) => parentOf(id) === at && this.#keeps(client, id))
      .map(([client, id]) => [client, this.#rank(timeOf(id))] as const);
    const above: Branch[] = [];
    for (const cache of this.#below.get(at) ?? []) {
      const branch = this.#branch(cache);
      const isIdle = branch.owner === 0 && JSON.stringify(branch.state) === JSON.stringify(state);
      above.push(...(isIdle ? branch.above : [branch]));
      if (isIdle) next.push(...branch.next);
    }
    return {
      above: distinct(above.filter((branch) => this.#isWanted(branch))),
      next: next.sort(([a], [b]) => a - b),
    };
  }

  #branch(cache: Cache): Branch {
    const time = this.#rank(timeOf(cache.id));
    const [state, answer] = [stateOf(cache), answerOf(cache)];
    const owner = this.#pusherOf(cache);
    return { time, owner, state, answer: owner > 0 ? answer : null, ...this.#raise(cache.id, state) };
  }

  /** The client that can push the cache; 0 for none. */
  #pusherOf({ id }: Cache): number {
    const next = nextOf(this.#object.ado, this.#owner);
    if (this.#owner <= 0 || next === undefined) return 0;
    const own = `${this.#owner}:${timeOf(next)}`;
    return id === own || id.endsWith(`/${own}`) ? this.#owner : 0;
  }

  /** Whether a client with the next cache `id` can still invoke or push there. */
  #keeps(client: number, id: CacheId): boolean {
    if (this.#object.invokers.includes(client)) return true;
    return (
      client === this.#owner &&
      this.#object.ado.tree.some((cache) => this.#pusherOf(cache) > 0 && isAfter(id, cache.id))
    );
  }

  #isWanted({ time, owner, next, above }: Branch): boolean {
    const canBePulled = this.#object.left > 0 || time < this.#open.length;
    return canBePulled || owner > 0 || next.length > 0 || above.length > 0;
  }

  #write(at: CacheId, above: readonly Branch[], next: Branch["next"]): void {
    for (const [client, time] of next) this.#next.push([client, extend(at, client, time)]);
    for (const [i, branch] of above.entries()) {
      const id = extend(at, branch.owner > 0 ? branch.owner : -1 - i, branch.time);
      this.#tree.push({ id, method: [branch.state, branch.answer] });
      this.#write(id, branch.above, branch.next);
    }
  }
}

/** Sorts sibling branches, and drops duplicates and those that a sibling replaces. */
function distinct(branches: readonly Branch[]): Branch[] {
  const texts = new Map(branches.map((branch) => [JSON.stringify(branch), branch] as const));
  const sorted = [...texts].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, branch]) => branch);
  return sorted.filter((branch, i) => !sorted.some((other, j) => i !== j && replaces(other, branch)));
}

/** Whether `branch` is redundant: a pull that adopts it could adopt `other`, with the same state. The two must differ. */
function replaces(other: Branch, branch: Branch): boolean {
  const isLeaf = branch.owner === 0 && branch.next.length === 0 && branch.above.length === 0;
  if (!isLeaf || other.owner > 0 || other.time > branch.time) return false;
  return JSON.stringify(other.state) === JSON.stringify(branch.state);
}
