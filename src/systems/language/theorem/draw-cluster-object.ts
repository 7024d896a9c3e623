/** An object on a cluster, as a drawing has it: as one on the ADO, by what the names in the cluster's logs stand for. */

import type { AdoCacheDrawing, AdoCacheTree, AdoObjectDrawing } from "../../../modelling/model/property.ts";
import { printFieldValues } from "../compile/print-state.ts";
import { unappendedMethods } from "../steps/leadership.ts";
import { type InvocationLedger, leaderTenureOf, replayLog } from "../steps/ledger.ts";
import type { ClusterBackedObject } from "../steps/network-moves.ts";

const EMPTY: AdoCacheTree = { caches: [], log: [], answers: [] };

/**
 * Draws the committed state and all that can still commit: the rounds and methods after the last commit, and the methods
 * that leaders have invoked but not sent. `part` is the state of the cluster, which serves so many `clients`.
 */
export function drawClusterBackedObject(
  { name, type, cluster }: ClusterBackedObject,
  { part, ledger, clients }: { part: unknown; ledger: InvocationLedger; clients: number },
): AdoObjectDrawing {
  const stateAfter = (log: readonly string[]): string => {
    const done = replayLog(type, ledger, log);
    return done.kind === "fault" ? done.message : printFieldValues(type.fields, done.state);
  };
  const committed = cluster.committed(part);
  const tree = cluster.tree?.(part) ?? EMPTY;
  const elections = tree.caches.filter(({ kind }) => kind === "election");
  const caches = [...tree.caches];
  let owner: AdoObjectDrawing["owner"] = null;
  for (let i = 0; i < clients; i++) {
    const lead = cluster.leadership(part, i);
    if (lead === undefined) continue;
    const { round } = lead;
    if (elections.every((other) => other.round <= round)) owner = `c${i + 1}`;
    for (const label of unappendedMethods(lead, leaderTenureOf(ledger, i + 1)?.invoked ?? 0)) {
      const before = caches.findLast((cache) => cache.round === round);
      if (before !== undefined)
        caches.push({ ...before, id: label, parent: before.id, kind: "method", label, isCommitted: false });
    }
  }
  const logs = new Map<string | null, readonly string[]>([[null, []]]);
  for (const { id, parent, kind, label } of caches) {
    const log = logs.get(parent) ?? [];
    logs.set(id, kind === "method" ? [...log, label] : log);
  }
  const isOpen = ({ id, isCommitted }: AdoCacheDrawing): boolean =>
    !isCommitted && committed.every((method, i) => logs.get(id)![i] === method);
  const open = caches.filter(isOpen);
  const drawn = open.map((cache): AdoCacheDrawing => {
    const { id, parent, owner, kind } = cache;
    return {
      ...cache,
      parent: open.some((other) => other.id === parent) ? parent : null,
      // The node beside a client has its number.
      owner: owner.replace(/^n/, "c"),
      label: kind === "election" ? "pulled" : stateAfter(logs.get(id)!),
    };
  });
  return { name, owner, tree: { caches: drawn, log: [stateAfter(committed)], answers: [] } };
}
