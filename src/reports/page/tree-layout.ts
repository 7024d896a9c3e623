/** Assigns a column and a row to each cache of a tree: the root at the left, and branches below each other. */

import type { AdoCacheDrawing, AdoCacheTree } from "../../modelling/model/property.ts";

export interface PositionedCacheNode {
  readonly cache: AdoCacheDrawing;
  /** The distance from the root, which is at column 0 and row 0. */
  readonly column: number;
  readonly row: number;
  /** The position of its parent; `null` if the parent is not in the tree. */
  readonly from: { readonly column: number; readonly row: number } | null;
}

export interface TreeLayout {
  readonly placed: readonly PositionedCacheNode[];
  readonly columns: number;
  readonly rows: number;
}

/** Puts the first child of a cache in the same row, and its other children below. Later rounds are below earlier ones. */
export function treeLayout({ caches }: AdoCacheTree): TreeLayout {
  const ids = new Set(caches.map(({ id }) => id));
  const isAstray = ({ id, parent }: AdoCacheDrawing): boolean =>
    parent !== null && (parent === id || !ids.has(parent));
  const placed: PositionedCacheNode[] = [];
  let rows = 0;
  const place = (
    cache: AdoCacheDrawing,
    column: number,
    row: number,
    from: PositionedCacheNode["from"],
  ): void => {
    if (placed.some((other) => other.cache.id === cache.id)) return;
    placed.push({ cache, column, row, from });
    placeAll(
      caches.filter(({ id, parent }) => parent === cache.id && id !== cache.id),
      { column, row },
    );
  };
  const placeAll = (children: readonly AdoCacheDrawing[], from: { column: number; row: number }): void => {
    for (const [i, child] of children.entries()) {
      const row = i === 0 ? from.row : rows;
      rows = Math.max(rows, row + 1);
      place(child, from.column + 1, row, from);
    }
  };
  rows = 1;
  placeAll(
    caches.filter(({ parent }) => parent === null),
    { column: 0, row: 0 },
  );
  for (const cache of caches.filter(isAstray)) {
    rows++;
    place(cache, 1, rows - 1, null);
  }
  return { placed, columns: 1 + Math.max(0, ...placed.map(({ column }) => column)), rows };
}
