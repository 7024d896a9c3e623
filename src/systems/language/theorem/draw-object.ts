/** Describes an object of a program for a drawing: its committed state, its uncommitted methods, and the owner of the latest time. */

import type { AdoCacheDrawing, AdoObjectDrawing } from "../../../modelling/model/property.ts";
import { cacheTime, parentCacheId } from "../../../specifications/ado/ado-21.ts";
import { type CondensedAdo, latestAdoOwner } from "../../../specifications/ado/condensed.ts";
import { printFieldValues } from "../compile/print-state.ts";
import type { Value } from "../compile/values.ts";

/** The pull that a cache belongs to, as client and time: the `2:3` at the end of the cache's name. */
const pullOf = (id: string): string => id.slice(id.lastIndexOf("/") + 1);

/** The client that pulled there; 0 for nobody. */
const clientOf = (id: string): number => Number.parseInt(pullOf(id), 10);

/** Draws each pull as an election, with its client's methods as descendants. A method is labelled with the state after it. */
export function drawAdoObject(
  name: string,
  fields: readonly string[],
  object: CondensedAdo,
): AdoObjectDrawing {
  const { committed, ado } = object;
  const owner = latestAdoOwner(object);
  const caches: AdoCacheDrawing[] = [];
  const cache = (id: string, parent: string, rest: Pick<AdoCacheDrawing, "kind" | "label">): void => {
    const client = clientOf(id);
    const common = { round: cacheTime(id), owner: client > 0 ? `c${client}` : "nobody", isCommitted: false };
    caches.push({
      id: rest.kind === "election" ? `${id} pulled` : id,
      parent: parent || null,
      ...common,
      ...rest,
    });
  };
  const methods = new Map(ado.tree.map(({ id, method }) => [id, method]));
  for (const id of new Set([...methods.keys(), ...ado.next.map(([, next]) => next)])) {
    const parent = parentCacheId(id);
    // A cache that nobody can push any more no longer records who pulled.
    const isFirst = pullOf(parent) !== pullOf(id) && clientOf(id) > 0;
    if (isFirst) cache(id, parent, { kind: "election", label: "pulled" });
    if (!methods.has(id)) continue;
    const [state] = methods.get(id) as unknown as readonly [readonly Value[]];
    cache(id, isFirst ? `${id} pulled` : parent, { kind: "method", label: printFieldValues(fields, state) });
  }
  // The latest election is the last one.
  caches.sort((a, b) => a.round - b.round);
  return {
    name,
    owner: owner > 0 ? `c${owner}` : null,
    tree: { caches, log: [printFieldValues(fields, committed as unknown as readonly Value[])], answers: [] },
  };
}
