/**
 * Computes a sort key for each interchangeable id of a packed state.
 *
 * The key of an id consists of the bits that concern it: its row of an array, its membership in a set, the fields that
 * name it. Swapping two ids swaps their keys. If swapping ids with equal keys never changes the state, then sorting the
 * ids by key yields the canonical representative of all symmetric states.
 */

import { getOrCreate } from "../../base/get-or-create.ts";
import { hashText } from "../../base/hash-text.ts";
import { statePartBitMask } from "./drafts/bits.ts";
import type { GeneratedCodeUnit } from "./drafts/code-unit.ts";
import type { BitPosition } from "./drafts/layout.ts";
import { Scalar } from "./drafts/type.ts";
import {
  canTabulateCodes,
  permutedCodeTable,
  tabulateCodeMap,
  type ValueCodeMap,
  valueMapLookupSource,
} from "./exchange.ts";
import type { SchemaLeaf } from "./leaves.ts";
import type { IdPermutationEffect, ValueIdRenamer } from "./moved-ids.ts";
import { internedTypesIn } from "./parts.ts";
import { transposition } from "./renaming.ts";
import { InternedType } from "./types/interned.ts";
import { MutableSetType } from "./types/set.ts";
import { InternedWideType } from "./types/wide.ts";

/** A part of an id's key: some bits of the state, mapped through the table if there is one. */
export interface IdSortKeyBits {
  readonly at: BitPosition;
  readonly bits: number;
  readonly table: Int32Array | undefined;
  /** Its width in the key, in bits. */
  readonly width: number;
}

/** A part of an id's key that hashes a larger part of the state into 31 bits. */
export interface IdSortKeyDigest {
  readonly width: 31;
  /** Source of statements that add it to `sum`. */
  source(unit: GeneratedCodeUnit): string;
}

/** A field by which ids refer to each other: `relation[i][j]` is what it says of id `j` in the row of id `i`. */
export type IdRelation = readonly (readonly IdSortKeyBits[])[];

export interface IdSortKeys {
  /** The pieces of each id's key. All ids have the same number of pieces, with the same widths. */
  readonly pieces: readonly (readonly (IdSortKeyBits | IdSortKeyDigest)[])[];
  /** They can tell apart ids whose pieces are equal. */
  readonly relations: readonly IdRelation[];
  /** Whether exchanging ids with equal pieces changes nothing. */
  readonly areExact: boolean;
  /** Whether the keys consist only of signs of interned values, which may fail to distinguish many ids. */
  readonly areSigns: boolean;
}

/** The key of each id of a sort, in a state of `words` words. */
export function idSortKeysOf(ids: IdPermutationEffect, words: number): IdSortKeys {
  const keys = new KeyBuilder(ids, words);
  for (const leaf of ids.leaves) keys.add(leaf);
  return keys.finish();
}

class KeyBuilder {
  readonly #ids: IdPermutationEffect;
  readonly #words: number;
  readonly #all: readonly number[];
  readonly #pieces: (IdSortKeyBits | IdSortKeyDigest)[][];
  readonly #relations: IdRelation[] = [];
  /** Hashes of interned values come last, and only decide between ids whose signs are equal. */
  readonly #hashes: ((id: number) => IdSortKeyDigest)[] = [];
  #areExact = true;
  #signs = 0;

  constructor(ids: IdPermutationEffect, words: number) {
    this.#ids = ids;
    this.#words = words;
    this.#all = Array.from({ length: ids.sort.size }, (_, id) => id);
    this.#pieces = this.#all.map(() => []);
  }

  finish(): IdSortKeys {
    const areSigns =
      this.#pieces[0]!.length === this.#signs && (this.#signs > 0 || this.#hashes.length === 0);
    for (const hash of this.#hashes) this.#push(hash);
    return { pieces: merge(this.#pieces), relations: this.#relations, areExact: this.#areExact, areSigns };
  }

  add(leaf: SchemaLeaf): void {
    const ids = this.#ids;
    const owners = ids.indicesOf(leaf).map((i) => leaf.indices[i]!.code);
    const values = ids.valuesOf(leaf);
    // The leaves of the first id stand for those of the others.
    if (owners.some((id) => id > 0)) return;
    const own = (id: number): SchemaLeaf => ids.targetOf(leaf, transposition(ids.sort, 0, id));
    if (owners.length === 0) {
      if (values) this.#areExact = this.#addRoles(() => leaf, values) && this.#areExact;
    } else if (owners.length === 1 && values === undefined) {
      this.#addBits(own);
    } else {
      this.#areExact = false;
      if (owners.length === 1) this.#addReferences(own, values!);
      else if (owners.length === 2 && values === undefined) this.#addMatrix(leaf);
    }
  }

  #push(piece: (id: number) => IdSortKeyBits | IdSortKeyDigest): void {
    for (const [id, key] of this.#pieces.entries()) key.push(piece(id));
  }

  /** Adds a leaf that each id has for itself, and that holds no ids. */
  #addBits(own: (id: number) => SchemaLeaf): void {
    const { type } = own(0);
    if (type instanceof InternedType) {
      // Its numbers depend on which worker came first.
      const hashOf = (code: number): number => type.dictionary.hashOf(code);
      this.#hashes.push((id) => digestOf(own(id), hashOf));
      this.#areExact = false;
    } else if (type instanceof Scalar) {
      this.#push((id) => plain(own(id).address as BitPosition, type.bits));
    } else {
      const occupied = this.#all.map((id) => bitsIn(statePartBitMask(own(id), this.#words)));
      for (const i of occupied[0]!.keys()) this.#push((id) => plain(occupied[id]![i]!, 1));
    }
  }

  /** Adds the role that each id plays in the value of a leaf.  @returns whether ids with equal roles are alike there */
  #addRoles(leafOf: (id: number) => SchemaLeaf, values: ValueIdRenamer): boolean {
    const { type, address } = leafOf(0);
    if (type instanceof InternedType && !(type instanceof InternedWideType)) {
      if (type.ids?.signOf === undefined) return false;
      this.#signs++;
      this.#push((id) => digestOf(leafOf(id), type.signsOf(id)));
      return false;
    }
    if (!canTabulateCodes(values.type)) {
      const isOpaque = internedTypesIn(values.type).some((inner) => inner.ids !== undefined);
      const isDense = type instanceof MutableSetType && type.sparse === undefined;
      if (!isOpaque && !isDense) this.#push((id) => digestOf(leafOf(id), this.#roleHashes(values, id)));
      return false;
    }
    const { orbits, images } = this.#rolesIn(values);
    if (type instanceof Scalar) {
      this.#push((id) => pieceWithTable(leafOf(id), orbits[id]!));
      return images.every((image, a) =>
        image.every((target, code) => target === code || orbits[a]![code] !== orbits[a + 1]![code]),
      );
    }
    if (!(type instanceof MutableSetType) || type.bitOf(address, 0) === undefined) {
      this.#push((id) =>
        digestOf(
          leafOf(id),
          orbits[id]!.map((orbit) => Math.imul(orbit + 1, 0x9e3779b1)),
        ),
      );
      return false;
    }
    const own = orbits.map(ownCodes);
    for (const i of own[0]!.keys())
      this.#push((id) => plain(type.bitOf(leafOf(id).address, own[id]![i]!)!, 1));
    return images.every((image, a) =>
      image.every((target, code) => target === code || own[a]!.includes(code) || own[a + 1]!.includes(code)),
    );
  }

  /** Adds a leaf that each id has for itself, and that names ids. */
  #addReferences(own: (id: number) => SchemaLeaf, values: ValueIdRenamer): void {
    this.#addRoles(own, values);
    if (!canTabulateCodes(values.type)) return;
    const { type } = own(0);
    const { orbits } = this.#rolesIn(values);
    if (type instanceof Scalar) {
      this.#relate((i, j) => pieceWithTable(own(i), orbits[j]!));
    } else if (type instanceof MutableSetType && type.sparse === undefined) {
      const codes = orbits.map(ownCodes);
      for (const k of codes[0]!.keys())
        this.#relate((i, j) => plain(type.bitOf(own(i).address, codes[j]![k]!)!, 1));
    }
  }

  /** Adds a leaf that each pair of ids has. */
  #addMatrix(first: SchemaLeaf): void {
    const { type } = first;
    if (!(type instanceof Scalar) || internedTypesIn(type).length > 0) return;
    const moved = this.#ids.indicesOf(first);
    const at = (...pair: number[]): SchemaLeaf =>
      this.#ids.leafAt(
        first,
        first.indices.map(({ code }, k) => pair[moved.indexOf(k)] ?? code),
      );
    this.#relate((i, j) => plain(at(i, j).address as BitPosition, type.bits));
  }

  #relate(piece: (i: number, j: number) => IdSortKeyBits): void {
    this.#relations.push(this.#all.map((i) => this.#all.map((j) => piece(i, j))));
  }

  #rolesIn(values: ValueIdRenamer): Roles {
    return getOrCreate(knownRoles, values, () => rolesIn(values, this.#ids));
  }

  /** Hashes a value as one id sees it: it knows itself, and does not tell the others apart. */
  #roleHashes({ type, rename }: ValueIdRenamer, id: number): ValueCodeMap {
    const image = this.#all.map((other) => (other === id ? 0 : 1));
    // A subset lists its elements by their ids, so the order of arrays must not count.
    const sorted = (_: string, part: unknown): unknown =>
      Array.isArray(part) ? part.map((item) => JSON.stringify(item, sorted)).sort() : part;
    return tabulateCodeMap(type, (code) =>
      hashText(JSON.stringify(rename(type.decode(code), image), sorted)),
    );
  }
}

interface Roles {
  /** For each id but the last, the codes after its exchange with the next id. */
  readonly images: readonly Int32Array[];
  /** For each id and code, a number for the id's role in that value, regardless of which the other ids are. */
  readonly orbits: readonly Int32Array[];
}

const knownRoles = new WeakMap<ValueIdRenamer, Roles>();

/** Numbers the orbits of (id, code) pairs: two pairs get the same number if a permutation maps one to the other. */
function rolesIn(values: ValueIdRenamer, { sort }: IdPermutationEffect): Roles {
  const { size } = values.type;
  const root = Array.from({ length: sort.size * size }, (_, pair) => pair);
  const find = (pair: number): number => {
    while (root[pair] !== pair) pair = root[pair] = root[root[pair]!]!;
    return pair;
  };
  const images = Array.from({ length: sort.size - 1 }, (_, a) => {
    const image = transposition(sort, a, a + 1);
    const codes = permutedCodeTable(values, image);
    for (let pair = 0; pair < root.length; pair++) {
      const [one, other] = [find(pair), find(image[Math.floor(pair / size)]! * size + codes[pair % size]!)];
      root[Math.max(one, other)] = Math.min(one, other);
    }
    return codes;
  });
  const numbers = new Map<number, number>();
  const orbits = Array.from({ length: sort.size }, (_, id) =>
    Int32Array.from({ length: size }, (_, code) =>
      getOrCreate(numbers, find(id * size + code), () => numbers.size),
    ),
  );
  return { images, orbits };
}

/** The codes that belong to one id, in that no other has the same role for it; ordered by that role. */
function ownCodes(orbits: Int32Array): number[] {
  return [...orbits.keys()]
    .filter((code) => orbits.indexOf(orbits[code]!) === orbits.lastIndexOf(orbits[code]!))
    .sort((a, b) => orbits[a]! - orbits[b]!);
}

const plain = (at: BitPosition, bits: number): IdSortKeyBits => ({ at, bits, table: undefined, width: bits });

function pieceWithTable({ type, address }: SchemaLeaf, table: Int32Array): IdSortKeyBits {
  const width = 32 - Math.clz32(Math.max(...table));
  return { at: address as BitPosition, bits: (type as Scalar<unknown>).bits, table, width };
}

/** A hash of a leaf's value or elements. */
function digestOf({ type, address }: SchemaLeaf, hashes: ValueCodeMap): IdSortKeyDigest {
  const source = (unit: GeneratedCodeUnit): string => {
    const hash = (code: string): string => valueMapLookupSource(unit, hashes, code);
    if (!(type instanceof Scalar))
      return (type instanceof MutableSetType ? type.sparse! : type).sumSource("w", address, hash);
    const { word, shift } = address as BitPosition;
    return `sum = ${hash(`((w[${word}] >>> ${shift}) & ${2 ** type.bits - 1})`)};`;
  };
  return { width: 31, source };
}

function bitsIn(mask: Int32Array): BitPosition[] {
  return [...mask].flatMap((bits, word) =>
    Array.from({ length: 32 }, (_, shift) => ({ word, shift })).filter(({ shift }) => (bits >>> shift) & 1),
  );
}

/** Merges consecutive pieces whose bits are adjacent in the state for every id. */
function merge(pieces: IdSortKeys["pieces"]): IdSortKeys["pieces"] {
  const merged: (IdSortKeyBits | IdSortKeyDigest)[][] = pieces.map(() => []);
  for (const i of pieces[0]!.keys()) {
    const follows = pieces.every((key, id) => {
      const last = merged[id]!.at(-1);
      const next = key[i]!;
      return last !== undefined && isPlain(last) && isPlain(next) && areAdjacent(last, next);
    });
    for (const [id, key] of merged.entries()) {
      const next = pieces[id]![i]!;
      if (!follows) {
        key.push(next);
        continue;
      }
      const { at, bits } = key.pop() as IdSortKeyBits;
      const width = bits + next.width;
      key.push({ at, bits: width, table: undefined, width });
    }
  }
  return merged;
}

function isPlain(piece: IdSortKeyBits | IdSortKeyDigest): piece is IdSortKeyBits {
  return "at" in piece && piece.table === undefined;
}

/** Whether two pieces are adjacent in one word, and small enough to merge. */
function areAdjacent(a: IdSortKeyBits, b: IdSortKeyBits): boolean {
  return a.at.word === b.at.word && a.at.shift + a.bits === b.at.shift && a.bits + b.bits < 32;
}
