/** Paths into an item, such as `a.b[0]`, and what expressions do at them. */

import type { AttributeValue, Item } from "./attribute-value.ts";
import { mapRecord, ownValue, sortedRecord } from "./records.ts";
import { rejectAsInvalid } from "./refusal.ts";

/** Names in maps and positions in lists. The first element is the name of an attribute. */
export type Path = readonly (string | number)[];

/** A new value for a path; `undefined` removes the old one. */
export interface Change {
  readonly path: Path;
  readonly value: AttributeValue | undefined;
}

export function valueAt(item: Item | undefined, path: Path): AttributeValue | undefined {
  return path.reduce<AttributeValue | undefined>(childOf, item && { M: item });
}

function childOf(parent: AttributeValue | undefined, step: string | number): AttributeValue | undefined {
  if (parent === undefined) return undefined;
  if (typeof step === "number") return "L" in parent ? parent.L[step] : undefined;
  return "M" in parent ? ownValue(parent.M, step) : undefined;
}

/** @throws Refusal if one path leads into another, or if two take the same value for a map and for a list */
export function requireDisjointPaths(paths: readonly Path[]): void {
  paths.forEach((path, index) => {
    for (const other of paths.slice(0, index)) {
      const fork = path.findIndex((step, depth) => step !== other[depth]);
      if (fork >= 0 && typeof path[fork] === typeof other[fork]) continue;
      const verb = fork < 0 || fork === other.length ? "overlap" : "conflict";
      rejectAsInvalid(`Two document paths ${verb}: [${other.join(", ")}] and [${path.join(", ")}]`);
    }
  });
}

/** The parts of an item that lie at `paths`, or all of it if there is no list of paths. The chosen elements of a list close ranks. */
export function project(item: Item, paths: readonly Path[] | undefined): Item {
  if (paths === undefined) return item;
  return mapRecord(item, (value, name) => projectChild(value, name, paths));
}

function projectChild(
  child: AttributeValue,
  step: string | number,
  paths: readonly Path[],
): AttributeValue | undefined {
  const below = paths.filter((path) => path[0] === step).map((path) => path.slice(1));
  if (below.some((path) => path.length === 0)) return child;
  if ("M" in child) {
    const M = project(child.M, below);
    return Object.keys(M).length > 0 ? { M } : undefined;
  }
  const L =
    "L" in child ? child.L.flatMap((element, index) => projectChild(element, index, below) ?? []) : [];
  return L.length > 0 ? { L } : undefined;
}

/**
 * The item after `changes`, whose paths are disjoint. Positions are those of the old lists, and one beyond the end appends.
 * @throws Refusal if the map or list that a path leads into does not exist
 */
export function applyChanges(item: Item, changes: readonly Change[]): Item {
  const names = new Set([...Object.keys(item), ...changes.map(({ path }) => String(path[0]))]);
  return sortedRecord([...names].map((name) => [name, changeChild(ownValue(item, name), name, changes)]));
}

function changeChild(
  child: AttributeValue | undefined,
  step: string | number,
  changes: readonly Change[],
): AttributeValue | undefined {
  const below = changes
    .filter(({ path }) => path[0] === step)
    .map(({ path, value }) => ({ path: path.slice(1), value }));
  if (below[0] === undefined) return child;
  const next = below[0].path[0];
  if (next === undefined) return below[0].value;
  if (child && "M" in child && typeof next === "string") return { M: applyChanges(child.M, below) };
  if (child && "L" in child && typeof next === "number") {
    const positions = new Set([...child.L.keys(), ...below.map(({ path }) => Number(path[0]))]);
    const ascending = [...positions].sort((a, b) => a - b);
    return { L: ascending.flatMap((position) => changeChild(child.L[position], position, below) ?? []) };
  }
  // Applications look for this wording, to create the missing map and try again.
  return rejectAsInvalid("The document path provided in the update expression is invalid for update");
}
