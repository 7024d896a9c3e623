/** The tree of an abstract object as lines: what stands on what, what is committed, who owns the latest round. */

import type { CacheTree, DrawnCache, DrawnObject } from "../../model/property.ts";

/** One of several objects: what is committed and who owns it, then what stands on that. */
export function objectLines({ name, owner, tree: { caches, log } }: DrawnObject): string[] {
  const owned = owner === null ? "" : `, owned by ${owner}`;
  return [`${name}: ${log.join(", ")}${owned}`, ...allBranches(caches)];
}

export function treeLines({ caches, log, answers }: CacheTree): string[] {
  const latest = caches.filter(({ kind }) => kind === "election").at(-1);
  return [
    ...allBranches(caches),
    ...(latest === undefined ? [] : [`latest: round ${latest.round}, of ${latest.owner}`]),
    `committed: [${log.join(", ")}]`,
    ...(answers.length === 0 ? [] : [`answered OK: ${answers.join(", ")}`]),
  ];
}

function allBranches(caches: readonly DrawnCache[]): string[] {
  const ids = new Set(caches.map(({ id }) => id));
  const isRoot = ({ id, parent }: DrawnCache): boolean =>
    parent === null || parent === id || !ids.has(parent);
  return branches(caches, caches.filter(isRoot), new Set());
}

/** Some caches and what stands on them, each on a line; `above` are those that they stand on. */
function branches(
  all: readonly DrawnCache[],
  siblings: readonly DrawnCache[],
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

/** A cache that stands on nothing there is has no place in the tree: it says what it should stand on. */
function cacheText({ kind, label, round, owner, parent, isCommitted }: DrawnCache): string {
  const election =
    label === "" ? `round ${round} of ${owner} on ${parent ?? "the empty log"}` : `${label} by ${owner}`;
  const what = kind === "election" ? election : label;
  return isCommitted ? `${what} ✓` : what;
}
