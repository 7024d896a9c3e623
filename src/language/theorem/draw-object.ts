/** An object of a program as a drawing has it: its committed state, what is not committed on it, and who owns the latest time. */

import { parentOf, timeOf } from "../../ado/ado-21.ts";
import { type Condensed, ownerOf } from "../../ado/condensed.ts";
import type { DrawnCache, DrawnObject } from "../../model/property.ts";
import { printState } from "../compile/print-state.ts";
import type { Value } from "../compile/values.ts";

/** The client and time at the end of a cache's name, `2:3`. */
const turnOf = (id: string): string => id.slice(id.lastIndexOf("/") + 1);

/** The client that pulled there; 0 for nobody. */
const clientOf = (id: string): number => Number.parseInt(turnOf(id), 10);

/** Each pull is an election, on which the methods of its client stand; each method is told by the state after it. */
export function drawObject(name: string, fields: readonly string[], object: Condensed): DrawnObject {
  const { committed, ado } = object;
  const owner = ownerOf(object);
  const caches: DrawnCache[] = [];
  const cache = (id: string, parent: string, rest: Pick<DrawnCache, "kind" | "label">): void => {
    const client = clientOf(id);
    const common = { round: timeOf(id), owner: client > 0 ? `c${client}` : "nobody", isCommitted: false };
    caches.push({
      id: rest.kind === "election" ? `${id} pulled` : id,
      parent: parent || null,
      ...common,
      ...rest,
    });
  };
  const methods = new Map(ado.tree.map(({ id, method }) => [id, method]));
  for (const id of new Set([...methods.keys(), ...ado.next.map(([, next]) => next)])) {
    const parent = parentOf(id);
    // A cache that nobody can push any more no longer records who pulled.
    const isFirst = turnOf(parent) !== turnOf(id) && clientOf(id) > 0;
    if (isFirst) cache(id, parent, { kind: "election", label: "pulled" });
    if (!methods.has(id)) continue;
    const [state] = methods.get(id) as unknown as readonly [readonly Value[]];
    cache(id, isFirst ? `${id} pulled` : parent, { kind: "method", label: printState(fields, state) });
  }
  // The latest election is the last one.
  caches.sort((a, b) => a.round - b.round);
  return {
    name,
    owner: owner > 0 ? `c${owner}` : null,
    tree: { caches, log: [printState(fields, committed as unknown as readonly Value[])], answers: [] },
  };
}
