/**
 * Finds the *sites* of a sort: the places in a state where its ids occur, as an index or in a value. Symmetry moves the
 * ids at all sites. A symmetry of one role, such as the acceptors of Paxos, moves them at some sites only.
 */

import { getOrCreate } from "../../base/get-or-create.ts";
import type { Scalar } from "./drafts/type.ts";
import { leafValueType, type SchemaLeaf } from "./leaves.ts";
import { containsSymmetrySort, renameIds, type SymmetrySort, symmetrySortOf } from "./renaming.ts";
import { RecordValueType } from "./types/record-values.ts";
import { unwrapInternedWideType } from "./types/wide.ts";

/** A permutation: the id with code `c` becomes the id with code `image[c]`. */
export type Permutation = readonly number[];

/** The ids within the values of a leaf that a permutation moves. */
export interface ValueIdRenamer {
  readonly type: Scalar<unknown>;
  rename(value: unknown, image: Permutation): unknown;
}

/** The sites of a sort, in declaration order: `nodes[*].promised`, `sent.promise.from`, `leader (value)`. */
export function idFieldPathsOfSort(leaves: readonly SchemaLeaf[], sort: SymmetrySort): string[] {
  const sites = leaves.flatMap((leaf) => [
    ...leaf.indices.flatMap(({ type }, i) =>
      symmetrySortOf(type)?.name === sort.name ? idFieldPathOfIndex(leaf, i) : [],
    ),
    ...valueSites(leaf, sort).map(({ site }) => site),
  ]);
  return [...new Set(sites)];
}

/** The pattern up to the field that follows an index, since a nested record belongs to one role. */
export function idFieldPathOfIndex({ pattern }: SchemaLeaf, index: number): string {
  const parts = pattern.split("[*]");
  const [field] = /^(\.\w+)?/.exec(parts[index + 1]!)!;
  return `${parts.slice(0, index + 1).join("[*]")}[*]${field}`;
}

/** The site of the ids in a leaf that holds no record. */
export const idFieldPathOfValue = ({ pattern }: SchemaLeaf): string => `${pattern} (value)`;

/** A record has one site for each of its fields that holds ids. */
function valueSites(
  leaf: SchemaLeaf,
  sort: SymmetrySort,
): { readonly site: string; readonly field?: string }[] {
  const type = unwrapInternedWideType(leafValueType(leaf));
  if (!(type instanceof RecordValueType))
    return containsSymmetrySort(type, sort) ? [{ site: idFieldPathOfValue(leaf) }] : [];
  return type.fields.flatMap(([field, inner]) =>
    containsSymmetrySort(inner, sort) ? [{ site: `${leaf.pattern}.${field}`, field }] : [],
  );
}

/** Tells how permutations of one sort move the leaves of a state, and the ids in their values. */
export class IdPermutationEffect {
  readonly leaves: readonly SchemaLeaf[];
  readonly sort: SymmetrySort;
  readonly #sites: readonly string[] | undefined;
  readonly #byPlace: ReadonlyMap<string, SchemaLeaf>;
  readonly #values = new Map<string, ValueIdRenamer | null>();

  /** @param sites where the ids move; everywhere unless given */
  constructor(leaves: readonly SchemaLeaf[], sort: SymmetrySort, sites?: readonly string[]) {
    this.leaves = leaves;
    this.sort = sort;
    this.#sites = sites;
    this.#byPlace = new Map(leaves.map((leaf) => [placeOf(leaf, codesOf(leaf)), leaf]));
  }

  /** The positions of the leaf's indices that move. */
  indicesOf(leaf: SchemaLeaf): number[] {
    return leaf.indices.flatMap(({ type }, i) =>
      symmetrySortOf(type)?.name === this.sort.name && this.#moves(idFieldPathOfIndex(leaf, i)) ? i : [],
    );
  }

  /** The leaf that receives the value of `leaf`. */
  targetOf(leaf: SchemaLeaf, image: Permutation): SchemaLeaf {
    const moved = this.indicesOf(leaf);
    const codes = codesOf(leaf).map((code, i) => (moved.includes(i) ? image[code]! : code));
    return this.leafAt(leaf, codes);
  }

  /** The leaf that has the pattern of `leaf`, and these codes as its indices. */
  leafAt(leaf: SchemaLeaf, codes: readonly number[]): SchemaLeaf {
    return this.#byPlace.get(placeOf(leaf, codes))!;
  }

  /** The ids that move in a leaf's values, if any do. All leaves of one pattern get the same object. */
  valuesOf(leaf: SchemaLeaf): ValueIdRenamer | undefined {
    return getOrCreate(this.#values, leaf.pattern, () => this.#valuesOf(leaf)) ?? undefined;
  }

  #valuesOf(leaf: SchemaLeaf): ValueIdRenamer | null {
    const { sort } = this;
    const type = leafValueType(leaf);
    const all = valueSites(leaf, sort);
    const fixed = all.filter(({ site }) => !this.#moves(site));
    if (fixed.length === all.length) return null;
    if (fixed.length === 0) return { type, rename: (value, image) => renameIds(type, value, sort, image) };
    return {
      type,
      rename: (value, image) => ({
        ...(renameIds(type, value, sort, image) as object),
        ...Object.fromEntries(fixed.map(({ field }) => [field, (value as never)[field!]])),
      }),
    };
  }

  #moves(site: string): boolean {
    return this.#sites?.includes(site) ?? true;
  }
}

const codesOf = ({ indices }: SchemaLeaf): number[] => indices.map(({ code }) => code);
const placeOf = ({ pattern }: SchemaLeaf, codes: readonly number[]): string => `${pattern} ${codes}`;

/** The code of a value after a permutation. */
export const permutedValueCode = (
  { type, rename }: ValueIdRenamer,
  code: number,
  image: Permutation,
): number => type.encode(rename(type.decode(code), image), "");
