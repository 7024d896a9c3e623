/** Hashes of a client's role in a condensed object. They ignore client numbers, so symmetry reduction can sort clients by them. */

import { hashText } from "../../base/hash-text.ts";
import type { CacheId } from "./ado-21.ts";
import type { Method } from "./ado-r.ts";
import { type CondensedAdo, invocationsSincePull, latestAdoOwner } from "./condensed.ts";

/**
 * A hash of the client's role in the object. The more clients it tells apart, the fewer symmetric copies a search visits.
 * @param hashOfState hashes the client's role in one state of the object
 */
export function clientSymmetryHash(
  object: CondensedAdo,
  client: number,
  hashOfState: (state: Method) => number,
): number {
  if (latestAdoOwner(object) === client) return -1;
  const { ado, committed, invokers } = object;
  let hash =
    Math.imul(hashOfState(committed), 31) +
    4 * invocationsSincePull(object, client) +
    (invokers.includes(client) ? 2 : 0);
  for (const { method } of ado.tree) hash += hashOfState((method as readonly Method[])[0]!);
  for (const next of ado.next) if (next[0] === client) hash += hashText(timesOf(next[1]));
  return hash | 0;
}

/** A cache id with only its times, without the client numbers. */
const timesOf = (id: CacheId): string => id.replaceAll(/-?\d+:/g, "");

/** A hash of a value that ignores the order of lists, since that order may depend on client numbers. */
export function unorderedHash(value: unknown): number {
  if (typeof value !== "object" || value === null) return hashText(String(value));
  const isList = Array.isArray(value);
  const parts = Object.entries(value).map(([name, part]) =>
    Math.imul(unorderedHash(part), isList ? 1 : hashText(name) | 1),
  );
  return hashText(`${isList}${parts.reduce((sum, part) => (sum + part) | 0, 0)}`);
}
