/** Prints the cache tree of an abstract object, with its committed log and the owner of the latest round. */

import type { AdoCacheDrawing, AdoCacheTree, AdoObjectDrawing } from "../../modelling/model/property.ts";

/** Prints one of several objects: its committed state and owner, then its uncommitted branches. */
export function adoObjectLines({ name, owner, tree: { caches, log } }: AdoObjectDrawing): string[] {
  const owned = owner === null ? "" : `, owned by ${owner}`;
  return [`${name}: ${log.join(", ") || "nothing committed"}${owned}`, ...allBranches(caches)];
}

export function cacheTreeLines({ caches, log, answers }: AdoCacheTree): string[] {
  const latest = caches.filter(({ kind }) => kind === "election").at(-1);
  return [
    ...allBranches(caches),
    ...(latest === undefined ? [] : [`latest: round ${latest.round}, of ${latest.owner}`]),
    `committed: [${log.join(", ")}]`,
    ...(answers.length === 0 ? [] : [`answered OK: ${answers.join(", ")}`]),
  ];
}

function allBranches(caches: readonly AdoCacheDrawing[]): string[] {
  const ids = new Set(caches.map(({ id }) => id));
  const isRoot = ({ id, parent }: AdoCacheDrawing): boolean =>
    parent === null || parent === id || !ids.has(parent);
  return branches(caches, caches.filter(isRoot), new Set());
}

/** Prints caches and their descendants, one per line. `above` holds their ancestors. */
function branches(
  all: readonly AdoCacheDrawing[],
  siblings: readonly AdoCacheDrawing[],
  above: ReadonlySet<string>,
): string[] {
  return siblings.flatMap((cache, i) => {
    const isLast = i === siblings.length - 1;
    const below = new Set([...above, cache.id]);
    const children = all.filter(({ id, parent }) => parent === cache.id && !below.has(id));
    return [
      `${isLast ? "└" : "├"} ${cacheText(cache)}`,
      ...branches(all, children, below).map((line) => `${isLast ? " " : "│"} ${line}`),
    ];
  });
}

/** A cache whose parent is missing has no place in the tree, so its text names the parent. */
function cacheText({ kind, label, round, owner, parent, isCommitted }: AdoCacheDrawing): string {
  const election =
    label === "" ? `round ${round} of ${owner} on ${parent ?? "the empty log"}` : `${label} by ${owner}`;
  const what = kind === "election" ? election : label;
  return isCommitted ? `${what} ✓` : what;
}
