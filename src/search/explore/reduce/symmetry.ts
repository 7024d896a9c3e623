/**
 * Symmetry reduction: maps a state to the representative of its orbit, the states that differ from it only by a
 * permutation of interchangeable ids.
 *
 * The ids of the largest group are sorted by their keys. If there are ties or more groups, all remaining permutations
 * are tried and the least state is taken. Only neighbouring ids are exchanged, so a step pays only for the few
 * exchanges that it makes necessary.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { BitPosition } from "../../../modelling/schema/drafts/layout.ts";
import { idSortKeysOf } from "../../../modelling/schema/id-keys.ts";
import { type SchemaLeaf, schemaLeavesOf } from "../../../modelling/schema/leaves.ts";
import { IdPermutationEffect } from "../../../modelling/schema/moved-ids.ts";
import { type SymmetrySort, symmetrySortsIn } from "../../../modelling/schema/renaming.ts";
import { InternedType } from "../../../modelling/schema/types/interned.ts";
import { copyWords } from "../steps/words.ts";
import { IdSorter } from "./id-sorter.ts";
import { allPermutationSwaps, factorial, johnsonTrotterSwaps } from "./permutations.ts";

/** Ids of one sort that are interchangeable with each other: `size` of them from `first` on. */
export interface IdGroup {
  readonly sort: string;
  readonly first: number;
  readonly size: number;
  /** The sites at which they are interchangeable, if that is not everywhere; see `idFieldPathsOfSort`. */
  readonly sites?: readonly string[];
}

/** The permutations of all groups but the largest are enumerated, up to this many. Further groups are not used. */
const MAX_RENAMINGS = 720;
/** The largest group of ids that have no keys to sort by, since all their permutations are tried. */
const MAX_UNSORTED = 6;

/** All ids of every sort that a model's states have. */
export function fullSymmetryGroups(instance: Instance): IdGroup[] {
  return symmetrySortsIn(instance.root).map(({ name, size }) => ({ sort: name, first: 0, size }));
}

/** The ids of a group as they are printed. */
export function idNamesOf(instance: Instance, { sort, first, size }: IdGroup): string[] {
  const { print } = sortNamed(instance, sort);
  return Array.from({ length: size }, (_, i) => print(first + i));
}

const leaves = new WeakMap<Instance, readonly SchemaLeaf[]>();

/** The leaves of an instance's states; always the same objects. */
export const instanceStateLeaves = (instance: Instance): readonly SchemaLeaf[] =>
  getOrCreate(leaves, instance, () => schemaLeavesOf(instance.root, instance.address));

const knownIds = new WeakMap<Instance, Map<string, IdPermutationEffect>>();

/** How permutations of a group's ids change a state. It is always the same object, so that its tables are computed once. */
export function idPermutationEffectOf(instance: Instance, { sort, sites }: IdGroup): IdPermutationEffect {
  const known = getOrCreate(knownIds, instance, () => new Map<string, IdPermutationEffect>());
  return getOrCreate(
    known,
    `${sort} ${sites}`,
    () => new IdPermutationEffect(instanceStateLeaves(instance), sortNamed(instance, sort), sites),
  );
}

/** Truncates a group whose ids cannot be sorted, so that trying all its permutations stays affordable. */
export function truncateUnsortableIdGroup(instance: Instance, group: IdGroup): IdGroup {
  const { areSigns } = idSortKeysOf(idPermutationEffectOf(instance, group), instance.words);
  return !areSigns ? group : { ...group, size: Math.min(group.size, MAX_UNSORTED) };
}

/** The groups that are cheap enough to use together, the largest first. */
export function affordableSymmetryGroups(groups: readonly IdGroup[]): IdGroup[] {
  const [largest, ...others] = groups.filter(({ size }) => size > 1).toSorted((a, b) => b.size - a.size);
  if (largest === undefined) return [];
  let renamings = 1;
  const tried = others.filter(({ size }) => {
    const more = renamings * factorial(size);
    if (more > MAX_RENAMINGS) return false;
    renamings = more;
    return true;
  });
  return [largest, ...tried];
}

/** Replaces a state with its representative. */
export class Canonicalizer {
  /** The exchanges of neighbours in all groups; each changes the words in place. */
  readonly exchanges: readonly (() => void)[];
  /** If it is set, it receives the indices of the exchanges that led from the last state to its representative. */
  trail: number[] | undefined;
  readonly #words: Int32Array;
  readonly #sorted: IdSorter | undefined;
  /** A sequence of exchanges that passes through all permutations of the groups that are not sorted. */
  readonly #tour: readonly number[];
  readonly #interned: readonly Interned[];
  readonly #least: Int32Array;
  readonly #kept: Int32Array;
  #leastTrail: number[] = [];
  #isFirst = true;

  /** Works on `words`, in place. */
  constructor(instance: Instance, words: Int32Array, groups: readonly IdGroup[]) {
    this.#words = words;
    const exchanges: (() => void)[] = [];
    for (const group of groups) {
      const sorter = new IdSorter(idPermutationEffectOf(instance, group), words, group, exchanges.length);
      this.#sorted ??= sorter;
      exchanges.push(...sorter.exchanges);
    }
    this.exchanges = exchanges;
    this.#tour = allPermutationSwaps(groups, 1);
    this.#interned = renamableInterned(instance);
    this.#least = words.slice();
    this.#kept = words.slice();
  }

  /** Replaces the state in the words with its representative. */
  readonly canonicalize = (): void => {
    const sorted = this.#sorted;
    if (sorted === undefined) return;
    if (this.trail !== undefined) this.trail = [];
    sorted.sort(this.trail);
    if (this.#tour.length === 0 && sorted.isExact) return;
    this.#isFirst = true;
    this.#considerTies();
    for (const exchange of this.#tour) {
      this.exchanges[exchange]!();
      this.trail?.push(exchange);
      sorted.sort(this.trail);
      this.#considerTies();
    }
    copyWords(this.#least, this.#words);
    if (this.trail !== undefined) this.trail = this.#leastTrail;
  };

  #considerTies(): void {
    if (this.#sorted!.isExact) this.#consider();
    else this.#considerTiesFrom(0);
  }

  /** Tries all permutations of tied ids, from position `start` on. */
  #considerTiesFrom(start: number): void {
    const sorted = this.#sorted!;
    if (start === sorted.size) {
      this.#consider();
      return;
    }
    const end = sorted.endOfTie(start);
    this.#considerTiesFrom(end);
    if (this.#isFixed(start, end)) return;
    for (const at of johnsonTrotterSwaps(end - start)) {
      sorted.exchange(start + at, this.trail);
      this.#considerTiesFrom(end);
    }
  }

  /** Whether exchanging ids from `start` to before `end` changes nothing. */
  #isFixed(start: number, end: number): boolean {
    for (let at = start; at + 1 < end; at++) {
      copyWords(this.#words, this.#kept);
      this.exchanges[at]!();
      if (areEqual(this.#words, this.#kept)) continue;
      copyWords(this.#kept, this.#words);
      return false;
    }
    return true;
  }

  /**
   * Whether the current state is less than the least so far. The order does not depend on how interned values are
   * numbered.
   */
  #isLess(): boolean {
    for (const { type, word, shift, mask } of this.#interned) {
      const order = type.compare(
        (this.#words[word]! >>> shift) & mask,
        (this.#least[word]! >>> shift) & mask,
      );
      if (order !== 0) return order < 0;
    }
    return isLess(this.#words, this.#least);
  }

  /** Keeps the current state if it is the least so far. */
  #consider(): void {
    if (!this.#isFirst && !this.#isLess()) return;
    this.#isFirst = false;
    copyWords(this.#words, this.#least);
    if (this.trail !== undefined) this.#leastTrail = [...this.trail];
  }
}

/** The position of an interned value's number in a state. */
interface Interned extends BitPosition {
  readonly type: InternedType<unknown>;
  readonly mask: number;
}

/** The interned values at fixed positions that can differ between the states of an orbit. */
function renamableInterned(instance: Instance): Interned[] {
  return instanceStateLeaves(instance).flatMap(({ type, address, indices }) => {
    if (!(type instanceof InternedType)) return [];
    const hasIds = [type, ...indices.map((index) => index.type)].some(
      (one) => symmetrySortsIn(one).length > 0,
    );
    return hasIds ? { type, ...(address as BitPosition), mask: 2 ** type.bits - 1 } : [];
  });
}

function sortNamed(instance: Instance, name: string): SymmetrySort {
  return symmetrySortsIn(instance.root).find((sort) => sort.name === name)!;
}

function areEqual(a: Int32Array, b: Int32Array): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

function isLess(a: Int32Array, b: Int32Array): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return a[i]! < b[i]!;
  return false;
}
