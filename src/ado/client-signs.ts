/** What condensed objects say of a client, whatever clients are called: it tells apart those that are interchangeable. */

import { hashText } from "../schema/plain/hash-text.ts";
import type { CacheId } from "./ado-21.ts";
import type { Method } from "./ado-r.ts";
import { type Condensed, countOf, ownerOf } from "./condensed.ts";

/** @param signOfState is the number for the state at the end of the log */
export function signOf(object: Condensed, client: number, signOfState: (state: Method) => number): number {
  const { ado, committed, invokers } = object;
  const places = ado.next.filter(([other]) => other === client).map(([, id]) => placeOf(id));
  const own = [ownerOf(object) === client, invokers.includes(client), countOf(object, client), places];
  return hashText(JSON.stringify(own)) ^ signOfState(committed);
}

/** The times of the caches on the way to one. Their owners have names. */
function placeOf(id: CacheId): readonly string[] {
  return id.split("/").map((cache) => cache.slice(cache.lastIndexOf(":")));
}

/** A number of a value in which the order of lists does not matter, since that may go by names. */
export function unordered(value: unknown): number {
  if (typeof value !== "object" || value === null) return hashText(String(value));
  const isList = Array.isArray(value);
  const parts = Object.entries(value).map(([name, part]) =>
    Math.imul(unordered(part), isList ? 1 : hashText(name) | 1),
  );
  return hashText(`${isList}${parts.reduce((sum, part) => (sum + part) | 0, 0)}`);
}
