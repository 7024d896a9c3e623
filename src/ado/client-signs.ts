/** What condensed objects say of a client, whatever clients are called: it tells apart those that are interchangeable. */

import { hashText } from "../schema/plain/hash-text.ts";
import type { CacheId } from "./ado-21.ts";
import type { Method } from "./ado-r.ts";
import { type Condensed, countOf, ownerOf } from "./condensed.ts";

/**
 * The more clients it tells apart, the fewer objects a search meets that differ only in their names.
 * @param signOfState what a state of the object says of the client
 */
export function signOf(object: Condensed, client: number, signOfState: (state: Method) => number): number {
  if (ownerOf(object) === client) return -1;
  const { ado, committed, invokers } = object;
  let sign =
    Math.imul(signOfState(committed), 31) + 4 * countOf(object, client) + (invokers.includes(client) ? 2 : 0);
  for (const { method } of ado.tree) sign += signOfState((method as readonly Method[])[0]!);
  for (const next of ado.next) if (next[0] === client) sign += hashText(timesOf(next[1]));
  return sign | 0;
}

/** The times of the caches on the way to one, without the names of their owners. */
const timesOf = (id: CacheId): string => id.replaceAll(/-?\d+:/g, "");

/** A number of a value in which the order of lists does not matter, since that may go by names. */
export function unordered(value: unknown): number {
  if (typeof value !== "object" || value === null) return hashText(String(value));
  const isList = Array.isArray(value);
  const parts = Object.entries(value).map(([name, part]) =>
    Math.imul(unordered(part), isList ? 1 : hashText(name) | 1),
  );
  return hashText(`${isList}${parts.reduce((sum, part) => (sum + part) | 0, 0)}`);
}
