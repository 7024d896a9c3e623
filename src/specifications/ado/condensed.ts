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
 * - With {@link UNLIMITED_PULL_TIMES}, it keeps the caches that nobody can push as a set of states, without their order.
 *
 * All values are plain and canonical: equal ones have equal JSON.
 */

import { type Ado2021State, EMPTY_ADO } from "./ado-21.ts";
import type { Method } from "./ado-r.ts";

export interface CondensedAdo {
  /** The state of the object at the end of the log. */
  readonly committed: Method;
  /** The number of the ADO's times that no pull has tried yet, or {@link UNLIMITED_PULL_TIMES}. */
  readonly left: number;
  /** The ADO with an empty log. The `method` of each cache is a pair: the state after the method, and its answer. */
  readonly ado: Ado2021State;
  /** The clients that may still invoke at their position. Other clients in the tree can only push. */
  readonly invokers: readonly number[];
  /** How many methods each client in the tree has invoked since its pull, if a bound limits that. */
  readonly invoked: readonly (readonly [client: number, count: number])[];
}

/** What a client may still do with an object before its next pull. A client that is `gone` will not pull again either. */
export type RemainingClientRights = "gone" | "none" | "push" | "invoke";

/** Stands for times that never run out. Pulls of such an object must not skip or spend times, so that none stays open. */
export const UNLIMITED_PULL_TIMES = 2 ** 20;

/** The untried times that remain of `left` after `tried` more are tried. */
export const remainingPullTimes = (left: number, tried: number): number =>
  left === UNLIMITED_PULL_TIMES ? left : left - tried;

/** The initial object, with `times` untried times. */
export function initialCondensedAdo(state: Method, times: number): CondensedAdo {
  return { committed: state, left: times, ado: EMPTY_ADO, invokers: [], invoked: [] };
}

/** Refills the object's untried times, up to `times` in all. Times then never run out, so a run can have a cycle. */
export function refillPullTimes(object: CondensedAdo, times: number): CondensedAdo {
  return { ...object, left: Math.max(0, times - object.ado.owners.length) };
}

/** The owner of the latest time; 0 if there is none, or condensing has dropped it. */
export function latestAdoOwner({ ado }: CondensedAdo): number {
  return Math.max(0, ado.owners.at(-1)?.[1] ?? 0);
}

/** How many methods the client has invoked since its pull; 0 if they are not counted. */
export function invocationsSincePull({ invoked }: CondensedAdo, client: number): number {
  return invoked.find(([other]) => other === client)?.[1] ?? 0;
}
